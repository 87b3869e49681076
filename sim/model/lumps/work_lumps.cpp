// Finds the rare events that bring much work at once, or that hold up an instance.
#include <algorithm>
#include <cmath>
#include <deque>
#include <functional>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/model/lumps/cache_lumps.h"
#include "sim/model/lumps/failure_chances.h"
#include "sim/model/lumps/lump_list.h"
#include "sim/model/lumps/lumps.h"
#include "sim/model/lumps/step_rates.h"
#include "sim/model/lumps/steps_demand.h"
#include "sim/model/steady_loads.h"

namespace napkin {

namespace {

/// The smallest tail that a double can tell from 0 beside 1.
constexpr double kTailMin = 1e-14;

/// True for frequent draws whose tail is light. A run then sees nearly the worst of them.
bool is_ordinary(const Law& law, const StepRate& rate) {
  constexpr double kFrequent = 10;
  constexpr double kTimesP99 = 6;  // an exponential law stays below that
  return !rate.may_be_rarer && rate.per_second >= kFrequent &&
         law.quantile(1 - std::max(kMonthly / rate.per_second, kTailMin)) <=
             kTimesP99 * law.quantile(0.99);
}

/// Calls `take` for the upper values of a law, each with the rate of the draws that come close to
/// it. The steps halve the tail, down to the draws that come once a month.
void for_each_in_tail(const Law& law,
                      const LumpSource& draws,
                      const std::function<void(double value, const LumpSource&)>& take) {
  if (is_ordinary(law, draws.rate)) {
    return;
  }
  for (double beyond = 1; beyond * draws.rate.per_second >= kMonthly && beyond > kTailMin;) {
    const double value = law.quantile(1 - beyond / 2);
    const double rest = std::clamp(1 - law.cdf(value), 0.0, beyond / 2);
    take(value, {draws.clause, draws.rate.times(beyond - rest)});
    beyond = rest;
  }
}

bool has_long_tail(const Fact<Law>& amount) {
  constexpr double kTimes = 5;  // an exponential law has 2.3
  return amount.value.quantile(1 - 1e-7) > kTimes * amount.value.quantile(0.999);
}

/// The mean length of the work and the waits that are in progress at a moment, in seconds. A long
/// one is so for longer, and counts more.
double time_in_progress(const Traffic& traffic, const ScenarioPlan::Part& part) {
  Fraction length;
  for (const Traffic::Operation& operation : traffic.operations_of(part)) {
    const auto add = [&](const std::vector<Profile::Work>& pieces,
                         const std::vector<Frequency>& frequencies) {
      for (std::size_t index = 0; index < std::min(pieces.size(), frequencies.size()); ++index) {
        const Law& time = pieces[index].time;
        const double held = operation.requests * frequencies[index].times * time.mean();
        if (held > 0 && std::isfinite(held)) {
          const double mean_ns = time.mean() + time.variance() / time.mean();
          length += {held * std::min(mean_ns, time.quantile(1 - 1e-9)) / 1e9, held};
        }
      }
    };
    add(operation.profile->works, operation.works);
    add(operation.profile->delays, operation.delays);
  }
  return length.value();
}

class WorkLumps {
 public:
  explicit WorkLumps(const Exposures& system)
      : system_(system),
        traffic_(system.traffic()),
        operations_(traffic_.operations()),
        rates_(system),
        demands_(system),
        holders_(operations_.size()),
        list_(system, demands_) {}

  std::vector<Lump> all() && {
    for (const Traffic::Operation& operation : operations_) {
      const double units = narrowest_of(operation);
      note_holders(operation, needs_each(units, *operation.part) ? &part_of(operation) : nullptr);
    }
    for (const Traffic::Operation& operation : operations_) {
      add_pieces(operation);
      add_retries(operation);
      add_sizes(operation);
      add_open_amounts(operation);
      for (const Profile::Burst& burst : operation.profile->bursts) {
        add_burst(operation, burst);
      }
    }
    for (const Traffic::Source& source : traffic_.sources()) {
      add_batches(source);
      add_message(source.profile->bytes, {source.per_second}, operations_[source.callee], nullptr);
    }
    for (const Exposure& part : system_.all()) {
      add_stalls(part);
      add_slots(part);
    }
    for (const Traffic::Cache& cache : traffic_.caches()) {
      add_cache_lumps(system_, rates_, cache, list_);
    }
    return std::move(list_).all();
  }

