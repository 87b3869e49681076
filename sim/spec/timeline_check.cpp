#include "sim/spec/timeline_check.h"

#include <fmt/format.h>

namespace napkin {

void TimelineCheck::check(TimelineEntry& entry) {
  entry_ = entry.node;
  entry.verb->check(entry.node.at(entry.kind->name()), *this);
}

void TimelineCheck::error(const Node& at, std::string message, std::string hint) const {
  context_.diagnostics.error(at, std::move(message), std::move(hint));
}

void TimelineCheck::complete(const Node& at, Address& address) const {
  if (address.empty()) {
    return;  // its mistake was reported
  }
  if (const std::optional<Mistake> mistake = book_.complete(address)) {
    context_.diagnostics.error(at, *mistake);
  }
}

void TimelineCheck::complete(const Node& list, std::vector<Address>& addresses) const {
  for (std::size_t index = 0; index < addresses.size(); ++index) {
    complete(list.items().at(index), addresses[index]);
  }
}

bool TimelineCheck::is_region(const Address& address) const {
  return address.steps().size() == 1 && book_.is_in_region(address);
}

TimelineCheck::Parts TimelineCheck::find_components(const Node& at, const Address& address) const {
  Parts found;
  for (const ScenarioPlan::Part& part : plan_.parts) {
    if (matches(address, part.name)) {
      found.push_back(&part);
    }
  }
  if (found.empty() && !address.empty()) {
    const std::string name = address.text();
    error(at,
          fmt::format("there is no component \"{}\"", name),
          suggestion(name, plan_.part_names()));
  }
  return found;
}

TimelineCheck::Parts TimelineCheck::find_holders(const Node& at, Address& address) const {
  Parts holders = address.empty() ? Parts() : book_.find_parts(address);
  if (holders.empty() || !holders.front()->plan.profile.has_members ||
      matches(address, holders.front()->name)) {
    return find_components(at, address);
  }
  complete(at, address);
  return holders;
}

std::uint64_t TimelineCheck::next_partition() {
  constexpr int kPartitionsMax = 64;
  if (partitions_ == kPartitionsMax) {
    error(entry_,
          fmt::format("more than {} partitions; each direction counts as one", kPartitionsMax),
          "let one entry name several hosts, such as api[*]");
  }
  return std::uint64_t{1} << (partitions_++ % kPartitionsMax);
}

Value<MemberAddress> member_address(std::string noun, std::string example) {
  Value<MemberAddress> value{values::address().info, {}};
  value.read = [noun = std::move(noun), example = std::move(example)](
                   const Node& node, const ValueInfo&, const ReadContext& context) {
    const std::optional<Address> address = read_address(node, context);
    std::vector<AddressStep> steps = address ? address->steps() : std::vector<AddressStep>{};
    if (steps.size() == 1) {
      context.diagnostics.error(
          node,
          fmt::format("expected component.{}, found \"{}\"", noun, address->text()),
          "write " + example);
    }
    if (steps.size() <= 1) {
      return std::optional<MemberAddress>();
    }
    std::string name = Address({steps.back()}).text();
    steps.pop_back();
    return std::optional(MemberAddress{Address(std::move(steps)), std::move(name)});
  };
  return value;
}

void check_timeline(ScenarioPlan& plan, const ReadContext& context) {
  TimelineCheck check(plan, context);
  for (TimelineEntry& entry : plan.keys.timeline) {
    check.check(entry);
  }
}

}  // namespace napkin
