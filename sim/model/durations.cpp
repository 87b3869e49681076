#include "sim/model/durations.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "sim/spec/lines.h"

namespace napkin {

namespace {

/// Nested loops multiply times without a limit. This is about 30 years.
constexpr double kLongestNs = 1e18;

/// For each lane, the share of its time that the request waits for. `times` has the time of each
/// lane without the lanes inside it, and gets these added.
std::vector<double> waited_shares(const std::vector<Profile::Lane>& lanes,
                                  std::vector<double>& times) {
  std::vector<std::size_t> longest(lanes.size());  // by fork
  const auto waited = [&](std::size_t lane) { return lanes[lane].share * times[lane]; };
  for (std::size_t lane = lanes.size(); lane-- > 1;) {  // a lane comes after its parent
    std::size_t& best = longest[lanes[lane].fork];
    best = best == 0 || waited(lane) >= waited(best) ? lane : best;
    times[lanes[lane].parent] += lanes[lane].fork == lane ? waited(best) : 0;
  }
  std::vector<double> shares(lanes.size(), 1);
  for (std::size_t lane = 1; lane < lanes.size(); ++lane) {
    shares[lane] =
        longest[lanes[lane].fork] == lane ? shares[lanes[lane].parent] * lanes[lane].share : 0;
  }
  return shares;
}

}  // namespace

Durations::Durations(const Traffic& traffic, Unknown unknown, Wait wait)
    : traffic_(traffic),
      unknown_(unknown),
      wait_(std::move(wait)),
      times_(traffic.operations().size()) {
  std::vector<std::vector<std::size_t>> awaited(times_.size());
  for (std::size_t index = 0; index < times_.size(); ++index) {
    const Traffic::Operation& operation = traffic.operations()[index];
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = operation.profile->calls[callee.call];
      if (call.is_awaited && times_of(call.times, callee.frequency) > 0) {
        awaited[index].push_back(callee.operation);
      }
    }
  }
  std::vector<bool> is_seen(times_.size());
  for (const Traffic::Source& source : traffic.sources()) {  // a cycle ends where users enter it
    add_depth_first(awaited, source.callee, is_seen, order_);
  }
  for (std::size_t index = 0; index < times_.size(); ++index) {
    add_depth_first(awaited, index, is_seen, order_);
  }
  for (const std::size_t index : order_) {
    calculate(index);
  }
}

double Durations::times_of(double written, const Frequency& steady) const {
  return unknown_ == Unknown::kNever ? steady.times : written == 0 ? 1 : written;
}

double Durations::network_ns(std::size_t region, std::size_t operation) const {
  const ScenarioPlan::Part& part = *traffic_.operations()[operation].part;
  const bool is_local = std::ranges::count(part.spread, region) > 0;
  return 2 * line_between(traffic_.plan(), region, is_local ? region : part.region).latency.mean();
}

double Durations::round_trip(std::size_t region, std::size_t operation) const {
  return mean_duration(operation) + network_ns(region, operation);
}

