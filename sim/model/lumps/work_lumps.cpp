// The lumps that bring much work at once, or that hold up an instance.
#include <algorithm>
#include <functional>
#include <map>

#include "sim/model/lumps/lumps.h"
#include "sim/model/steady_loads.h"

namespace napkin {

namespace {

/// Units that are taken away harm nobody if the rest of them is at most this busy.
constexpr double kBusyOfRest = 0.8;

/// Calls `take` for the upper values of a law, each with the number of draws a second that come
/// close to it. The steps halve the tail, down to the draws that come once a month.
void for_each_in_tail(const Law& law,
                      double per_second,
                      const std::function<void(double value, double per_second)>& take) {
  constexpr double kTailMin = 1e-14;  // that a double can tell from 0 beside 1
  if (law.is_constant()) {
    if (per_second >= kMonthly) {
      take(law.mean(), per_second);
    }
    return;
  }
  for (double beyond = 1; beyond * per_second >= kMonthly && beyond > kTailMin;) {
    const double value = law.quantile(1 - beyond / 2);
    const double rest = std::clamp(1 - law.cdf(value), 0.0, beyond / 2);
    take(value, (beyond - rest) * per_second);
    beyond = rest;
  }
}

bool has_long_tail(const Fact<Law>& amount) {
  constexpr double kTimes = 5;  // an exponential law has 2.3
  return amount.value.quantile(1 - 1e-7) > kTimes * amount.value.quantile(0.999);
}

/// The work that some steps cause in one component.
struct CoreDemand {
  double seconds = 0;
  double piece = 0;    ///< the longest mean of one
  double at_once = 1;  ///< the most pieces that one pass through the steps has there at a time
};

/// What one pass through some steps causes, also in their callees.
struct StepsDemand {
  std::map<std::size_t, CoreDemand> parts{};
  double narrowest = kUnlimited;  ///< the units of the smallest pool or limit on its way
  std::size_t limited = 0;        ///< the part whose requests wait for that one

  void add(std::size_t part, const CoreDemand& more) {
    CoreDemand& own = parts[part];
    own = {own.seconds + more.seconds,
           std::max(own.piece, more.piece),
           std::max(own.at_once, more.at_once)};
  }

  void narrow(double units, std::size_t part) {
    limited = units < narrowest ? part : limited;
    narrowest = std::min(narrowest, units);
  }
};

/// The units of the smallest limit that a request holds during a call.
double narrowest_of(const Profile::Call& call, const Profile& callee) {
  const std::optional<Profile::Limit>& pool = call.pool ? call.pool : callee.caller_pool;
  double units = pool ? pool->size : kUnlimited;
  for (const Profile::Limit& limit : call.limits) {
    units = std::min(units, limit.use == Profile::Use::kCallOfKey ? 1 : limit.size);
  }
  return units;
}

/// The same for the blocks of an operation.
double narrowest_of(const Traffic::Operation& operation) {
  double units = kUnlimited;
  for (const Profile::Block& block : operation.profile->blocks) {
    for (const Profile::Limit& limit : operation.part->plan.profile.limits) {
      units = limit.name == block.limit ? std::min(units, limit.size) : units;
    }
  }
  return units;
}

class WorkLumps {
 public:
  explicit WorkLumps(const Exposures& system)
      : system_(system),
        traffic_(system.traffic()),
        operations_(traffic_.operations()),
        demands_(operations_.size()),
        holders_(operations_.size()) {}

  std::vector<Lump> all() && {
    for (const Traffic::Operation& operation : operations_) {
      const double units = narrowest_of(operation);
      note_holders(operation, needs_each(units, *operation.part) ? &part_of(operation) : nullptr);
    }
    for (const Traffic::Operation& operation : operations_) {
      add_pieces(operation);
      add_sizes(operation);
      add_open_amounts(operation);
      for (const Profile::Burst& burst : operation.profile->bursts) {
        add_burst(operation, burst);
      }
    }
    for (const Traffic::Source& source : traffic_.sources()) {
      add_batches(source);
      add_message(source.profile->bytes, source.per_second, operations_[source.callee], nullptr);
    }
    for (const Exposure& part : system_.all()) {
      add_stalls(part);
    }
    for (const Traffic::Cache& cache : traffic_.caches()) {
      add_expiries(cache);
    }
    return std::move(lumps_);
  }

