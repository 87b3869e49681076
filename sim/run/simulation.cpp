#include "sim/run/simulation.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "sim/base/assert.h"
#include "sim/component/machines.h"
#include "sim/component/simulator_limit.h"
#include "sim/history/check_alarm.h"
#include "sim/kernel/sanitizer.h"
#include "sim/measure/expectation.h"
#include "sim/model/theory.h"
#include "sim/run/audit.h"
#include "sim/run/audit_aside.h"
#include "sim/run/cache_states.h"
#include "sim/run/causes/causes.h"
#include "sim/run/collect.h"
#include "sim/run/conclude.h"
#include "sim/run/later/afterwards.h"
#include "sim/run/later/pending_phases.h"
#include "sim/run/one_way_messages.h"
#include "sim/run/parties.h"
#include "sim/run/reached_gaps.h"
#include "sim/run/stop_reason.h"
#include "sim/run/watch/replay_watch.h"
#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

// The approximate number of events per step. Queues and pending events are sampled between steps;
// the length of a step does not affect the events.
constexpr std::uint64_t kEventsPerStep = 50'000;
constexpr Duration kFirstStep = 1us;

// The minimum number of steps. Regions on threads wait for each other after each step.
constexpr int kProgressSteps = 200;

// Regions with fewer events in a window are faster on one thread. The thread sanitizer must see all
// regions on threads.
constexpr std::uint64_t kEventsForThreads = kUnderThreadSanitizer ? 0 : 500;

/// The first limit of the simulator that a host has reached, in words; empty if there is none.
std::string first_reached_limit(World& world) {
  const ReachedLimit* first = nullptr;
  std::string_view name;
  for (const auto& region : world.regions()) {
    for (const auto& host : region->hosts()) {
      const ReachedLimit* const limit = ReachedLimit::of(*host);
      if (limit != nullptr && (first == nullptr || limit->time() < first->time())) {
        const auto* const owner = dynamic_cast<const Component*>(host->owner());
        first = limit;
        name = owner == nullptr ? host->name() : owner->name();
      }
    }
  }
  if (first == nullptr) {
    return {};
  }
  const auto time = static_cast<double>(first->time().count());
  return fmt::format("{} reached a limit of the simulator at {}: {}",
                     name,
                     value_text(QuantityKind::kDuration, time),
                     first->text());
}

}  // namespace

std::uint64_t seed_of_replication(std::uint64_t seed, std::uint32_t replication) {
  return replication == 0 ? seed : RandomStream(seed, "run", "replication", replication).next();
}

Simulation::Simulation(const ScenarioPlan& plan, Options options)
    : plan_(plan),
      options_(std::move(options)),
      world_(seed_of_replication(options_.seed, options_.replication)),
      directory_(world_.operations()),
      warm_up_(options_.warm_up.value_or(plan.keys.run.warm_up.length)),
      end_(options_.pacing == nullptr ? plan.keys.run.duration : options_.pacing->first_pause),
      step_(kFirstStep),
      load_watch_(plan, world_, components_) {
  world_.skip_copies_outside(plan.skips_copies_before, plan.skips_copies_from);
  build_regions();
  build_components();
  assign_parties(plan_, components_, world_);
  watch_victims(plan_, components_);
  measurement_ = std::make_unique<Measurement>(plan_, world_, components_, warm_up_, end_);
  timeline_ = std::make_unique<Timeline>(plan_, world_, components_);
  controllers_ = std::make_unique<Controllers>(plan_, world_, components_);
  use_threads();
  if (options_.replay) {
    replay_ =
        std::make_unique<ReplayWatch>(world_, components_, *timeline_, plan.keys.run.duration);
  }
}

/// Destroy processes first, because they hold leases and jobs of the components.
Simulation::~Simulation() {
  world_.stop();
}

