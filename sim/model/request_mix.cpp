#include "sim/model/request_mix.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/ranges.h"

namespace napkin {

namespace {

/// A longer chain of components that pass a field on counts as unknown.
constexpr int kPassedOnMax = 32;

/// The weight of calls whose number only a run shows.
constexpr double kRareCalls = 1e-9;

void add_drawn(DrawnShares& all, const Law* law, double share) {
  if (DrawnShare* const same = find_in(all, law, &DrawnShare::law)) {
    same->share += share;
  } else {
    all.push_back({law, share});
  }
}

/// The sum of the probabilities that a further block is needed.
double started_blocks(const Law& bytes, double block) {
  constexpr int kCountedMax = 200;  // beyond it, the last block hardly matters
  double blocks = 1;
  for (int full = 1; full <= kCountedMax; ++full) {
    blocks += 1 - bytes.cdf(full * block);
  }
  return std::max(blocks, bytes.mean() / block);
}

}  // namespace

RequestMix::RequestMix(const Traffic& traffic)
    : traffic_(traffic), arrivals_(traffic.operations().size()) {
  for (const Traffic::Source& source : traffic.sources()) {
    arrivals_[source.callee].push_back({std::max(source.per_second, kRareCalls), source.profile});
  }
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      arrivals_[callee.operation].push_back({std::max(caller.requests * callee.calls, kRareCalls),
                                             nullptr,
                                             &caller.profile->calls[callee.call],
                                             traffic_.index_of(caller)});
    }
  }
}

/// In a loop of calls, the operation that closes it adds nothing.
const DrawnShares& RequestMix::drawn(std::size_t operation, int depth) {
  const auto [known, is_new] = sizes_.try_emplace(operation);
  if (!is_new || depth == kPassedOnMax) {
    return known->second;
  }
  double all = 0;
  for (const Arrival& arrival : arrivals_[operation]) {
    all += arrival.per_second;
  }
  DrawnShares found;
  for (const auto& [per_second, source, call, caller] : arrivals_[operation]) {
    if (call != nullptr && call->passes_bytes) {
      for (const DrawnShare& passed : drawn(caller, depth + 1)) {
        add_drawn(found, passed.law, passed.share * per_second / all);
      }
    } else {
      add_drawn(found, call != nullptr ? &call->bytes : &source->bytes, per_second / all);
    }
  }
  return known->second = std::move(found);
}

double RequestMix::request_bytes(const Traffic::Operation& operation) {
  double bytes = 0;
  for (const auto& [law, share] : drawn(traffic_.index_of(operation))) {
    bytes += share * law->mean();
  }
  return bytes;
}

double RequestMix::request_bytes(const Traffic::Operation& caller, const Traffic::Callee& callee) {
  const Profile::Call& call = caller.profile->calls[callee.call];
  return call.passes_bytes ? request_bytes(caller) : call.bytes.mean();
}

double RequestMix::request_blocks(const Traffic::Operation& operation, double block_bytes) {
  double further = 0;
  for (const auto& [law, share] : drawn(traffic_.index_of(operation))) {
    further += share * (started_blocks(*law, block_bytes) - 1);
  }
  return 1 + further;
}

double RequestMix::reply_bytes(const Traffic::Operation& operation) {
  return reply_bytes(traffic_.index_of(operation), 0);
}

Law RequestMix::reply_sizes(const Traffic::Operation& operation) {
  constexpr double kRounding = 1e-6;
  const double mean = reply_bytes(operation);
  const Traffic::Operation* origin = &operation;
  for (int depth = 0; origin != nullptr && depth < kPassedOnMax; ++depth) {
    const Profile::Operation& own = *origin->profile;
    if (own.reply_sizes && std::abs(own.reply_sizes->mean() - mean) <= kRounding * mean) {
      return *own.reply_sizes;
    }
    const Traffic::Callee* const passed =
        find_in(origin->callees, true, [&own](const Traffic::Callee& one) {
          return own.forwards_reply || own.calls[one.call].reply_passed > 0;
        });
    origin = passed == nullptr ? nullptr : &traffic_.operations()[passed->operation];
  }
  return Law::constant(mean);
}

double RequestMix::reply_bytes(std::size_t operation, int depth) {
  const auto [known, is_new] = replies_.try_emplace(operation);
  if (!is_new || depth == kPassedOnMax) {
    return known->second;
  }
  const Traffic::Operation& own = traffic_.operations()[operation];
  if (const Traffic::Cache* const cache = traffic_.find_cache(*own.part, "");
      cache != nullptr && cache->contents && own.profile->name == "get" && own.callees.empty()) {
    return known->second = (1 - cache->fetch_share) * cache->object_bytes;
  }
  double passed = 0;
  for (const Traffic::Callee& callee : own.callees) {
    const double share = own.profile->forwards_reply
                             ? 1 / static_cast<double>(own.callees.size())
                             : own.profile->calls[callee.call].reply_passed * callee.share;
    passed += share > 0 ? share * reply_bytes(callee.operation, depth + 1) : 0;
  }
  return known->second = own.profile->forwards_reply ? std::max(own.profile->reply_bytes, passed)
                                                     : own.profile->reply_bytes + passed;
}

}  // namespace napkin