 private:
  [[nodiscard]] const Exposure& part_of(const Traffic::Operation& operation) const {
    return system_.of(*operation.part);
  }

  [[nodiscard]] std::string name_of(const Traffic::Operation& operation) const {
    return traffic_.plan().common_name(*operation.part) + "." + operation.profile->name;
  }

  void add(const Exposure& part, const Holdback& held, double rate, const std::string& clause) {
    if (std::optional<Lump> lump = system_.lump_at(part, held, rate, clause)) {
      lumps_.push_back(std::move(*lump));
    }
  }

  /// True if a limit of the part with so many units is too busy to do without one of them.
  bool needs_each(double units, const ScenarioPlan::Part& part) {
    constexpr double kUnitsMax = 8;  // more have room, unless they are so full that no run skips
    if (units <= 1 || units > kUnitsMax) {
      return units <= 1;
    }
    if (!loads_) {
      loads_ = steady_loads(traffic_);
    }
    return std::ranges::any_of(loads_->known, [&](const ResourceForecast& one) {
      return one.part == &part && !one.servers && units * one.busy() >= kBusyOfRest * (units - 1);
    });
  }

  /// Finds the operations during which a request holds a lock, a partition or a part of a tight
  /// pool, so that all of their times hold up others.
  void note_holders(const Traffic::Operation& operation, const Exposure* holder) {
    const Exposure*& own = holders_[traffic_.index_of(operation)];
    const bool is_new = own == nullptr && holder != nullptr;
    own = is_new ? holder : own;
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = operation.profile->calls[callee.call];
      const Traffic::Operation& called = operations_[callee.operation];
      const bool holds = needs_each(narrowest_of(call, called.part->plan.profile), *operation.part);
      if ((holds || (is_new && call.is_awaited)) && holders_[callee.operation] == nullptr) {
        note_holders(called, holds ? &part_of(operation) : own);
      }
    }
  }

  /// `passes` is the number for which the pieces of `steps` are written. With 0, they count with
  /// their frequencies in the steady state.
  StepsDemand demand_of(const Traffic::Operation& operation,
                        const Profile::Burst& steps,
                        double passes) {
    const Profile::Operation& profile = *operation.profile;
    const std::size_t own = system_.index_of(*operation.part);
    const auto times = [passes](const auto& piece, double steady) {
      return passes == 0 ? steady : piece.chance.is_rare ? 0 : piece.written_times / passes;
    };
    StepsDemand sum;
    for (std::size_t index = steps.works.first; index < steps.works.second; ++index) {
      const Profile::Work& work = profile.works[index];
      const double piece = work.time.mean() / 1e9;
      sum.add(own, {times(work, operation.works[index].times) * piece, piece});
    }
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = profile.calls[callee.call];
      const double calls = callee.share * times(call, callee.frequency.times);
      if (callee.call < steps.calls.first || callee.call >= steps.calls.second || calls <= 0) {
        continue;
      }
      const StepsDemand& inner = demand_of(callee.operation);
      for (const auto& [part, work] : inner.parts) {
        sum.add(part,
                {calls * work.seconds, work.piece, call.is_awaited ? work.at_once : kUnlimited});
      }
      const ScenarioPlan::Part& called = *operations_[callee.operation].part;
      sum.narrow(inner.narrowest, inner.limited);
      sum.narrow(narrowest_of(call, called.plan.profile), system_.index_of(called));
    }
    return sum;
  }

  /// That of one request. A call that closes a cycle counts as empty.
  const StepsDemand& demand_of(std::size_t index) {
    if (!demands_[index]) {
      demands_[index].emplace();
      const Traffic::Operation& operation = operations_[index];
      const Profile::Operation& profile = *operation.profile;
      StepsDemand sum = demand_of(
          operation, {.works = {0, operation.works.size()}, .calls = {0, profile.calls.size()}}, 0);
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
      demands_[index] = std::move(sum);
    }
    return *demands_[index];
  }