 private:
  [[nodiscard]] const Exposure& part_of(const Traffic::Operation& operation) const {
    return system_.of(*operation.part);
  }

  [[nodiscard]] std::string name_of(const Traffic::Operation& operation) const {
    return traffic_.plan().common_name(*operation.part) + "." + operation.profile->name;
  }

  const ResourceForecasts& loads() {
    if (!loads_) {
      loads_ = steady_loads(traffic_);
    }
    return *loads_;
  }

  /// True if a limit of the part with so many units is too busy to do without one of them.
  bool needs_each(double units, const ScenarioPlan::Part& part) {
    constexpr double kUnitsMax = 8;  // more have room, unless they are so full that no run skips
    if (units <= 1 || units > kUnitsMax) {
      return units <= 1;
    }
    return std::ranges::any_of(loads().known, [&](const ResourceForecast& one) {
      return one.part == &part && !one.servers && units * one.busy() >= kBusyOfRest * (units - 1);
    });
  }

  [[nodiscard]] bool holds_during(const Traffic::Operation& operation,
                                  const Traffic::Callee& callee) {
    return needs_each(narrowest_of(operation.profile->calls[callee.call],
                                   operations_[callee.operation].part->plan.profile),
                      *operation.part);
  }

  /// Those who wait while the operation holds a limit during this call.
  const Exposure* holder_of(const Traffic::Operation& operation, const Traffic::Callee& callee) {
    const Exposure& part = part_of(operation);
    return operation.profile->calls[callee.call].is_awaited
               ? &part
               : &outboxes_.emplace_back(system_.behind_reply(part));
  }

  /// Finds the operations during which a request holds a lock, a partition or a part of a tight
  /// pool, so that all of their times hold up others.
  void note_holders(const Traffic::Operation& operation, const Exposure* holder) {
    const Exposure*& own = holders_[traffic_.index_of(operation)];
    const bool is_new = own == nullptr && holder != nullptr;
    own = is_new ? holder : own;
    for (const Traffic::Callee& callee : operation.callees) {
      const bool holds = holds_during(operation, callee);
      if ((holds || (is_new && operation.profile->calls[callee.call].is_awaited)) &&
          holders_[callee.operation] == nullptr) {
        note_holders(operations_[callee.operation], holds ? holder_of(operation, callee) : own);
      }
    }
  }

  void add_pieces(const Traffic::Operation& operation) {
    const Exposure& part = part_of(operation);
    const Exposure* const holder = holders_[traffic_.index_of(operation)];
    const auto add_all = [&](const std::vector<Profile::Work>& pieces,
                             const std::vector<Frequency>& frequencies,
                             bool takes_core) {
      const char* const what =
          takes_core ? " has a very long piece of work" : " has a very long wait";
      for (std::size_t index = 0; index < std::min(pieces.size(), frequencies.size()); ++index) {
        const auto take = [&](double time_ns, const LumpSource& source) {
          const double seconds = time_ns / 1e9;
          if (holder != nullptr || pieces[index].in_order) {
            list_.add_hold(holder != nullptr ? *holder : part, seconds, source);
          }
          if (takes_core && !pieces[index].in_order && holder != &part) {
            list_.add_work(part, {seconds, seconds}, source);
          }
        };
        for_each_in_tail(pieces[index].time,
                         {name_of(operation) + what,
                          rates_.of(operation, pieces[index], frequencies[index].times)},
                         take);
      }
    };
    add_all(operation.profile->works, operation.works, true);
    if (holder != nullptr) {
      add_all(operation.profile->delays, operation.delays, false);
    }
  }

  /// A failed call keeps its lock, its connection or its partition until its last attempt.
  void add_retries(const Traffic::Operation& operation) {
    const Exposure& part = part_of(operation);
    const Exposure* holder = holders_[traffic_.index_of(operation)];
    for (const Traffic::Callee& callee : operation.callees) {
      holder = holder == nullptr && holds_during(operation, callee) ? holder_of(operation, callee)
                                                                    : holder;
    }
    std::int64_t retries = 1;
    for (const CallModel& call : part.model->calls) {
      retries = std::max(retries, call.retries.value);
    }
    if (holder != nullptr) {
      list_.add_hold(*holder,
                     static_cast<double>(retries) * to_seconds(part.model->retry_wait),
                     {"a failed call of " + traffic_.plan().common_name(*operation.part) +
                          " holds up others until its retry",
                      rates_.failures_in(operation)});
    }
  }

