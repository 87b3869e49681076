#include "sim/model/lumps/steps_demand.h"

#include <algorithm>

namespace napkin {

namespace {

/// The calls that can be in progress at once, if their keys differ.
double workers_of(const Profile::Call& call, const Profile& callee, double instances) {
  double units = call.pool ? call.pool->size : kUnlimited;
  for (const Profile::Limit& limit : call.limits) {
    units = std::min(units, limit.size_for(callee, instances));
  }
  return units;
}

}  // namespace

void StepsDemand::add(std::size_t part, const CoreDemand& more) {
  CoreDemand& own = parts[part];
  own = {own.seconds + more.seconds,
         std::max(own.piece, more.piece),
         std::max(own.at_once, more.at_once)};
}

void StepsDemand::narrow(double units, std::size_t part) {
  limited = units < narrowest ? part : limited;
  narrowest = std::min(narrowest, units);
}

double narrowest_of(const Profile::Call& call, const Profile& callee) {
  const bool is_by_key = std::ranges::any_of(
      call.limits, [](const Profile::Limit& one) { return one.use == Profile::Use::kCallOfKey; });
  const double pool = !call.pool && callee.caller_pool ? callee.caller_pool->size : kUnlimited;
  return is_by_key ? 1 : std::min(workers_of(call, callee, 1), pool);
}

double narrowest_of(const Traffic::Operation& operation) {
  double units = kUnlimited;
  for (const Profile::Block& block : operation.profile->blocks) {
    for (const Profile::Limit& limit : operation.part->plan.profile.limits) {
      units = limit.name == block.limit ? std::min(units, limit.size) : units;
    }
  }
  return units;
}

void StepsDemands::add_calls(const Profile::Call& call,
                             const Traffic::Callee& callee,
                             double calls,
                             StepsDemand& sum) {
  const StepsDemand& inner = of(callee.operation);
  for (const auto& [part, work] : inner.parts) {
    sum.add(part, {calls * work.seconds, work.piece, call.is_awaited ? work.at_once : kUnlimited});
  }
  for (const auto& [part, count] : inner.requests) {
    sum.requests[part] += calls * count;
  }
  for (const auto& [part, seconds] : inner.backlogs) {
    sum.backlogs[part] += calls * seconds;
  }
  const ScenarioPlan::Part& called = *system_.traffic().operations()[callee.operation].part;
  const std::size_t part = system_.index_of(called);
  sum.requests[part] += calls;
  if (call.is_awaited) {
    sum.narrow(inner.narrowest, inner.limited);
    sum.narrow(narrowest_of(call, called.plan.profile), part);
    return;
  }
  const double instances = system_.traffic().instances(called).times;
  if (const double units =
          std::min(workers_of(call, called.plan.profile, instances), inner.narrowest);
      units < kUnlimited) {
    sum.backlogs[part] +=
        calls * system_.durations().round_trip(callee.region, callee.operation) / 1e9 / units;
  }
}

StepsDemand StepsDemands::of(const Traffic::Operation& operation,
                             const Profile::Burst& steps,
                             double passes) {
  const Profile::Operation& profile = *operation.profile;
  const auto times = [&](const auto& piece, double steady) {
    return passes == 0                              ? steady
           : piece.chance.is_rare && !steps.is_rare ? 0
                                                    : piece.written_times / passes;
  };
  StepsDemand sum;
  for (std::size_t index = steps.works.first; index < steps.works.second; ++index) {
    const Profile::Work& work = profile.works[index];
    const double piece = work.time.mean() / 1e9;
    sum.add(system_.index_of(*operation.part),
            {times(work, operation.works[index].times) * piece, piece});
  }
  for (const Traffic::Callee& callee : operation.callees) {
    const Profile::Call& call = profile.calls[callee.call];
    const double calls = callee.share * times(call, callee.frequency.times);
    if (callee.call >= steps.calls.first && callee.call < steps.calls.second && calls > 0) {
      add_calls(call, callee, calls, sum);
    }
  }
  return sum;
}

const StepsDemand& StepsDemands::of(std::size_t index) {
  std::optional<StepsDemand>& known = known_[index];
  if (known) {
    return *known;
  }
  known.emplace();
  const Traffic::Operation& operation = system_.traffic().operations()[index];
  const Profile::Operation& profile = *operation.profile;
  StepsDemand sum =
      of(operation, {.works = {0, operation.works.size()}, .calls = {0, profile.calls.size()}}, 0);
  const std::size_t own = system_.index_of(*operation.part);
  sum.narrow(narrowest_of(operation), own);
  for (const Profile::Limit& limit : operation.part->plan.profile.limits) {
    using enum Profile::Use;
    const bool is_taken = limit.use == kRequest || limit.use == kFixed || limit.use == kUnknown;
    sum.narrow(is_taken ? limit.size : kUnlimited, own);
  }
  for (const Profile::Burst& burst : profile.bursts) {
    for (auto& [part, work] : sum.parts) {
      work.at_once = std::max(work.at_once, burst.at_once);
    }
  }
  return known.emplace(std::move(sum));
}

}  // namespace napkin
