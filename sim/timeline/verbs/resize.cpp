#include "sim/timeline/verbs/resize.h"

#include <cstdlib>
#include <memory>

#include <fmt/format.h>

#include "sim/timeline/running_system.h"

namespace napkin {

void declare(Declaration<InstanceCount>& keys) {
  keys.about("Number of instances");
  keys.count("nodes", &InstanceCount::nodes).at_least(1).at_most(1000).help("number of nodes");
  keys.count("replicas", &InstanceCount::replicas)
      .at_least(1)
      .at_most(10000)
      .help("number of replicas");
  keys.count("instances", &InstanceCount::instances)
      .at_least(1)
      .at_most(10000)
      .help("another name for either");
  keys.check([](const InstanceCount& given, const KeyPlaces& places) {
    if (int{given.nodes.has_value()} + int{given.replicas.has_value()} +
            int{given.instances.has_value()} !=
        1) {
      places.error("nodes", "expected either nodes or replicas", "write one of them");
    }
  });
}

void ResizeVerb::check(const Node& given, TimelineCheck& check) {
  const std::string_view name = change().instances.nodes ? "nodes" : "replicas";
  for (const ScenarioPlan::Part* const part : check.find_components(given, change().component)) {
    const std::string& own = part->plan.profile.instances;
    if (part->plan.profile.addable_replicas > 0 && part->spread.empty()) {
      check_new_replicas(given, *part, check);
    } else if (own.empty()) {
      check.error(
          given,
          fmt::format("{} ({}) cannot change its number of instances", part->name, part->kind),
          part->plan.profile.plan_move
              ? "a store gets further replicas only in one region, without Raft, and up to 16"
              : "");
    } else if (own != name && !change().instances.instances) {
      check.error(given,
                  fmt::format("{} has {}, not {}", part->name, own, name),
                  fmt::format("write {}", own));
    }
  }
}

void ResizeVerb::check_new_replicas(const Node& given,
                                    const ScenarioPlan::Part& part,
                                    const TimelineCheck& check) const {
  const std::int64_t most = part.plan.profile.addable_replicas;
  if (!change().adds || !check.happens_once_for_good()) {
    check.error(
        given,
        fmt::format(
            "{} ({}) cannot change its number of instances in this way", part.name, part.kind),
        "add replicas with at alone; to take one away, kill it");
  } else if (change().instances.nodes) {
    check.error(given, part.name + " has replicas, not nodes", "write replicas");
  } else if (change().instances.count() > most) {
    check.error(given, fmt::format("a shard of {} has room for {} more replicas", part.name, most));
  }
}

std::optional<MoveCause> ResizeVerb::move_at(const Address& component) const {
  const std::int64_t by = change().instances.count() * (change().adds ? 1 : -1);
  return matches(change().component, component) ? std::optional(MoveCause{.added = by})
                                                : std::nullopt;
}

EventWords ResizeVerb::words() const {
  const auto by = [this](bool grows) {
    return fmt::format("{} {} by {}",
                       change().component.text(),
                       grows ? "grew" : "shrank",
                       change().instances.count());
  };
  return {by(change().adds), by(!change().adds)};
}

std::string ResizeVerb::target() const {
  const auto& [component, instances, adds] = change();
  return fmt::format("{} {} {}", instances.count(), adds ? "to" : "from", component.text());
}

Effects ResizeVerb::effects(RunningSystem& system, const OccurrenceKeys&) const {
  const std::int64_t by = change().instances.count() * (change().adds ? 1 : -1);
  Effects effects;
  for (Component* const component : system.find_components(change().component)) {
    const auto done = std::make_shared<std::int64_t>(0);
    const auto progress = std::make_shared<EventProgress>();
    const auto start = [component, by, done, progress](TimelineEvent& event) {
      event.components = {component->name()};
      *progress = component->follow_change();
      *done = component->resize(by);
      if (*done != by) {
        *progress = {};
        event.happened = *done != 0;
        event.text = fmt::format(" ({} of them)", std::abs(*done));
        event.outcome = {EventState::kRefused,
                         fmt::format("{} could {} {} of the {}, because {}",
                                     component->name(),
                                     by > 0 ? "add" : "remove",
                                     *done == 0 ? "none" : fmt::format("only {}", std::abs(*done)),
                                     std::abs(by),
                                     component->size_limit(by > 0))};
      }
    };
    const auto end = [component, done] { component->resize(-*done); };
    effects.push_back(
        {.region = &component->region(), .start = start, .end = end, .progress = progress});
  }
  return effects;
}

std::int64_t ResizeVerb::added_to(const Address& component) const {
  return change().adds && matches(change().component, component) ? change().instances.count() : 0;
}

}  // namespace napkin
