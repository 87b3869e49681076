#include "sim/spec/part_owner.h"

#include <algorithm>
#include <map>
#include <string>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/units.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// Complete before main(), and constant afterwards.
std::map<std::string, WatcherRegistration::Check>& watching_kinds() {
  static std::map<std::string, WatcherRegistration::Check> registered;
  return registered;
}

std::string written_owner(const ScenarioPlan::Part& part) {
  const Node owner = part.node.at("belongs_to");
  return !owner ? "system" : owner.is_scalar() ? unquoted(owner) : "";
}

}  // namespace

WatcherRegistration::WatcherRegistration(std::string_view kind, Check check) {
  watching_kinds().emplace(kind, check);
}

PartOwner owner_of(const ScenarioPlan::Part& part) {
  const std::string owner = written_owner(part);
  if (owner == "test" || owner == "provider" || watching_kinds().contains(part.kind)) {
    return PartOwner::kTest;
  }
  return owner == "users" ? PartOwner::kUsers : PartOwner::kSystem;
}

bool receives_freely(const ScenarioPlan::Part& part) {
  return owner_of(part) != PartOwner::kSystem && !part.node.at("bandwidth");
}

bool is_in_system(const ScenarioPlan::Part& part) {
  const PartOwner owner = owner_of(part);
  return owner == PartOwner::kSystem ||
         (owner == PartOwner::kUsers && !part.plan.profile.sources.empty());
}

bool has_own_servers(const ScenarioPlan::Part& part) {
  return is_in_system(part) && is_among(written_owner(part), "system users");
}

void check_owner(const ScenarioPlan& plan,
                 const ScenarioPlan::Part& part,
                 Diagnostics& diagnostics) {
  const std::string owner = written_owner(part);
  const auto watcher = watching_kinds().find(part.kind);
  const Node node = part.node.at("belongs_to");
  const bool is_of_component = std::ranges::any_of(plan.parts, [&](const ScenarioPlan::Part& one) {
    return one.path.ends_with("." + owner) && one.path != part.path &&
           written_owner(one) == "system";
  });
  if (!is_among(owner, "system users provider test") && !is_of_component) {
    diagnostics.error(
        node,
        "expected system, users, provider, test or another component, found " +
            quote(yaml_text(node)),
        suggestion(owner, std::vector<std::string>{"system", "users", "provider", "test"}));
  } else if (node && owner != "test" && watcher != watching_kinds().end()) {
    diagnostics.error(node, "a " + part.kind + " always belongs to the test", "remove belongs_to");
  } else if (is_among(owner, "users provider test") && part.node.at("machine")) {
    diagnostics.error(part.node.at("machine"),
                      "a component outside of the system cannot use its machines",
                      "remove machine, or belongs_to");
  }
  if (watcher != watching_kinds().end()) {
    watcher->second(plan, part, diagnostics);
  }
}

}  // namespace napkin
