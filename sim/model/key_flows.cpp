#include "sim/model/key_flows.h"

#include <algorithm>
#include <numeric>

#include "sim/base/ranges.h"

namespace napkin {
namespace {

/// Requests per second, as the weight of those whose number only a run shows.
constexpr double kUnknownRate = 1e-9;

/// Visits the calls, the calls to held structures, and the entries of blocks.
template <class Visit>
void for_each_keyed(const Profile::Operation& operation, Visit visit) {
  std::ranges::for_each(operation.calls, visit);
  std::ranges::for_each(operation.held_calls, visit);
  std::ranges::for_each(operation.blocks, visit, &Profile::Block::entry);
}

}  // namespace

KeySpace::KeySpace(const ScenarioPlan& plan) {
  std::vector<const Law*> laws;
  std::map<std::pair<std::string, double>, std::size_t> known;
  const auto add = [&](const std::optional<Law>& law) {
    if (law) {
      const auto [entry, is_new] = known.try_emplace({law->describe(), law->mean()}, laws.size());
      numbers_[&law->distribution()] = entry->second;
      if (is_new) {
        laws.push_back(&*law);
      }
    }
  };
  bool have_same_users = true;
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const Profile::Source& source : part.plan.profile.sources) {
      add(source.keys);
      if (part.plan.profile.load) {
        have_same_users =
            have_same_users && source.users && (!users_ || users_->mean() == source.users->mean());
        users_ = have_same_users ? source.users : std::nullopt;
      }
    }
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      for_each_keyed(operation, [&add](const Profile::Call& call) { add(call.keys); });
    }
  }
  add(users_);
  bands_ = key_bands(laws);
  for (const Law* const law : laws) {
    std::vector<double>& shares = shares_.emplace_back();
    for (const KeyBand& band : bands_) {
      shares.push_back(share_of_band(*law, band));
    }
    shares.push_back(std::max(1 - std::accumulate(shares.begin(), shares.end(), 0.0), 0.0));
  }
}

KeyMix KeySpace::drawn(const std::optional<Law>& law) const {
  if (law && !bands_.empty()) {
    return {shares_[numbers_.at(&law->distribution())]};
  }
  KeyMix unknown{std::vector<double>(bands_.size() + 1)};
  unknown.shares.back() = 1;
  return unknown;
}

double KeySpace::hottest_share(const KeyMix& keys, std::optional<double> below) const {
  double hottest = 0;
  for (std::size_t band = 0; band < bands_.size(); ++band) {
    if (!below || bands_[band].first < *below) {
      hottest = std::max(hottest, keys.shares[band] / bands_[band].keys);
    }
  }
  return hottest;
}

/// Callers come before their callees. The call that closes a loop does not change the keys in it.
KeyFlows::KeyFlows(const Traffic& traffic, const KeySpace& space)
    : traffic_(traffic),
      space_(space),
      arrivals_(traffic.operations().size(), {.keys = space.drawn(std::nullopt)}) {
  std::vector<std::vector<std::size_t>> callees;
  for (const Traffic::Operation& operation : traffic.operations()) {
    callees.push_back(collected(operation.callees, &Traffic::Callee::operation));
  }
  std::vector<bool> is_seen(callees.size());
  std::vector<std::size_t> order;
  for (const Traffic::Source& source : traffic.sources()) {
    add(source.callee, keys(source), source.per_second, {.may_be_more = source.per_second <= 0});
    add_depth_first(callees, source.callee, is_seen, order);
  }
  std::ranges::reverse(order);
  for (const std::size_t index : order) {
    const Traffic::Operation& operation = traffic.operations()[index];
    const double requests = std::min(arrivals_[index].per_second, Traffic::kEndless);
    for (const Traffic::Callee& callee : operation.callees) {
      const auto [frequency, mix] = flow(operation, operation.profile->calls[callee.call]);
      if (requests > 0 && (frequency.times > 0 || frequency.bound.may_be_more)) {
        add(callee.operation,
            mix,
            requests * frequency.times * callee.share,
            frequency.bound | arrivals_[index].bound);
      }
    }
  }
}

