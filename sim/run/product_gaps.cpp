#include "sim/run/product_gaps.h"

#include <algorithm>
#include <span>
#include <string>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/part_product.h"
#include "sim/net/model_path.h"
#include "sim/net/world.h"
#include "sim/scenario/product.h"

namespace napkin {

namespace {

/// From this utilisation on, a different cost of a request would change the waiting times.
constexpr double kBusyFrom = 0.7;

/// The paths at which the behaviour of a product in a fault decides the result.
std::vector<std::string> fault_paths() {
  std::vector<std::string> paths{
      "came_back", "handler_failed", "rebalanced", "ring_changed", "left_group"};
  for (const Obstacle& one : {kHungServer, kUnreachableServer, kRefusingServer}) {
    for (const std::string_view path : {one.of_callee, one.of_caller, one.of_peers}) {
      paths.emplace_back(path);
    }
  }
  return paths;
}

/// A measure above 0, or a busy resource.
bool shows_path(const InstanceResult& instance, const std::string& path) {
  const NamedValue* const value = find_in(instance.values, path, &NamedValue::name);
  return (value != nullptr && value->value > 0) ||
         std::ranges::any_of(instance.resources, [&path](const ResourceResult& one) {
           const auto is_busy = [](const ResourceWindow& window) {
             return static_cast<double>(window.use) >= kBusyFrom;
           };
           return path == "busy_" + one.name &&
                  (one.utilisation >= kBusyFrom || one.refused > 0 ||
                   10 * std::ranges::count_if(one.windows, is_busy) > std::ssize(one.windows));
         });
}

/// The paths that a run has taken. Components are numbered as the parts of the plan.
class TakenPaths {
 public:
  TakenPaths(const ScenarioPlan& plan,
             const std::vector<std::unique_ptr<Component>>& components,
             const RunResult& result)
      : plan_(plan), components_(components), result_(result) {}

  [[nodiscard]] bool raise(const ProductGap& gap, std::size_t part) const {
    return has_any(gap.is_behind ? joined(called_by(part), changed_by(part)) : std::vector{part},
                   gap.when) ||
           (gap.above && rate_of(part) > *gap.above);
  }

  [[nodiscard]] bool depend_on(std::size_t part) const {
    return has_any({part}, fault_paths()) || has_any(changed_by(part), {"scaled", "replaced"});
  }

 private:
  [[nodiscard]] bool has_any(const std::vector<std::size_t>& parts,
                             const std::vector<std::string>& paths) const {
    return std::ranges::any_of(parts, [&](std::size_t part) {
      return std::ranges::any_of(paths, [&](const std::string& path) { return has(part, path); });
    });
  }

  [[nodiscard]] bool has(std::size_t part, const std::string& path) const {
    const Component& component = *components_[part];
    const auto has_noted = [&](const auto& region) {
      return region->decisions().has_path(&component, path);
    };
    const auto shows = [&path](const InstanceResult& one) { return shows_path(one, path); };
    const NamedValue* const total =
        find_in(result_.values, fmt::format("{}({})", path, component.name()), &NamedValue::name);
    return std::ranges::any_of(component.region().world().regions(), has_noted) ||
           std::ranges::any_of(instances_of(part), shows) || (total != nullptr && total->value > 0);
  }

  /// None for a part outside of the system.
  [[nodiscard]] std::span<const InstanceResult> instances_of(std::size_t part) const {
    const auto* const found =
        find_in(result_.components, plan_.parts[part].name, &ComponentResult::name);
    return found == nullptr ? std::span<const InstanceResult>() : found->instances;
  }

  [[nodiscard]] double rate_of(std::size_t part) const {
    std::int64_t requests = 0;
    for (const InstanceResult& instance : instances_of(part)) {
      for (const InstanceOperation& operation : instance.operations) {
        const bool is_public =
            plan_.parts[part].plan.profile.find_operation(operation.name) != nullptr;
        requests += is_public ? operation.tally.arrived : 0;
      }
    }
    return result_.per_second(requests);
  }

  [[nodiscard]] std::vector<std::size_t> called_by(std::size_t part) const {
    std::vector<std::size_t> parts;
    const PartIndex index = plan_.part_index();
    for (const CallReference* const call : plan_.parts[part].plan.profile.references()) {
      if (const auto called = index.resolve(call->component, plan_.scope_of(plan_.parts[part]))) {
        parts.push_back(*called);
      }
    }
    return parts;
  }

  [[nodiscard]] std::vector<std::size_t> changed_by(std::size_t part) const {
    std::vector<std::size_t> parts;
    const Control* const control = find_in(plan_.controls, plan_.parts[part].name, &Control::name);
    for (std::size_t other = 0; control != nullptr && other < components_.size(); ++other) {
      if (components_[other]->is_named_by(control->component)) {
        parts.push_back(other);
      }
    }
    return parts;
  }

  const ScenarioPlan& plan_;
  const std::vector<std::unique_ptr<Component>>& components_;
  const RunResult& result_;
};

}  // namespace

void warn_of_products(const ScenarioPlan& plan,
                      const std::vector<std::unique_ptr<Component>>& components,
                      RunResult& result) {
  const TakenPaths paths(plan, components, result);
  for (std::size_t part = 0; part < plan.parts.size(); ++part) {
    const Product* const product = product_of(plan.parts[part]);
    if (product == nullptr) {
      continue;
    }
    const auto warn = [&](bool is_gap, const std::string& text) {
      add_once(result.warnings, text);
      result.caveats.push_back({product->name, plan.parts[part].name, is_gap, text});
    };
    if (product->checked_by.empty() && paths.depend_on(part)) {
      warn(false,
           fmt::format("No measurement checks the model of {}, on which this result depends",
                       product->name));
    }
    for (const ProductGap& gap : product->gaps) {
      if (paths.raise(gap, part)) {
        std::string text = fmt::format(
            "The run has reached a gap in the model of {}: {}", product->name, gap.what);
        text.erase(text.find_last_not_of(".\n ") + 1);
        warn(true, text);
      }
    }
  }
}

}  // namespace napkin