  /// Work that leaves enough cores to the other requests is no lump.
  void add_work(const Exposure& part, CoreDemand work, double rate, const std::string& clause) {
    const double rest = part.cores - work.at_once;
    if (part.cores == kUnlimited || part.cores * part.busy < kBusyOfRest * rest) {
      return;
    }
    const double seconds = work.seconds / std::min(work.at_once, part.cores);
    const double queue = std::max(work.at_once / part.cores, 1.0) * work.piece / (1 - part.busy);
    add(part, {stall_of(part, seconds).seconds, std::min(seconds, queue)}, rate, clause);
  }

  /// All instances may share the lock, and it may be as busy as their cores or half busy.
  void add_hold(const Exposure& part, double seconds, double rate, const std::string& clause) {
    add(part, {seconds / (1 - std::max(part.busy, 0.5)), seconds}, rate, clause);
  }

  /// So many passes through steps, of which `at_once` run at a time and each takes `seconds`.
  struct Passes {
    double count = 1;
    double at_once = 1;
    double seconds = 0;
  };

  void add_passes(const StepsDemand& each, Passes passes, double rate, const std::string& clause) {
    const double at_once = std::min(passes.at_once, passes.count);
    for (const auto& [part, work] : each.parts) {
      const double seconds = passes.count * work.seconds;
      if (seconds > 0) {
        const double most = std::min(at_once * work.at_once, std::max(seconds / work.piece, 1.0));
        add_work(system_.all()[part], {seconds, work.piece, most}, rate, clause);
      }
    }
    if (at_once > 1 && 2 * at_once > each.narrowest) {
      const double units = std::min(at_once, each.narrowest);
      add(system_.all()[each.limited],
          {passes.count * passes.seconds / units, at_once * passes.seconds / units},
          rate,
          clause);
    }
  }

  void add_pieces(const Traffic::Operation& operation) {
    const Exposure& part = part_of(operation);
    const Exposure* const holder = holders_[traffic_.index_of(operation)];
    const auto add_all = [&](const std::vector<Profile::Work>& pieces,
                             const std::vector<Frequency>& frequencies,
                             bool needs_core) {
      const std::string clause = name_of(operation) + (needs_core ? " works" : " waits") + " long";
      for (std::size_t index = 0; index < std::min(pieces.size(), frequencies.size()); ++index) {
        const auto take = [&](double time_ns, double rate) {
          const double seconds = time_ns / 1e9;
          if (holder != nullptr || pieces[index].in_order) {
            add_hold(holder != nullptr ? *holder : part, seconds, rate, clause);
          } else if (needs_core) {
            add_work(part, {seconds, seconds}, rate, clause);
          }
        };
        for_each_in_tail(pieces[index].time, operation.requests * frequencies[index].times, take);
      }
    };
    add_all(operation.profile->works, operation.works, true);
    if (holder != nullptr) {
      add_all(operation.profile->delays, operation.delays, false);
    }
  }

  /// How often a request enters the steps. It is 0 if only a run shows it.
  [[nodiscard]] static double entries_of(const Traffic::Operation& operation,
                                         const Profile::Burst& burst) {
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
    return most * burst.written_times;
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
    StepsDemand each = demand_of(operation, burst, passes);
    const double seconds = seconds_of(operation, burst) / passes;
    const Exposure* const holder = holders_[traffic_.index_of(operation)];
    const bool is_parallel = burst.repeats.is_constant() && burst.repeats.mean() == 1;
    const std::string clause = name_of(operation) + (is_parallel ? " takes many cores at once"
                                                                 : " repeats its steps often");
    // Steps behind a condition or a drawn variable are entered at most once for each pass.
    const double entries = entries_of(operation, burst);
    const double rate = operation.requests * (entries > 0 ? entries : burst.written_times);
    const bool is_known = entries > 0 || !burst.repeats.is_constant();
    for (auto& [part, work] : each.parts) {
      work.at_once *= is_parallel ? burst.at_once : 1;
    }
    for_each_in_tail(burst.repeats, rate, [&](double count, double often) {
      add_passes(each, {count, burst.at_once, seconds}, is_known ? often : 0, clause);
      if (holder != nullptr) {
        add_hold(*holder, count * seconds / burst.at_once, is_known ? often : 0, clause);
      }
    });
  }

