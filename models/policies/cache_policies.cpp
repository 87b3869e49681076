#include "models/policies/cache_policies.h"

#include <algorithm>
#include <bit>
#include <string_view>

#include "sim/script/script.h"
#include "sim/script/script_keys.h"

namespace napkin::policies {

namespace {

using EvictionOrder = algorithms::CachePolicyTraits::Order;

constexpr std::string_view kFunctionsOfCache[] = {"victim()", "insert(key, size)", "remove(key)"};
constexpr std::string_view kOptionsOfCache[] = {"hit", "resized"};
constexpr ScriptInterface kCacheInterface{kFunctionsOfCache, true, kOptionsOfCache};

/// The script keeps only the order. It learns of each object that leaves through `remove`, also of
/// its own victims.
class ScriptedCachePolicy final : public algorithms::CachePolicy {
 public:
  ScriptedCachePolicy(const PolicyChoice& choice, std::uint64_t capacity, std::uint64_t seed)
      : CachePolicy(capacity),
        script_(choice.script, seed),
        counts_hits_(script_.defines("hit")),
        follows_sizes_(script_.offers("resized")) {}

 private:
  [[nodiscard]] std::int64_t key_at(algorithms::CacheSlot slot) const {
    return std::bit_cast<std::int64_t>(entry(slot).key);
  }

  void on_hit(algorithms::CacheSlot slot) override {
    if (counts_hits_) {
      script_.call("hit", {key_at(slot)});
    }
  }

  algorithms::CacheSlot on_admit(algorithms::CacheKey key, std::uint64_t object_size) override {
    constexpr std::size_t kBytesOfObject = 512;
    const auto number = std::bit_cast<std::int64_t>(key);
    while (!fits(object_size)) {
      if (!evict_for(number, static_cast<std::int64_t>(object_size))) {
        return algorithms::kNoSlot;
      }
    }
    const algorithms::CacheSlot slot = make_resident(key, object_size);
    script_.sandbox().allow_further_bytes(kBytesOfObject * slots());
    script_.call("insert", {number, static_cast<std::int64_t>(object_size), room()});
    return slot;
  }

  void on_erase(algorithms::CacheSlot slot) override { script_.call("remove", {key_at(slot)}); }

  /// The script keeps the order, so this queue stays empty.
  Queue& queue_of(algorithms::CacheSlot /*slot*/) override { return unused_; }

  void on_resize(algorithms::CacheSlot slot, std::uint64_t object_size) override {
    if (follows_sizes_ && object_size != entry(slot).size) {
      script_.call("resized", {key_at(slot), static_cast<std::int64_t>(object_size)});
    }
  }

  void evict_one() override { evict_for(Script::Nil{}, Script::Nil{}); }

  /// False if the script turns the new object away instead.
  bool evict_for(Script::Argument new_key, Script::Argument new_size) {
    const std::optional<ScriptValue> result = script_.call("victim", {new_key, new_size, room()});
    const bool is_key = result && result->type == ScriptValue::Type::kInteger;
    if (is_key && Script::Argument(result->integer) == new_key) {
      return false;
    }
    algorithms::CacheSlot slot =
        is_key ? peek(std::bit_cast<std::uint64_t>(result->integer)) : algorithms::kNoSlot;
    if (slot == algorithms::kNoSlot) {
      if (result) {
        script_.reject("victim", *result, "the key of an object in the cache");
      }
      slot = first_resident();  // the script has failed, but the caller still needs room
    }
    on_erase(slot);
    evict(slot);
    return true;
  }

  /// Requires: size() > 0.
  [[nodiscard]] algorithms::CacheSlot first_resident() const {
    algorithms::CacheSlot slot = 0;
    while (!entry(slot).resident) {
      ++slot;
    }
    return slot;
  }

  [[nodiscard]] std::int64_t room() const {
    return static_cast<std::int64_t>(std::min<std::uint64_t>(capacity(), INT64_MAX));
  }

  Script script_;
  bool counts_hits_;
  bool follows_sizes_;
  Queue unused_{table_};
};

}  // namespace

Value<PolicyChoice> cache_policy_value() {
  const auto is_known = [](std::string_view name) {
    return algorithms::cache_policy_traits(name).order != EvictionOrder::kUnknown;
  };
  return policy_value({algorithms::cache_policy_names(), is_known}, &kCacheInterface);
}

CacheRules::Eviction eviction_of(const PolicyChoice& choice) {
  switch (choice.script || choice.name.empty()
              ? EvictionOrder::kUnknown
              : algorithms::cache_policy_traits(choice.name).order) {
    case EvictionOrder::kLeastRecent:
      return CacheRules::Eviction::kLeastRecent;
    case EvictionOrder::kOldest:
      return CacheRules::Eviction::kOldest;
    case EvictionOrder::kByUses:
      return CacheRules::Eviction::kOther;
    case EvictionOrder::kUnknown:
      break;
  }
  return CacheRules::Eviction::kUnknown;
}

std::unique_ptr<algorithms::CachePolicy> make_cache_policy(const PolicyChoice& choice,
                                                           std::uint64_t capacity,
                                                           std::uint64_t seed) {
  return choice.script ? std::make_unique<ScriptedCachePolicy>(choice, capacity, seed)
                       : algorithms::make_cache_policy(choice.name, capacity);
}

}  // namespace napkin::policies