void Simulation::build_regions() {
  for (const ScenarioPlan::Region& region : plan_.regions) {
    Region::Options options;
    options.name = region.name;
    options.is_place = region.is_place();
    options.zones = static_cast<std::uint32_t>(region.keys.zones);
    options.same_host = line_options(region.keys.same_machine, LinkOptions::same_host());
    options.same_zone = line_options(region.keys.same_zone, LinkOptions::same_zone());
    options.same_city = line_options(region.keys.between_zones, LinkOptions::same_city());
    world_.add_region(std::move(options));
  }
  const auto& regions = world_.regions();
  for (std::size_t one = 0; one < regions.size(); ++one) {
    for (std::size_t other = one + 1; other < regions.size(); ++other) {
      world_.connect(*regions[one], *regions[other], line_between(plan_, one, other));
    }
  }
}

/// Builds the machines of a component first.
void Simulation::build_component(std::size_t index) {
  if (components_[index] != nullptr) {
    return;
  }
  const ScenarioPlan::Part& part = plan_.parts[index];
  ComponentContext context{world_, *world_.regions().at(part.region), part.name, part.kind, {}, {}};
  context.is_outside = owner_of(part) != PartOwner::kSystem;
  context.stated_bytes = part.plan.profile.stated_bytes;
  context.load_stays_from = plan_.load_stays_from;
  context.population = part.population.get();
  const Address address = *parse_address(part.name);
  for (const TimelineEntry& entry : plan_.keys.timeline) {
    context.added += entry.verb->added_to(address);
  }
  context.parts_later = [&](const std::string& name) {
    std::int64_t most = 0;
    for (const TimelineEntry& entry : plan_.keys.timeline) {
      most = std::max(most, entry.verb->parts_of(address, name));
    }
    return most;
  };
  for (const std::size_t region : part.spread) {
    context.regions.push_back(world_.regions().at(region).get());
  }
  for (const std::size_t machine : part.machines) {
    build_component(machine);
    context.machines.push_back(static_cast<const Machines*>(components_[machine].get()));
  }
  components_[index] = part.plan.build(context);
}

void Simulation::build_components() {
  components_.resize(plan_.parts.size());
  for (std::size_t index = 0; index < components_.size(); ++index) {
    build_component(index);
  }
  for (std::size_t index = 0; index < components_.size(); ++index) {
    const ScenarioPlan::Part& part = plan_.parts[index];
    directory_.add(*components_[index], part.plan.profile, part.group);
  }
  for (std::size_t index = 0; index < components_.size(); ++index) {
    components_[index]->connect(directory_.seen_from(plan_.scope_of(plan_.parts[index])));
  }
  settle_first_caches(plan_, components_);
  for (const auto& component : components_) {
    for (const auto& recorder : component->recorders()) {
      recorder->set_tracing(plan_.keys.run.trace && options_.trace);
      if (options_.all_traces) {
        recorder->keep_all_traces();
      }
    }
    component->start();
  }
}

/// Requires: each store knows whether a history is recorded.
void Simulation::use_threads() {
  for (const auto& component : components_) {
    const std::vector<Region*> regions = component->regions();
    const Region& first = **std::ranges::min_element(regions, {}, &Region::id);
    if (regions.size() > 1 && !component->run_regions_apart(static_cast<std::size_t>(first.id()))) {
      for (const Region* const region : regions) {
        world_.keep_together(first, *region);
      }
    }
  }
  // A budget ends the run at the same event for any number of threads.
  world_.use_threads(
      plan_.keys.run.budget.events ? 1 : options_.threads, kEventsForThreads, [this] {
        Time due = std::min(timeline_->due(), controllers_->next_change());
        for (const auto& component : components_) {
          due = std::min(due, component->next_joint_step());
        }
        return due;
      });
}

RunResult Simulation::run() {
  RunResult result = conclude(plan_, std::vector{simulate()});
  judge_afterwards(plan_, {}, result);
  return result;
}