void KeyFlows::add(std::size_t operation, const KeyMix& keys, double per_second, Leeway bound) {
  Arrivals& all = arrivals_[operation];
  all.per_second += std::max(per_second, kUnknownRate);
  const double weight = std::max(per_second, kUnknownRate) / all.per_second;
  for (std::size_t band = 0; band < keys.shares.size(); ++band) {
    all.keys.shares[band] += weight * (keys.shares[band] - all.keys.shares[band]);
  }
  all.keys.default_share += weight * (keys.default_share - all.keys.default_share);
  all.keys.user_share += weight * (keys.user_share - all.keys.user_share);
  all.keys.origins.insert(keys.origins.begin(), keys.origins.end());
  for (const Traffic::Cache* const cache : keys.missed) {
    add_once(all.keys.missed, cache);
  }
  all.bound |= {bound.may_be_more, bound.may_be_less && per_second > kUnknownRate};
}

const KeyMix& KeyFlows::keys(const Traffic::Operation& operation) const {
  return arrivals_[traffic_.index_of(operation)].keys;
}

KeyMix KeyFlows::keys(const Traffic::Source& source) const {
  KeyMix mix = space_.drawn(source.profile->keys);
  mix.origins = {source.part->population ? source.part->region : 0};
  mix.user_share = mix.default_share = source.profile->has_default_keys ? 1 : 0;
  return mix;
}

Leeway KeyFlows::bound(const Traffic::Operation& operation) const {
  return arrivals_[traffic_.index_of(operation)].bound;
}

/// `key` is as in `Profile::Call`.
KeyMix KeyFlows::keys_named(const Traffic::Operation& operation, const std::string& key) const {
  if (key.empty()) {
    return keys(operation);
  }
  std::optional<Law> law;
  for_each_keyed(*operation.profile,
                 [&](const Profile::Call& call) { law = call.key == key ? call.keys : law; });
  const bool is_user = !law && key == "user";
  KeyMix mix = is_user ? space_.users() : space_.drawn(law);
  mix.user_share = is_user ? 1 : 0;
  mix.origins = keys(operation).origins;
  return mix;
}

/// Null for a held structure.
const Traffic::Operation* KeyFlows::asked(const Traffic::Operation& operation,
                                          const Profile::Lookup& lookup) const {
  for (const Traffic::Callee& callee : operation.callees) {
    const CallReference& to = operation.profile->calls[callee.call].to;
    if (to.component == lookup.call.component && to.operation == lookup.call.operation) {
      return &traffic_.operations()[callee.operation];
    }
  }
  return nullptr;
}

const Traffic::Cache* KeyFlows::cache_of(const Traffic::Operation& operation,
                                         const Profile::Lookup& lookup) const {
  const Traffic::Operation* const called = asked(operation, lookup);
  const Traffic::Cache* const cache =
      called == nullptr ? traffic_.find_cache(*operation.part, lookup.call.component)
                        : traffic_.find_cache(*called->part, "");
  // The callers of a cache that reads through do not see its misses.
  const bool is_own = lookup.call.empty() || lookup.call.operation == CacheProfile::kOwnMiss;
  return cache != nullptr &&
                 (is_own || (lookup.call.operation == "get" && !cache->profile->reads_through))
             ? cache
             : nullptr;
}

std::optional<std::vector<double>> KeyFlows::lacking(const Traffic::Operation& read) const {
  constexpr int kForwardsMax = 16;
  const Traffic::Operation* store = &read;
  for (int count = 0;
       count < kForwardsMax && store->profile->forwards_reply && !store->callees.empty();
       ++count) {
    store = &traffic_.operations()[store->callees.front().operation];
  }
  const std::optional<std::uint64_t> rows = store->profile->rows;
  if (!rows) {
    return std::nullopt;
  }
  std::vector<double> shares = collected(space_.bands(), [&rows](const KeyBand& band) {
    return std::clamp(1 + (band.first - static_cast<double>(*rows)) / band.keys, 0.0, 1.0);
  });
  shares.push_back(0);
  return shares;
}

