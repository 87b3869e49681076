#include "sim/model/cache_use.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/model/durations.h"
#include "sim/model/request_mix.h"

namespace napkin {
namespace {

/// By band, how often these requests store an object. After a miss in `filled`, the other reads do
/// not.
std::vector<double> stores_of(const KeyMix& keys, double per_second, const Traffic::Cache* filled) {
  constexpr double kMissesLeast = 1e-12;  // the first read always misses
  std::vector<double> stores = keys.shares;
  for (std::size_t band = 0; band < stores.size(); ++band) {
    const bool is_after_miss = filled != nullptr && filled->is_known();
    stores[band] *=
        per_second * (is_after_miss ? std::max(filled->fetches[band], kMissesLeast) : 1);
  }
  return stores;
}

/// True if a condition or a loop may depend on the reply with this name.
bool steers(const Profile::Operation& operation, const std::string& reply) {
  const auto is_open = [](const auto& one) {
    return one.times == 0 && one.chance.times == 0 && !one.chance.is_rare;
  };
  return operation.may_do_more || operation.may_do_less ||
         std::ranges::any_of(operation.works, is_open) ||
         std::ranges::any_of(operation.delays, is_open) ||
         std::ranges::any_of(operation.calls, [&](const Profile::Call& other) {
           return is_open(other) || other.key.contains(reply);
         });
}

/// True if the steps of `caller` may depend on the value in the reply to this call, or those of an
/// operation to which it passes the value on.
bool has_telling_reply(const Traffic& traffic,
                       const Traffic::Operation& caller,
                       const Profile::Call& call,
                       int depth = 0) {
  constexpr int kCallersMax = 4;
  const std::string& reply = call.reply_name;
  if (!reply.empty() && steers(*caller.profile, reply)) {
    return true;
  }
  if (depth == kCallersMax || (reply.empty() && !caller.profile->forwards_reply)) {
    return false;
  }
  return std::ranges::any_of(traffic.operations(), [&](const Traffic::Operation& above) {
    return std::ranges::any_of(above.callees, [&](const Traffic::Callee& callee) {
      return callee.operation == traffic.index_of(caller) &&
             has_telling_reply(traffic, above, above.profile->calls[callee.call], depth + 1);
    });
  });
}

/// By operation: true if it is on the way of a reply that a checker compares with the writes.
std::vector<bool> checked_operations(const Traffic& traffic) {
  const ScenarioPlan& plan = traffic.plan();
  std::vector<std::size_t> firsts;
  for (const ScenarioPlan::Part& checker : plan.parts) {
    for (const CallReference& read : checker.plan.profile.checked_reads) {
      for (const Traffic::Source& source : traffic.sources()) {
        const Profile& users = source.part->plan.profile;
        const auto number = static_cast<std::size_t>(source.profile - users.sources.data());
        if (number < users.measured.size() && users.measured[number] == read.operation) {
          firsts.push_back(source.callee);
        }
      }
    }
  }
  return firsts.empty() ? std::vector<bool>(traffic.operations().size())
                        : traffic.reached_from(firsts);
}

/// The read of a store that nothing writes, if `operation` succeeds only for the keys that this
/// read finds; else null.
const Traffic::Operation* needed_read(const Traffic& traffic,
                                      const Traffic::Operation& operation,
                                      int depth = 0) {
  constexpr int kCalleesMax = 4;
  if (operation.profile->rows) {
    const auto writes = [](const Traffic::Operation& one) {
      return !one.profile->rows && (one.requests > 0 || one.bound.may_be_more);
    };
    return std::ranges::any_of(traffic.operations_of(*operation.part), writes) ? nullptr
                                                                               : &operation;
  }
  for (const Traffic::Callee& callee : operation.callees) {
    const Profile::Call& call = operation.profile->calls[callee.call];
    const bool is_needed = operation.profile->forwards_reply ||
                           (call.needs_row && call.passes_key && call.chance.times >= 1);
    if (const Traffic::Operation* const read =
            is_needed && depth < kCalleesMax
                ? needed_read(traffic, traffic.operations()[callee.operation], depth + 1)
                : nullptr) {
      return read;
    }
  }
  return nullptr;
}

/// True if `operation` may never succeed for some keys, and the arithmetic does not know which.
bool lacks_unknown_keys(const Traffic& traffic,
                        const Traffic::Operation& operation,
                        int depth = 0) {
  constexpr int kCalleesMax = 4;
  constexpr double kFailuresMax = 0.25;
  const Profile::Operation& own = *operation.profile;
  if (own.may_find_nothing || own.fail_share + own.missing_share > kFailuresMax ||
      std::ranges::any_of(own.held_calls, &Profile::Call::needs_row)) {
    return true;
  }
  if (const Traffic::Cache* const cache = traffic.find_cache(*operation.part, "");
      cache != nullptr && own.name == "get" && !cache->profile->reads_through) {
    return true;
  }
  return depth < kCalleesMax &&
         std::ranges::any_of(
             operation.callees,
             [&](const Traffic::Callee& callee) {
               return (own.forwards_reply || own.calls[callee.call].needs_row) &&
                      lacks_unknown_keys(
                          traffic, traffic.operations()[callee.operation], depth + 1);
             });
}

class CacheUseCollector {
 public:
  CacheUseCollector(const Traffic& traffic, const KeyFlows& flows)
      : traffic_(traffic),
        flows_(flows),
        durations_(traffic, Durations::Unknown::kNever),
        mix_(traffic),
        checked_(checked_operations(traffic)),
        uses_(traffic.caches().size(),
              {std::vector<BandDemand>(traffic.key_space().bands().size() + 1)}) {
    for (const Traffic::Source& source : traffic.sources()) {
      const Traffic::Operation& called = traffic.operations()[source.callee];
      if (const Traffic::Cache* const cache = traffic.find_cache(*called.part, "")) {
        const std::string& name = called.profile->name;
        use_of(*cache).add_requests(
            name, flows.keys(source), source.per_second, {.may_be_more = source.per_second <= 0});
        use_of(*cache).is_checked = use_of(*cache).is_checked || checked_[source.callee];
        if (name == "put") {
          use_of(*cache).stored.add(source.profile->bytes,
                                    stores_of(flows.keys(source), source.per_second, nullptr));
        }
      }
    }
    for (const Traffic::Operation& operation : traffic.operations()) {
      if (operation.requests > 0 || operation.bound.may_be_more) {
        add_calls(operation);
      }
    }
    for (const Traffic::Source& source : traffic.sources()) {
      add_paired_stores(source);
    }
  }