RunResult Simulation::simulate() {
  const RunKeys& keys = plan_.keys.run;
  guard_.emplace(world_,
                 Guard::Options{.budget = keys.budget,
                                .duration = keys.duration,
                                .go_on = options_.go_on,
                                .machine = options_.machine,
                                .alarm = options_.alarm});
  CheckAlarm check_alarm(guard_->alarm());
  load_watch_.restart(Time{0}, end_);
  bool complete = true;
  Duration warm_up = warm_up_;
  if (warm_up > Duration::zero()) {
    complete = run_until(warm_up);
    if (complete) {
      controllers_->restart(warm_up);
      measure_from(warm_up);
    } else {
      warm_up = Duration::zero();  // stopped during the warm-up, so everything counts
    }
  } else {
    measurement_->begin(Time{0});
  }
  RunResult result = measured(warm_up, complete && run_until(end_), check_alarm);
  while (const std::optional<Time> next = next_pause(result)) {
    NAPKIN_ASSERT(*next > end_);
    const Time now = std::exchange(end_, *next);
    controllers_->carry_over(now, [&] {
      measurement_->move_windows(now, end_, options_.pacing->is_total);
      measure_from(now);
    });
    result = measured(now, run_until(end_), check_alarm);
  }
  const bool has_cut_values = !first_reached_limit(world_).empty();
  finish_checks(result);
  if (!has_cut_values) {  // no verdict may rest on them
    result.evidence = measurement_->records();
  }
  const Tally one_way = one_way_messages_to_all(components_, world_);
  world_.stop();
  audit_messages(world_, result.audit);
  audit_one_way_messages(one_way, one_way_messages_to_all(components_, world_), result.audit);
  if (result.complete) {
    calculate_aside("the comparison with theory", result, [&] {
      result.theory = compare_with_theory(plan_, result);
    });
  }
  return result;
}

/// The measurements of the time since `warm_up`, without their evidence.
RunResult Simulation::measured(Duration warm_up, bool complete, const CheckAlarm& check_alarm) {
  const RunKeys& keys = plan_.keys.run;
  std::string reason;
  if (!complete) {
    reason = stop_reason(*guard_->stop(), keys.budget, world_, components_);
    world_.end_here();
  }
  load_watch_.look(world_.horizon() - Duration{1});
  RunResult result = collect(plan_, world_, components_, load_watch_);
  result.seed = options_.seed;
  result.replication = options_.replication;
  result.warm_up = warm_up;
  result.warm_up_rule = "as written";
  warn_of_gaps(plan_, components_, result);
  measurement_->finish(result.duration);
  if (complete && check_alarm.has_stopped_a_check()) {
    // The alarm is set, so the guard ends the run and finds the cause.
    complete = guard_->may_go_on(*world_.regions().front(), end_);
    reason = in_words(guard_->stop()->cause, keys.budget) + ". A history was not checked";
  }
  const std::string limit = first_reached_limit(world_);
  if (!limit.empty()) {
    reason = complete ? limit : limit + "; later: " + reason;
    complete = false;
  }
  result.complete = complete;
  result.lacks_memory = !complete && guard_->stop() && guard_->stop()->cause == StopCause::kMemory;
  result.incomplete_reason = std::move(reason);
  result.steady = is_steady();
  result.replay = replay_ ? replay_->finish() : Replay{};
  result.timeline = timeline_->events();
  std::ranges::move(controllers_->events(), std::back_inserter(result.timeline));
  result.events_pending_maximum = pending_max_;
  result.overloads = load_watch_.overloads(result.timeline);
  audit_components(components_, world_, warm_up, result.audit);
  if (complete && options_.replication == 0) {
    result.slow_processes = slow_processes(result);
  }
  return result;
}

std::vector<SlowProcess> Simulation::slow_processes(const RunResult& stretch) const {
  SlowProcesses all(stretch.warm_up, stretch.duration);
  for (const auto& component : components_) {
    all.set_owner(component->name());
    component->report_slow_processes(all);
    for (Host* const host : component->hosts()) {
      for (const auto& resource : host->resources()) {
        resource->report_slow_processes(all);
      }
    }
  }
  controllers_->report_slow_processes(all);
  add_growing_levels(plan_, stretch, measurement_->courses(), all);
  return all.all();
}