/// Keeps the requests for which a lookup has the needed result. False if only a run shows them.
bool KeyFlows::filter(const Traffic::Operation& operation,
                      const Profile::Lookup& lookup,
                      KeyMix& keys,
                      Frequency& frequency) const {
  constexpr double kFew = 0.01;
  const Traffic::Cache* const cache = cache_of(operation, lookup);
  if (cache == nullptr) {
    // A store finds the rows that it starts with. Writes decide about the others.
    const Traffic::Operation* const read = asked(operation, lookup);
    const auto absent = read == nullptr ? std::nullopt : lacking(*read);
    const bool finds =
        absent &&
        std::inner_product(
            absent->begin(), absent->end(), keys.shares.begin(), keys.shares.back()) < kFew;
    frequency.times *= finds && lookup.misses ? 0 : 1;
    return finds;
  }
  if (!cache->is_known()) {
    return false;
  }
  std::vector<double> left = keys.shares;
  for (std::size_t band = 0; band < left.size(); ++band) {
    left[band] *= lookup.misses ? cache->fetches[band] : 1 - cache->fetches[band];
  }
  const double share = std::accumulate(left.begin(), left.end(), 0.0);
  if (share > 0) {
    std::ranges::transform(left, keys.shares.begin(), [share](double one) { return one / share; });
  }
  if (lookup.misses) {
    add_once(keys.missed, cache);
  }
  frequency.times *= share;
  frequency.bound |= lookup.misses ? cache->bound : cache->bound.opposite();
  return true;
}

/// Of the puts of a key, each write takes the first one, and those of the following `seconds`.
KeyFlow KeyFlows::written_back(const Traffic::Operation& put, double seconds) const {
  constexpr double kFew = 0.01;
  KeyMix mix = keys(put);
  const double rate = arrivals_[traffic_.index_of(put)].per_second;
  Frequency writes{0, {.may_be_more = mix.shares.back() > kFew}};
  std::vector<double> left(mix.shares.size());
  for (std::size_t band = 0; band < space_.bands().size(); ++band) {
    left[band] =
        mix.shares[band] / (1 + seconds * rate * mix.shares[band] / space_.bands()[band].keys);
    writes.times += left[band];
  }
  if (writes.times > 0) {
    mix.shares = collected(left, [&writes](double one) { return one / writes.times; });
  }
  return {writes, std::move(mix)};
}

KeyFlow KeyFlows::flow(const Traffic::Operation& operation,
                       const Profile::Call& call,
                       const Traffic::Cache* empty) const {
  if (!call.is_awaited && operation.profile->name == "put") {
    if (const Traffic::Cache* const own = traffic_.find_cache(*operation.part, "")) {
      return written_back(operation, own->profile->write_back_seconds);
    }
  }
  const Profile::Chance& chance = call.chance;
  Frequency frequency{.times = chance.times};
  std::map<std::string, KeyMix> keys{{call.key, keys_named(operation, call.key)}};
  bool has_result = chance.after.empty();
  bool lacks_miss = false;
  for (const Profile::Lookup& lookup : chance.after) {
    KeyMix& own = keys.try_emplace(lookup.key, keys_named(operation, lookup.key)).first->second;
    if ((empty != nullptr && cache_of(operation, lookup) == empty) ||
        filter(operation, lookup, own, frequency)) {
      has_result = true;
    } else {
      lacks_miss = lacks_miss || lookup.misses;
      frequency.bound.may_be_less = true;
    }
  }
  if (chance.times == 0 || !has_result || lacks_miss) {
    frequency = {call.times, {call.times == 0 && !chance.is_rare, !chance.after.empty()}};
  }
  // A read of a store asks fewer copies only if some of them are in other regions.
  const bool is_whole = operation.profile->rows && operation.part->spread.empty();
  frequency.bound |= {operation.profile->may_do_more && !chance.is_rare,
                      operation.profile->may_do_less && !is_whole};
  frequency.bound.may_be_less = frequency.bound.may_be_less && frequency.times > 0;
  return {frequency, std::move(keys.at(call.key))};
}

}  // namespace napkin