  [[nodiscard]] std::vector<CacheUse> uses() && { return std::move(uses_); }

 private:
  [[nodiscard]] CacheUse& use_of(const Traffic::Cache& cache) {
    return uses_[static_cast<std::size_t>(&cache - traffic_.caches().data())];
  }

  /// Follows the calls that most requests of the source make, if their lookups lead there.
  void add_paired_stores(const Traffic::Source& source) {
    constexpr double kMost = 0.5;
    std::vector<const Traffic::Cache*> storing;
    std::vector<const Traffic::Cache*> deleting;
    const auto add = [&](const Traffic::Cache* cache, const std::string& name) {
      if (cache != nullptr && (name != "get" || cache->profile->reads_through)) {
        add_once(name == "delete" ? deleting : storing, cache);
      }
    };
    const auto is_usual = [](const Profile::Call& call) {
      return std::max(call.times, call.chance.times) > kMost;
    };
    std::vector<std::size_t> way{source.callee};
    for (std::size_t next = 0; next < way.size(); ++next) {
      const Traffic::Operation& operation = traffic_.operations()[way[next]];
      add(traffic_.find_cache(*operation.part, ""), operation.profile->name);
      for (const Profile::Call& call : operation.profile->held_calls) {
        if (is_usual(call)) {
          add(traffic_.find_cache(*operation.part, call.to.component), call.to.operation);
        }
      }
      for (const Traffic::Callee& callee : operation.callees) {
        if (is_usual(operation.profile->calls[callee.call])) {
          add_once(way, callee.operation);
        }
      }
    }
    for (const Traffic::Cache* const cache : deleting) {
      use_of(*cache).paired_stores += find_in(storing, cache) == nullptr ? 0 : source.per_second;
    }
  }

