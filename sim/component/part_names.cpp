#include "sim/component/part_names.h"

#include <algorithm>

#include "sim/base/ranges.h"

namespace napkin {

std::string without_region(const std::string& name, std::string_view region) {
  const std::string step = "." + std::string(region);
  if (name.ends_with(step)) {
    return name.substr(0, name.size() - step.size());
  }
  const std::size_t place = name.find(step + ".");
  return place == std::string::npos ? name
                                    : name.substr(0, place) + name.substr(place + step.size());
}

void PartIndex::add(const std::string& name, std::string_view region) {
  if (const std::string common = without_region(name, region); common != name) {
    copies_[common].push_back({count_, std::string(region)});
    if (const std::size_t place = name.find("." + std::string(region) + ".");
        place != std::string::npos) {
      groups_.emplace(name.substr(0, place + region.size() + 2), name.substr(0, place + 1));
    }
  }
  numbers_.emplace(name, count_++);
}

std::optional<std::size_t> PartIndex::resolve(std::string_view name, const PartScope& scope) const {
  for (const std::string& wanted : {scope.group + std::string(name), std::string(name)}) {
    if (const auto found = numbers_.find(wanted); found != numbers_.end()) {
      return found->second;
    }
    if (const auto copies = copies_.find(wanted); copies != copies_.end()) {
      const auto near = std::ranges::find(copies->second, scope.region, &Copy::region);
      return (near == copies->second.end() ? copies->second.front() : *near).number;
    }
  }
  return std::nullopt;
}

std::vector<std::size_t> PartIndex::find_all(std::string_view name, const PartScope& scope) const {
  const auto common = groups_.find(scope.group);
  const std::string& group = common == groups_.end() ? scope.group : common->second;
  for (const std::string& wanted : {group + std::string(name), std::string(name)}) {
    if (const auto found = numbers_.find(wanted); found != numbers_.end()) {
      return {found->second};
    }
    if (const auto copies = copies_.find(wanted); copies != copies_.end()) {
      return collected(copies->second, &Copy::number);
    }
  }
  return {};
}

bool names_part(const Address& address, const Address& part) {
  const auto& own = part.steps();
  const auto& asked = address.steps();
  for (std::size_t index = 0; index < std::min(own.size(), asked.size()); ++index) {
    const AddressStep& step = asked[index];
    // After the name of the component comes the index of an instance.
    const bool any = index + 1 == own.size() || !step.index || *step.index == AddressStep::kEvery;
    if (step.name != own[index].name || (!any && step.index != own[index].index)) {
      return false;
    }
  }
  return true;
}

}  // namespace napkin
