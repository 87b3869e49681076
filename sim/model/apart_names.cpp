#include "sim/model/apart_names.h"

#include <algorithm>
#include <vector>

namespace napkin {
namespace {

/// Each under its own name, and under the one that it shares with its copies in other regions.
std::set<std::string> names_on_way(const Traffic& traffic, const Traffic::Source& source) {
  constexpr const char* kAnyMachine = "";
  const std::vector<bool> is_reached = traffic.reached_from({source.callee});
  std::set<std::string> names;
  for (const Traffic::Operation& operation : traffic.operations()) {
    if (is_reached[traffic.index_of(operation)]) {
      const ScenarioPlan::Part& part = *operation.part;
      names.insert({part.name, traffic.plan().common_name(part)});
      if (!part.machines.empty()) {
        names.insert(kAnyMachine);
      }
    }
  }
  return names;
}

}  // namespace

std::set<std::string> names_apart_from(const Traffic& traffic, const std::string& component) {
  std::vector<std::set<std::string>> ways;
  std::set<std::string> direct;
  for (const Traffic::Source& source : traffic.sources()) {
    if (const auto& way = ways.emplace_back(names_on_way(traffic, source));
        way.contains(component)) {
      direct.insert(way.begin(), way.end());
    }
  }
  if (direct.empty()) {  // the calls do not show how it is used
    return {};
  }
  std::set<std::string> apart;
  std::set<std::string> near;
  for (std::size_t index = 0; index < ways.size(); ++index) {
    const bool shares = std::ranges::any_of(
        ways[index], [&direct](const std::string& name) { return direct.contains(name); });
    std::set<std::string>& names = shares ? near : apart;
    names.insert(ways[index].begin(), ways[index].end());
    const Traffic::Source& source = traffic.sources()[index];
    const Profile& users = source.part->plan.profile;
    if (const auto number = static_cast<std::size_t>(source.profile - users.sources.data());
        number < users.measured.size()) {
      names.insert(users.measured[number]);
    }
  }
  std::erase_if(apart, [&near](const std::string& name) { return near.contains(name); });
  return apart;
}

}  // namespace napkin