  /// How often requests enter the steps.
  [[nodiscard]] StepRate entries_of(const Traffic::Operation& operation,
                                    const Profile::Burst& burst) const {
    const Profile::Operation& profile = *operation.profile;
    double most = 0;
    for (std::size_t index = burst.works.first; index < burst.works.second; ++index) {
      most = std::max(most, operation.works[index].times / profile.works[index].written_times);
    }
    for (std::size_t index = burst.delays.first; index < burst.delays.second; ++index) {
      most = std::max(most, operation.delays[index].times / profile.delays[index].written_times);
    }
    for (const Traffic::Callee& callee : operation.callees) {
      if (callee.call >= burst.calls.first && callee.call < burst.calls.second) {
        most = std::max(most, callee.frequency.times / profile.calls[callee.call].written_times);
      }
    }
    const Profile::Work entry{
        .time = {}, .chance = {.is_rare = burst.is_rare}, .written_times = burst.written_times};
    return rates_.of(operation, entry, burst.times > 0 ? burst.times : most * burst.written_times);
  }

  /// The time of all passes through the steps for each request, if they follow each other.
  [[nodiscard]] double seconds_of(const Traffic::Operation& operation,
                                  const Profile::Burst& burst) const {
    const Profile::Operation& profile = *operation.profile;
    double sum_ns = 0;
    for (const auto& [pieces, range] :
         {std::pair(&profile.works, burst.works), std::pair(&profile.delays, burst.delays)}) {
      for (std::size_t index = range.first; index < range.second; ++index) {
        sum_ns += (*pieces)[index].written_times * (*pieces)[index].time.mean();
      }
    }
    for (const Traffic::Callee& callee : operation.callees) {
      if (callee.call >= burst.calls.first && callee.call < burst.calls.second) {
        sum_ns += callee.share * profile.calls[callee.call].written_times *
                  system_.durations().round_trip(callee.region, callee.operation);
      }
    }
    return sum_ns / 1e9;
  }

  void add_burst(const Traffic::Operation& operation, const Profile::Burst& burst) {
    const double passes = burst.written_times * burst.repeats.mean();
    StepsDemand each = demands_.of(operation, burst, passes);
    const double seconds = seconds_of(operation, burst) / passes;
    const Exposure* const holder = holders_[traffic_.index_of(operation)];
    const bool is_parallel = burst.repeats.is_constant() && burst.repeats.mean() == 1;
    for (auto& [part, work] : each.parts) {
      work.at_once *= is_parallel ? burst.at_once : 1;
    }
    const LumpSource entries{
        name_of(operation) + (is_parallel ? " takes many cores at once" : " runs a very long loop"),
        entries_of(operation, burst)};
    for_each_in_tail(burst.repeats, entries, [&](double count, const LumpSource& source) {
      list_.add_passes(each, {count, burst.at_once, seconds}, source);
      if (holder != nullptr) {
        list_.add_hold(*holder, count * seconds / burst.at_once, source);
      }
    });
  }

  /// A large message blocks the network card of its sender and a line between regions, and has work
  /// for each kB.
  void add_message(const Law& bytes,
                   StepRate rate,
                   const Traffic::Operation& operation,
                   const Exposure* sender) {
    const LumpSource messages{name_of(operation) + " has a very large message", rate};
    for_each_in_tail(bytes, messages, [&](double size, const LumpSource& source) {
      for (const Profile::Work& work : operation.profile->works) {
        if (const double seconds = size / 1000 * work.time.mean() / 1e9; work.is_per_kb) {
          list_.add_work(part_of(operation), {seconds, seconds}, source);
        }
      }
      if (const Exposure& part = part_of(operation); part.line_bps < kUnlimited) {
        constexpr double kBits = 8;
        list_.add_hold(system_.behind_line(part), kBits * size / part.line_bps, source);
      }
      const Exposure& from = sender != nullptr ? *sender : part_of(operation);
      for (const Profile::Limit& limit : from.model->profile().limits) {
        if (limit.use == Profile::Use::kBytes) {
          list_.add(from, stall_of(from, 2 * size * limit.each / 1e9), source);
        }
      }
    });
  }

  void add_sizes(const Traffic::Operation& operation) {
    const Profile::Operation& profile = *operation.profile;
    for (const Profile::Work& reply : profile.replies) {
      add_message(reply.time, rates_.of(operation, reply, reply.times), operation, nullptr);
    }
    if (profile.replies.empty() && profile.reply_sizes) {
      add_message(*profile.reply_sizes, rates_.of(operation), operation, nullptr);
    }
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = profile.calls[callee.call];
      add_message(call.bytes,
                  rates_.of(operation, call, callee.frequency.times).times(callee.share),
                  operations_[callee.operation],
                  &part_of(operation));
    }
  }

