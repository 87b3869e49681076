#pragma once

#include <cstdint>   // int64_t
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "sim/base/parsed.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The regions, components and hosts of a scenario by their addresses, before anything is built.
class AddressBook {
 public:
  /// `plan` must outlive the book.
  explicit AddressBook(const ScenarioPlan& plan);

  /// Checks an address and adds steps that were omitted because there is only one instance:
  /// `rows.primary` becomes `rows.shard[0].primary`. Instances that the timeline adds count too.
  [[nodiscard]] std::optional<Mistake> complete(Address& address) const;

  /// The components that an address names or lies in, or all components of a group.
  [[nodiscard]] std::vector<const ScenarioPlan::Part*> find_parts(const Address& address) const;

  /// True if the address starts with a region and does not name a component.
  [[nodiscard]] bool is_in_region(const Address& address) const;

  /// True if the address names a region, a zone or machines.
  [[nodiscard]] bool is_place(const Address& address) const;

  /// The largest number of instances, with those that a controller or the timeline adds. The
  /// largest integer if the timeline adds some repeatedly.
  [[nodiscard]] std::int64_t instances_of(const ScenarioPlan::Part& part,
                                          const InstanceStep& step) const;

 private:
  [[nodiscard]] std::optional<Mistake> check_region(const Address& address) const;
  [[nodiscard]] std::optional<Mistake> complete_in(const ScenarioPlan::Part& part,
                                                   Address& address) const;
  [[nodiscard]] std::optional<Mistake> complete_steps(const ScenarioPlan::Part& part,
                                                      std::vector<AddressStep>& steps) const;
  [[nodiscard]] bool was_refused(const std::string& name) const;
  [[nodiscard]] Mistake unknown(const Address& address) const;
  [[nodiscard]] std::vector<std::string> copies_of(const std::string& group) const;

  const ScenarioPlan& plan_;
  std::vector<Address> names_;  ///< of the parts
};

}  // namespace napkin