std::optional<Time> Simulation::next_pause(const RunResult& stretch) const {
  if (options_.pacing == nullptr || !stretch.complete ||
      !std::ranges::all_of(stretch.audit, &AuditLine::ok)) {
    return std::nullopt;
  }
  return options_.pacing->next_pause(end_, [&] {
    RunResult judged = stretch;
    judged.evidence = measurement_->records();
    return conclude(plan_, std::span(&judged, 1));
  });
}

/// Requires: all other measurements are in `result`.
void Simulation::finish_checks(RunResult& result) {
  std::vector<const Component*> checking;
  for (const auto& component : components_) {
    component->close_checks();
    if (component->open_checks() > 0) {
      checking.push_back(component.get());
    }
  }
  if (result.complete && !checking.empty()) {
    collect_after([&] { run_on(checking); }, checking, result);
  }
  for (const Component* const component : checking) {
    measurement_->add_late_checks(*component);
  }
}

/// Runs past the end while checks are open, at most for the length of the run again.
void Simulation::run_on(const std::vector<const Component*>& checking) {
  const Time limit = add_saturating(end_, end_);
  const auto is_open = [](const Component* one) { return one->open_checks() > 0; };
  while (world_.horizon() <= limit && std::ranges::any_of(checking, is_open)) {
    const Duration step = std::max<Duration>((world_.horizon() - end_) / 4, 10ms);
    const Time next = std::min({world_.horizon() + step, limit, controllers_->due() - Duration{1}});
    for (const auto& region : world_.regions()) {
      region->leave_undisturbed_until(std::min(timeline_->due(), next + Duration{1}));
    }
    if (!world_.run_until(next, *guard_)) {
      world_.end_here();
      return;
    }
    if (world_.horizon() == controllers_->due()) {
      controllers_->decide();
    }
  }
}

bool Simulation::was_stopped_by_machine() const {
  if (!guard_ || !guard_->stop()) {
    return false;
  }
  const StopCause cause = guard_->stop()->cause;
  return cause == StopCause::kWall || cause == StopCause::kMemory || cause == StopCause::kInterrupt;
}

bool Simulation::is_steady() const {
  return plan_.keys.timeline.empty() &&
         std::ranges::none_of(components_,
                              [](const auto& component) { return component->varies(); });
}

bool Simulation::run_until(Time limit) {
  const Duration step_max = std::max(end_ / kProgressSteps, Duration{1});
  while (world_.horizon() <= limit) {
    const std::uint64_t events_before = world_.events();
    const Time due = std::min({measurement_->due(), load_watch_.due(), controllers_->due()});
    const Time next = std::min({world_.horizon() + step_, limit, due - Duration{1}});
    const Time undisturbed = std::min({due, timeline_->due(), limit + Duration{1}});
    for (const auto& region : world_.regions()) {
      region->leave_undisturbed_until(undisturbed);
    }
    const bool goes_on =
        replay_ ? replay_->run_until(next, *guard_) : world_.run_until(next, *guard_);
    pending_max_ = std::max(pending_max_, world_.pending());
    if (!goes_on) {
      return false;
    }
    const bool was_long = world_.events() - events_before > kEventsPerStep;
    step_ = std::clamp(was_long ? step_ / 2 : step_ * 2, Duration{1}, step_max);
    if (world_.horizon() == measurement_->due()) {
      measurement_->read();
    }
    if (world_.horizon() == load_watch_.due()) {
      load_watch_.look(load_watch_.due());
    }
    if (world_.horizon() == controllers_->due()) {
      controllers_->decide();
    }
  }
  return true;
}

void Simulation::measure_from(Time now) {
  for (const auto& region : world_.regions()) {
    region->measure_from(now);
    region->failures().clear();
    region->one_way().restart_statistics();
    for (const auto& host : region->hosts()) {
      host->transfers() = {};
    }
  }
  for (const auto& component : components_) {
    component->restart_statistics();
  }
  measurement_->begin(now);
  load_watch_.restart(world_.horizon() - Duration{1}, end_);
}

}  // namespace napkin