  /// A large message blocks the network card of its sender, and has work for each kB.
  void add_message(const Law& bytes,
                   double per_second,
                   const Traffic::Operation& operation,
                   const Exposure* sender) {
    const std::string clause = "a message of " + name_of(operation) + " is very large";
    for_each_in_tail(bytes, per_second, [&](double size, double rate) {
      for (const Profile::Work& work : operation.profile->works) {
        if (const double seconds = size / 1000 * work.time.mean() / 1e9; work.is_per_kb) {
          add_work(part_of(operation), {seconds, seconds}, rate, clause);
        }
      }
      const Exposure& from = sender != nullptr ? *sender : part_of(operation);
      for (const Profile::Limit& limit : from.model->profile().limits) {
        if (limit.use == Profile::Use::kBytes) {
          add(from, stall_of(from, 2 * size * limit.each / 1e9), rate, clause);
        }
      }
    });
  }

  void add_sizes(const Traffic::Operation& operation) {
    if (const std::optional<Law>& sizes = operation.profile->reply_sizes) {
      add_message(*sizes, operation.requests, operation, nullptr);
    }
    for (const Traffic::Callee& callee : operation.callees) {
      add_message(operation.profile->calls[callee.call].bytes,
                  operation.requests * callee.calls,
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
        add(part,
            {kUnknownSeconds, kUnknownSeconds},
            0,
            "a formula of " + name_of(operation) + " may get a huge value from " + drawn->key);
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
      add_passes(demand_of(source.callee),
                 {batch, batch, seconds},
                 source.per_second / batch,
                 "the requests of " + source.part->name + " come in a batch");
    }
  }

  void add_stalls(const Exposure& part) {
    const auto add_tail = [&](const Law& time, double per_second, const std::string& clause) {
      for_each_in_tail(time, per_second, [&](double time_ns, double rate) {
        add(part, stall_of(part, time_ns / 1e9), rate, clause);
      });
    };
    for (const Fact<Law>& stall : part.model->stalls) {
      add_tail(stall.value, part.requests, stall.key + " takes long");
    }
    for (const Profile::Limit& limit : part.model->profile().limits) {
      if (limit.use == Profile::Use::kPause && limit.pauses.mean() > 0) {
        add_tail(limit.pauses,
                 part.requests * limit.each / limit.pauses.mean(),
                 part.model->key + "." + limit.name + " pauses for long");
      }
    }
  }

  /// The reads of a popular key wait while it is loaded again. Without a lease, each of them also
  /// asks the store.
  void add_expiries(const Traffic::Cache& cache) {
    const CacheProfile& profile = *cache.profile;
    const double ttl = profile.rules.ttl_seconds;
    if (ttl <= 0 || !cache.contents || cache.fill_seconds <= 0 || profile.rules.renews_on_read ||
        profile.renews_early || profile.serves_stale) {
      return;
    }
    const Exposure& part = system_.of(*cache.part);
    const std::string clause = "a hot key of " + cache.common_name(traffic_.plan()) + " expires";
    const std::size_t first = lumps_.size();
    for (const SettledCache::Band& band : cache.contents->bands) {
      const double waiting = band.uses * cache.fill_seconds;
      const double rate = band.keys * (profile.name.empty() ? 1 : part.instances) / ttl;
      if (waiting <= 1 || rate < kMonthly) {
        continue;
      }
      add(part, {waiting / cache.reads, cache.fill_seconds}, rate, clause);
      if (!profile.rules.merges_misses) {
        add_passes(demand_of(cache.store), {waiting, waiting, cache.fill_seconds}, rate, clause);
      }
    }
    for (std::size_t index = first; index < lumps_.size(); ++index) {
      lumps_[index].is_regular = true;
    }
  }

  const Exposures& system_;
  const Traffic& traffic_;
  const std::vector<Traffic::Operation>& operations_;
  std::vector<std::optional<StepsDemand>> demands_;  // by operation
  std::vector<const Exposure*> holders_;             // likewise; see note_holders
  std::optional<ResourceForecasts> loads_;
  std::vector<Lump> lumps_;
};

}  // namespace

std::vector<Lump> lumps_of_work(const Exposures& system) {
  return system.traffic().is_finite() ? WorkLumps(system).all() : std::vector<Lump>();
}

}  // namespace napkin