  void add_calls(const Traffic::Operation& operation) {
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = operation.profile->calls[callee.call];
      const Traffic::Cache* const called =
          traffic_.find_cache(*traffic_.operations()[callee.operation].part, "");
      if (called != nullptr) {
        add_call(operation, call, callee.share, *called);
      }
      for (const Profile::Lookup& lookup : call.chance.after) {
        if (const Traffic::Cache* const missed = flows_.cache_of(operation, lookup);
            missed != nullptr && lookup.misses) {
          add_fetch(operation, callee, *missed);
        }
      }
    }
    for (const Profile::Call& call : operation.profile->held_calls) {
      if (const Traffic::Cache* const held =
              traffic_.find_cache(*operation.part, call.to.component)) {
        add_call(operation, call, 1, *held);
      }
    }
  }

  void add_call(const Traffic::Operation& caller,
                const Profile::Call& call,
                double share,
                const Traffic::Cache& cache) {
    CacheUse& use = use_of(cache);
    const std::string& name = call.to.operation;
    const bool is_fill =
        name == "put" && std::ranges::any_of(call.chance.after, [&](const Profile::Lookup& one) {
          return one.misses && one.key == call.key && flows_.cache_of(caller, one) == &cache;
        });
    const auto [frequency, keys] = flows_.flow(caller, call, is_fill ? &cache : nullptr);
    const double per_second = caller.requests * share * frequency.times;
    if (is_fill && per_second > 0) {
      use.add(&BandDemand::fills, keys, per_second);
    } else if (!call.chance.is_rare) {
      use.add_requests(name, keys, per_second, frequency.bound | caller.bound);
    }
    if (name == "put") {
      const DrawnShares laws =
          call.passes_bytes ? mix_.request_sizes(caller) : DrawnShares{{&call.bytes, 1}};
      for (const DrawnShare& one : laws) {
        use.stored.add(*one.law,
                       stores_of(keys, one.share * per_second, is_fill ? &cache : nullptr));
      }
      use.has_unknown_sizes = use.has_unknown_sizes || (call.has_unknown_bytes && per_second > 0);
    }
    if (name == "get") {
      use.has_telling_values = use.has_telling_values || has_telling_reply(traffic_, caller, call);
      use.is_checked = use.is_checked || checked_[traffic_.index_of(caller)];
    }
  }

  /// A call after a miss.
  void add_fetch(const Traffic::Operation& caller,
                 const Traffic::Callee& callee,
                 const Traffic::Cache& cache) {
    CacheUse& use = use_of(cache);
    const Profile::Call& call = caller.profile->calls[callee.call];
    const Traffic::Operation& called = traffic_.operations()[callee.operation];
    auto [frequency, keys] = flows_.flow(caller, call, &cache);
    const double per_second = caller.requests * std::min(callee.share, 1.0) * frequency.times;
    if (call.is_awaited) {
      use.fill_seconds += per_second * durations_.round_trip(callee.region, callee.operation) / 1e9;
      use.store = callee.operation;
      (cache.profile->reads_through ? use.stored : use.fetched)
          .add(mix_.reply_sizes(called), stores_of(keys, per_second, &cache));
      use.has_unknown_sizes = use.has_unknown_sizes ||
                              (cache.profile->reads_through && called.profile->has_unknown_sizes &&
                               mix_.reply_bytes(called) == 0);
      use.has_telling_values = use.has_telling_values || called.profile->returns_list;
    }
    if (cache.profile->reads_through) {
      use.add(&BandDemand::fills, keys, per_second);
      (cache.profile->missing_seconds > 0 ? use.kept_missing : use.lacking) =
          flows_.lacking(called);
      use.may_gain_rows = use.lacking.has_value();
    }
    if (cache.profile->reads_through ||
        (call.needs_row && call.key == call.chance.after.back().key)) {
      add_absent_keys(called, keys, cache);
    }
  }