void Durations::calculate(std::size_t index) {
  const Traffic::Operation& operation = traffic_.operations()[index];
  const Profile::Operation& profile = *operation.profile;
  Times& result = times_[index];
  std::vector<double> own(profile.lanes.size());
  const auto add = [&](const Profile::Work& piece, const Frequency& steady, double wait) {
    // The copies of a key work at the same time.
    const bool has_copies = profile.shard_key != Profile::ShardKey::kNone;
    const double times = has_copies ? std::min(piece.times, 1.0) : times_of(piece.times, steady);
    own[piece.lane] += piece.in_order ? 0 : times * (piece.time.mean() + wait);
    result.bound |= steady.bound;
  };
  for (std::size_t number = 0; number < profile.delays.size(); ++number) {
    add(profile.delays[number], operation.delays[number], 0);
  }
  for (std::size_t number = 0; number < profile.works.size(); ++number) {
    const Profile::Work& piece = profile.works[number];
    add(piece, operation.works[number], wait_ ? wait_(*operation.part, piece) : 0);
  }
  // A request may also wait for copies, a disk or another limit that only a run shows.
  result.bound |= {.may_be_more = profile.may_do_more || profile.copies_sent > 0 ||
                                  find_in(operation.part->plan.profile.limits,
                                          Profile::Use::kUnknown,
                                          &Profile::Limit::use) != nullptr};
  std::vector<double> all = own;
  result.is_exact = !profile.overlaps;
  for (const Traffic::Callee& callee : operation.callees) {
    const Profile::Call& call = profile.calls[callee.call];
    const Times& called = times_[callee.operation];
    // The calls to all shards of a store run at the same time.
    const double times =
        call.is_awaited ? std::min(callee.share, 1.0) * times_of(call.times, callee.frequency) : 0;
    result.is_exact = result.is_exact && (times == 0 || (called.is_done && called.is_exact));
    result.bound |= (call.is_awaited ? callee.frequency.bound : Leeway{}) |
                    (times > 0 ? called.bound : Leeway{});
    result.waits.push_back(called.is_done ? times : 0);
    all[call.lane] += result.waits.back() * round_trip(callee.region, callee.operation);
  }
  // The frequencies of the steady state already have the loops and the choice of a way.
  std::vector<Profile::Lane> lanes = profile.lanes;
  for (std::size_t lane = 1;
       unknown_ == Unknown::kNever && !profile.overlaps && lane < lanes.size();
       ++lane) {
    lanes[lane] = {lanes[lane].parent, lane, lanes[lane].share > 0 ? 1.0 : 0.0};
  }
  result.lanes = all;
  const std::vector<double> shares = waited_shares(lanes, result.lanes);
  for (std::size_t lane = 0; lane < shares.size(); ++lane) {
    result.own_ns += shares[lane] * own[lane];
    result.total_ns = std::min(result.total_ns + shares[lane] * all[lane], kLongestNs);
  }
  for (std::size_t callee = 0; callee < result.waits.size(); ++callee) {
    result.waits[callee] *= shares[profile.calls[operation.callees[callee].call].lane];
  }
  result.is_done = true;
}

std::vector<Durations::Visit> Durations::visits(std::size_t region, std::size_t operation) const {
  std::vector<Visit> all(times_.size());
  std::vector<double> counts(times_.size());
  counts[operation] = 1;
  all[operation].network_ns = network_ns(region, operation);
  for (auto index = order_.rbegin(); index != order_.rend(); ++index) {
    const Times& times = times_[*index];
    const double count = std::min(counts[*index], kLongestNs);
    all[*index].operation = *index;
    all[*index].own_ns = std::min(count * times.own_ns, kLongestNs);
    for (std::size_t number = 0; count > 0 && number < times.waits.size(); ++number) {
      const Traffic::Callee& callee = traffic_.operations()[*index].callees[number];
      if (const double calls = count * times.waits[number]; calls > 0) {
        Visit& called = all[callee.operation];
        counts[callee.operation] += calls;
        called.network_ns = std::min(
            called.network_ns + calls * network_ns(callee.region, callee.operation), kLongestNs);
        add_once(called.callers, *index);
      }
    }
  }
  std::vector<Visit> reached;
  std::vector<bool> is_listed(times_.size());
  for (std::vector<std::size_t> open{operation}; !open.empty();) {
    const std::size_t index = open.back();
    open.pop_back();
    if (is_listed[index]) {
      continue;
    }
    is_listed[index] = true;
    reached.push_back(all[index]);
    for (std::size_t number = times_[index].waits.size(); number-- > 0;) {
      if (times_[index].waits[number] > 0) {
        open.push_back(traffic_.operations()[index].callees[number].operation);
      }
    }
  }
  return reached;
}

}  // namespace napkin