  /// No arithmetic follows a long tail through a formula, so nothing bounds it.
  void add_open_amounts(const Traffic::Operation& operation) {
    if (!operation.profile->has_open_amounts) {
      return;
    }
    const Exposure& part = part_of(operation);
    for (const std::size_t caller : part.callers) {
      const std::vector<Fact<Law>>& amounts = system_.all()[caller].model->amounts;
      if (const auto drawn = std::ranges::find_if(amounts, has_long_tail); drawn != amounts.end()) {
        constexpr double kUnknownSeconds = 3600;
        list_.add(
            part,
            {kUnknownSeconds, kUnknownSeconds},
            {"a formula of " + name_of(operation) + " may get a huge value from " + drawn->key,
             {rates_.of(operation).per_second, true}});
        return;
      }
    }
  }

  /// Gaps that vary far more than random ones bring the requests in batches.
  void add_batches(const Traffic::Source& source) {
    const Law& gaps = source.profile->gaps;
    if (source.per_second <= 0 || gaps.mean() <= 0) {
      return;
    }
    constexpr double kBatchMax = 1e6;  // for a distribution without a variance
    const double batch = std::min(gaps.variance() / (gaps.mean() * gaps.mean()), kBatchMax);
    const double seconds = system_.durations().mean_duration(source.callee) / 1e9;
    if (batch > 2) {
      list_.add_passes(demands_.of(source.callee),
                       {batch, batch, seconds},
                       {"the requests of " + source.part->name + " come in a batch",
                        {source.per_second / batch}});
    }
  }

  void add_stalls(const Exposure& part) {
    const auto take = [&](double time_ns, const LumpSource& source) {
      list_.add(part, stall_of(part, time_ns / 1e9), source);
    };
    for (const Fact<Law>& stall : part.model->stalls) {
      for_each_in_tail(stall.value, {stall.key + " takes very long", {part.requests}}, take);
    }
    for (const Profile::Limit& limit : part.model->profile().limits) {
      if (limit.use == Profile::Use::kPause && limit.pauses.mean() > 0) {
        for_each_in_tail(limit.pauses,
                         {part.model->key + "." + limit.name + " makes a long pause",
                          {part.requests * limit.each / limit.pauses.mean()}},
                         take);
      }
    }
  }

  /// Rare waits that last for very long gather in the slots of a limit. A jump does not age them.
  void add_slots(const Exposure& part) {
    constexpr double kLongSeconds = 30;  // the stretches wait for shorter ones
    double timeout = 0;
    for (const CallModel& call : part.model->calls) {
      timeout = std::max(timeout, call.timeout ? to_seconds(call.timeout->value) : kUnlimited);
    }
    double seconds = 0;
    for (const Exposure& other : system_.all()) {
      if (other.callers.contains(system_.index_of(*part.model->part))) {
        const double own = time_in_progress(traffic_, *other.model->part);
        seconds = std::max(seconds, &other == &part ? own : std::min(own, timeout));
      }
    }
    if (seconds < kLongSeconds) {
      return;
    }
    for (const ResourceForecast& one : loads().known) {
      if (one.part != part.model->part || one.servers) {
        continue;
      }
      const auto* const limit =
          find_in(one.part->plan.profile.limits, one.resource, &Profile::Limit::name);
      const double units =
          one.capacity / (limit == nullptr || limit->is_of_instance ? part.instances : 1);
      if (const double rate = chance_of_at_least(units, one.load * units) / seconds;
          units > 1 && rate >= kMonthly) {
        list_.add(part, {seconds, seconds}, {"very long requests fill " + one.name, {rate}});
      }
    }
  }

  const Exposures& system_;
  const Traffic& traffic_;
  const std::vector<Traffic::Operation>& operations_;
  StepRates rates_;
  StepsDemands demands_;
  std::vector<const Exposure*> holders_;  // by operation, see note_holders
  std::deque<Exposure> outboxes_;         // see holder_of
  std::optional<ResourceForecasts> loads_;
  LumpList list_;
};

}  // namespace

std::vector<Lump> lumps_of_work(const Exposures& system) {
  return system.traffic().is_finite() ? WorkLumps(system).all() : std::vector<Lump>();
}

}  // namespace napkin
