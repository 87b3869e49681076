#pragma once

#include <cstdint>  // uint64_t
#include <string>   // string
#include <vector>   // vector

#include "sim/base/nearest_name.h"
#include "sim/spec/address_book.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Checks the targets of timeline entries. Mistakes are reported.
class TimelineCheck {
 public:
  using Parts = std::vector<const ScenarioPlan::Part*>;

  /// Both must outlive the check.
  TimelineCheck(const ScenarioPlan& plan, const ReadContext& context)
      : plan_(plan), context_(context), book_(plan) {}

  void check(TimelineEntry& entry);

  [[nodiscard]] const ReadContext& context() const { return context_; }

  [[nodiscard]] const ScenarioPlan& plan() const { return plan_; }

  void error(const Node& at, std::string message, std::string hint = {}) const;

  /// Checks an address, and adds steps that were omitted because there is only one instance.
  void complete(const Node& at, Address& address) const;
  void complete(const Node& list, std::vector<Address>& addresses) const;

  /// True if the entry that is being checked neither repeats nor ends.
  [[nodiscard]] bool happens_once_for_good() const {
    return !entry_.at("for") && !entry_.at("every") && !entry_.at("mtbf");
  }

  /// True if the address names a whole region.
  [[nodiscard]] bool is_region(const Address& address) const;

  /// True if the address names a region, a zone or machines.
  [[nodiscard]] bool is_place(const Address& address) const { return book_.is_place(address); }

  /// The components that an address names as a whole.
  [[nodiscard]] Parts find_components(const Node& at, const Address& address) const;

  /// The same, but the address may also name a shard or a member of a store. Completes it.
  [[nodiscard]] Parts find_holders(const Node& at, Address& address) const;

  /// The item with this name. Reports `mistake` if there is none.
  template <class Item>
  [[nodiscard]] std::optional<Item> find_item(const Node& at,
                                              const std::vector<Item>& items,
                                              const std::string& name,
                                              std::string mistake) const {
    std::vector<std::string> names;
    for (const Item& item : items) {
      if (item.name == name) {
        return item;
      }
      names.push_back(item.name);
    }
    error(at, std::move(mistake), names.empty() ? "this kind has none" : suggestion(name, names));
    return std::nullopt;
  }

  /// A bit for the partition in one direction, which no other partition uses; see
  /// Host::blocks_from.
  [[nodiscard]] std::uint64_t next_partition();

 private:
  const ScenarioPlan& plan_;
  const ReadContext& context_;
  AddressBook book_;
  Node entry_;  // that is being checked
  int partitions_ = 0;
};

/// A named member of a component, such as a setting: `users.rate`.
struct MemberAddress {
  Address component;
  std::string name;

  [[nodiscard]] std::string text() const { return component.text() + "." + name; }
};

/// `noun` and `example` are for the message: "setting", "set: users.rate".
[[nodiscard]] Value<MemberAddress> member_address(std::string noun, std::string example);

/// Checks all entries of a plan.
void check_timeline(ScenarioPlan& plan, const ReadContext& context);

}  // namespace napkin
