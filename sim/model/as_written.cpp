#include "sim/model/as_written.h"

#include "sim/base/quantity.h"
#include "sim/scenario/setting.h"

namespace napkin {

namespace {

Node plain_time_in(const Node& node, double nanoseconds) {
  if (node.is_scalar()) {
    const Origin origin = node.mark().origin();
    const Parsed<Quantity> time = parse_quantity(node.text(), QuantityKind::kDuration);
    const bool is_own = origin != Origin::kProduct && origin != Origin::kDefault;
    return is_own && time && static_cast<double>(time->whole) == nanoseconds ? node : Node();
  }
  Node found;
  if (node.find("constant") == nullptr) {
    for_each_child(node, [&](const Node& child) {
      found = found ? found : plain_time_in(child, nanoseconds);
    });
  }
  return found;
}

}  // namespace

std::optional<Mark> place_of_plain_time(const ScenarioPlan::Part& part, double nanoseconds) {
  const Node time = plain_time_in(part.node, nanoseconds);
  return time ? std::optional(time.mark()) : std::nullopt;
}

bool lists_regions(const ScenarioPlan::Part& part) {
  return part.node.find("regions") != nullptr;
}

bool has_written_objectives(const ScenarioPlan& plan) {
  return !plan.root.at("expect").items().empty();
}

std::vector<std::string> with_shortest_paths(const ScenarioPlan& plan,
                                             std::vector<std::string> settings) {
  for (std::string& setting : settings) {
    setting = shortest_path(plan.root, setting);
  }
  return settings;
}

}  // namespace napkin
