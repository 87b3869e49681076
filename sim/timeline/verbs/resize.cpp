#include "sim/timeline/verbs/resize.h"

#include <cstdlib>
#include <memory>

#include <fmt/format.h>

#include "sim/base/ranges.h"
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
  keys.text("region", &InstanceCount::region)
      .help(
          "for a store that spans regions: the region of these members; default: the regions take "
          "turns");
  keys.check([](const InstanceCount& given, const KeyPlaces& places) {
    if (int{given.nodes.has_value()} + int{given.replicas.has_value()} +
            int{given.instances.has_value()} >
        1) {
      places.error("nodes", "expected either nodes or replicas", "write one of them");
    }
  });
}

void ResizeVerb::check(const Node& given, TimelineCheck& check) {
  where_ = change().component;
  for (const ScenarioPlan::Part* const part : check.find_holders(given, where_)) {
    const Profile& profile = part->plan.profile;
    const AddressStep& last = where_.steps().back();
    names_member_ = !matches(where_, part->name) &&
                    last.name != profile.instance_steps.front().name &&
                    last.index != AddressStep::kEvery;
    if (profile.instances.empty() && !profile.has_members) {
      check.error(
          given,
          fmt::format("{} ({}) cannot change its number of instances", part->name, part->kind));
    } else if (names_member_ && change().adds) {
      check.error(given,
                  fmt::format("expected a store or a shard, found the member {}", where_.text()),
                  "write to: " + part->name);
    } else {
      check_count(given, *part, check);
      check_region(given, *part, check);
    }
  }
}

void ResizeVerb::check_count(const Node& given,
                             const ScenarioPlan::Part& part,
                             const TimelineCheck& check) const {
  const Profile& profile = part.plan.profile;
  const InstanceCount& count = change().instances;
  const bool is_of_shards = profile.instances.empty();
  const std::string own = is_of_shards ? "replicas" : profile.instances;
  const std::string_view name = count.nodes ? "nodes" : count.replicas ? "replicas" : "";
  if (name.empty() && !count.instances && !names_member_) {
    check.error(given, "expected either nodes or replicas", "write one of them");
  } else if (!name.empty() && name != own) {
    check.error(given, fmt::format("{} has {}, not {}", part.name, own, name), "write " + own);
  } else if (is_of_shards && change().adds && count.count() > profile.addable_replicas) {
    check.error(
        given,
        fmt::format(
            "a shard of {} has room for {} more replicas", part.name, profile.addable_replicas));
  }
}

void ResizeVerb::check_region(const Node& given,
                              const ScenarioPlan::Part& part,
                              const TimelineCheck& check) const {
  const std::optional<std::string>& region = change().instances.region;
  std::vector<std::string> own;
  for (const std::size_t number : part.spread) {
    add_once(own, check.plan().regions[number].name);
  }
  if (region && (own.empty() || !part.plan.profile.has_members)) {
    check.error(given.at("region"),
                fmt::format("{} is no store that spans regions", part.name),
                "remove region; a copy in one region has a name such as api.east");
  } else if (region && std::ranges::count(own, *region) == 0) {
    check.error(given.at("region"),
                fmt::format("{} has no servers in {}", part.name, *region),
                suggestion(*region, own));
  }
}

std::optional<MoveCause> ResizeVerb::move_at(const Address& component) const {
  if (!names_part(change().component, component)) {
    return std::nullopt;
  }
  const std::span steps(where_.steps());
  const auto names_one = [](const AddressStep& step) {
    return step.index && step.index != AddressStep::kEvery;
  };
  return MoveCause{.added = change().instances.count() * (change().adds ? 1 : -1),
                   .is_of_one_part = steps.size() > component.steps().size() &&
                                     names_one(steps[component.steps().size()]),
                   .region = change().instances.region.value_or("")};
}

EventWords ResizeVerb::words() const {
  const auto by = [this](bool grows) {
    return fmt::format("{} {} by {} server{}",
                       change().component.text(),
                       grows ? "grew" : "shrank",
                       change().instances.count(),
                       change().instances.count() == 1 ? "" : "s");
  };
  if (names_member_) {
    return {where_.text() + " was told to leave",
            "a new member took the place of " + where_.text()};
  }
  return {by(change().adds), by(!change().adds)};
}

std::string ResizeVerb::target() const {
  const auto& [component, instances, adds] = change();
  return names_member_
             ? where_.text()
             : fmt::format("{} {} {}", instances.count(), adds ? "to" : "from", component.text());
}

HasMembers::Acceptance ResizeVerb::apply(Component& component,
                                         bool adds,
                                         std::int64_t count) const {
  if (auto* const store = dynamic_cast<HasMembers*>(&component)) {
    return store->perform({.kind = adds ? MemberOrder::Kind::kAdd : MemberOrder::Kind::kRemove,
                           .where = where_,
                           .count = count,
                           .region = change().instances.region.value_or("")});
  }
  EventProgress progress = component.follow_change();
  return {std::abs(component.resize(adds ? count : -count)),
          component.size_limit(adds),
          std::move(progress)};
}

Effects ResizeVerb::effects(RunningSystem& system, const OccurrenceKeys&) const {
  Effects effects;
  for (Component* const component : system.find_components(where_)) {
    const auto done = std::make_shared<std::int64_t>(0);
    const auto progress = std::make_shared<EventProgress>();
    const auto start = [this, component, done, progress](TimelineEvent& event) {
      const std::int64_t wanted = change().instances.count();
      HasMembers::Acceptance accepted = apply(*component, change().adds, wanted);
      event.components = {component->name()};
      *done = accepted.count;
      if (*done == wanted) {
        *progress = std::move(accepted.progress);
        return;
      }
      event.happened = *done != 0;
      event.text = fmt::format(" ({} of them)", *done);
      event.outcome = {EventState::kRefused,
                       fmt::format("{} could {} {} of the {}, because {}",
                                   component->name(),
                                   change().adds ? "add" : "remove",
                                   *done == 0 ? "none" : fmt::format("only {}", *done),
                                   wanted,
                                   accepted.limit)};
    };
    const auto end = [this, component, done] { apply(*component, !change().adds, *done); };
    effects.push_back(
        {.region = &component->region(), .start = start, .end = end, .progress = progress});
  }
  return effects;
}

std::int64_t ResizeVerb::added_to(const Address& component) const {
  return change().adds && !change().component.empty() && names_part(change().component, component)
             ? change().instances.count()
             : 0;
}

}  // namespace napkin