  /// The cache gets an object only if this operation finds its key.
  void add_absent_keys(const Traffic::Operation& called,
                       const KeyMix& keys,
                       const Traffic::Cache& cache) {
    constexpr double kFew = 0.01;
    CacheUse& use = use_of(cache);
    use.lacks_unknown_keys = use.lacks_unknown_keys || lacks_unknown_keys(traffic_, called);
    auto& known = cache.profile->missing_seconds > 0 ? use.kept_missing : use.lacking;
    if (const Traffic::Operation* const read = known ? nullptr : needed_read(traffic_, called)) {
      const std::vector<double> absent = flows_.lacking(*read).value();
      if (std::inner_product(absent.begin(), absent.end(), keys.shares.begin(), 0.0) > kFew) {
        known = absent;
      }
    }
  }

  const Traffic& traffic_;
  const KeyFlows& flows_;
  Durations durations_;
  RequestMix mix_;
  std::vector<bool> checked_;   // by operation
  std::vector<CacheUse> uses_;  // by cache
};

}  // namespace

void CacheUse::add(double BandDemand::* kind, const KeyMix& keys, double per_second) {
  all.*kind += per_second;
  for (std::size_t band = 0; band < bands.size(); ++band) {
    bands[band].*kind += per_second * keys.shares[band];
  }
}

void CacheUse::add_requests(const std::string& operation,
                            const KeyMix& keys,
                            double per_second,
                            Leeway bound) {
  origins.insert(keys.origins.begin(), keys.origins.end());
  if (operation == "get") {
    user_reads += per_second * keys.user_share;
    add(&BandDemand::reads, keys, per_second);
    reads_bound |= bound;
    default_reads += per_second * keys.default_share;
    for (const Traffic::Cache* const cache : keys.missed) {
      add_once(in_front, cache);
    }
    return;
  }
  add(operation == "put" ? &BandDemand::writes : &BandDemand::deletes, keys, per_second);
  if (bound.may_be_more && per_second == 0) {
    (operation == "put" ? has_uncounted_puts : has_uncounted_deletes) = true;
  }
}

ObjectSizes CacheUse::sizes() const {
  ObjectSizes all_sizes = stored;
  all_sizes.fall_back_on(fetched);
  return all_sizes;
}

CacheUse::Obstacle CacheUse::obstacle() const {
  constexpr double kFew = 0.01;
  constexpr double kPairedMax = 0.25;
  const BandDemand& unknown = bands.back();
  // The arithmetic takes stores and deletes as independent, which those of a lock are not.
  if (paired_stores > kPairedMax * (all.fills + all.writes)) {
    return Obstacle::kRequests;
  }
  if (all.reads <= 0 || all.reads >= Traffic::kEndless || has_uncounted_deletes ||
      (has_uncounted_puts && all.fills == 0)) {
    return Obstacle::kRequests;
  }
  return unknown.reads + unknown.deletes > kFew * all.reads ||
                 (all.fills == 0 && unknown.writes > kFew * all.writes)
             ? Obstacle::kKeys
             : Obstacle::kNone;
}

CacheUse::Obstacle CacheUse::obstacle_of_contents(const ScenarioPlan::Part& part,
                                                  bool has_unknown_policy) const {
  return has_telling_values                   ? Obstacle::kValues
         : is_checked                         ? Obstacle::kChecked
         : has_unknown_sizes                  ? Obstacle::kSizes
         : has_unknown_policy                 ? Obstacle::kPolicy
         : lacks_unknown_keys                 ? Obstacle::kAbsent
         : part.plan.profile.starts_on_demand ? Obstacle::kStarts
                                              : Obstacle::kNone;
}

std::vector<CacheUse> uses_of_caches(const Traffic& traffic, const KeyFlows& flows) {
  return CacheUseCollector(traffic, flows).uses();
}

}  // namespace napkin
