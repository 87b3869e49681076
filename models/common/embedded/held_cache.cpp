#include "models/common/embedded/held_cache.h"

#include <memory>  // make_shared, make_unique, shared_ptr

#include "models/algorithms/hash/mix.h"
#include "models/common/caching/first_objects.h"

namespace napkin::components {

namespace {

using structures::Command;
using structures::Structure;

class HeldCache final : public Structure {
 public:
  HeldCache(std::shared_ptr<const CacheMemoryKeys> keys, std::uint64_t seed)
      : keys_(std::move(keys)), memory_(*keys_, seed) {}

  Reply apply(const Command& command) override {
    using Operation = HeldCacheOperation;
    const auto operation = static_cast<Operation>(command.operation);
    if (operation == Operation::kGet) {
      return get(command);
    }
    digest_ = algorithms::mix64(digest_, algorithms::mix64(command.key, command.value));
    if (operation == Operation::kDelete) {
      memory_.erase(command.key);
    } else if (operation == Operation::kPut) {
      keep(command, {.reply = reply_after_put(command.value, command.bytes, command.content)});
    } else if (keys_->missing_ttl) {
      keep(command, {.reply = {.status = Status::kNotFound, .version = kKnownToBeMissing}});
    }
    return {.value = command.value};
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  void restart_statistics() override { memory_.restart_counts(); }

  [[nodiscard]] CacheCounts counts() const { return memory_.counts(); }

  void settle(std::unique_ptr<FirstObjects> first) { memory_.settle(std::move(first)); }

  /// Returns an empty cache, because a copy of a cache may lack objects.
  [[nodiscard]] std::unique_ptr<Structure> copy() const override {
    return std::make_unique<HeldCache>(keys_, digest_);
  }

 private:
  Reply get(const Command& command) {
    const CachedObject* const found = memory_.get(command.key, command.now);
    if (found == nullptr) {
      return Reply::failed(Status::kNotFound);
    }
    const CachedObject object = *found;
    if (keys_->renew_on_read && object.reply.ok()) {
      keep(command, object);
    }
    return object.reply;
  }

  void keep(const Command& command, const CachedObject& object) {
    const double uniform = static_cast<double>(command.random >> 11U) * 0x1p-53;
    memory_.put(command.key, object, memory_.expiry_of(object, command.now, uniform));
  }

  std::shared_ptr<const CacheMemoryKeys> keys_;
  CacheMemory memory_;
  std::uint64_t digest_ = 0;  // of the changes
};

const std::vector<structures::OperationInfo>& operations() {
  static const std::vector<structures::OperationInfo> kOperations = {
      {.name = "get",
       .help = "returns the value, or not_found",
       .result = structures::Result::kNumber},
      {.name = "put", .help = "keeps the value"},
      {.name = "delete", .help = "removes the value"}};
  return kOperations;
}

}  // namespace

void declare(Declaration<HeldCacheKeys>& keys) {
  keys.about(
      "A cache in the memory of each replica, or on the device of each user; hit_ratio(web.near) "
      "measures the cache near of web");
  keys.include(&HeldCacheKeys::memory);
  keys.choice<bool>("warm", &HeldCacheKeys::starts_settled, {{"settled", true}, {"empty", false}})
      .otherwise("settled")
      .help(
          "objects at the start: settled gives those of its steady state, and empty is a cold "
          "start; a cache on a device always starts empty")
      .design();
  keys.object("behind", &HeldCacheKeys::behind)
      .help("on a miss, the holder reads this component and keeps the value");
  keys.duration("lease", &HeldCacheKeys::lease)
      .acts_with("behind")
      .more_than("0s")
      .help(
          "with behind: after a miss, only the first request reads the component, and the others "
          "wait for its value")
      .setting()
      .add("1s", "", "requests for one key wait for each other")
      .guards(Danger::kRepeatedLoads)
      .more("", "a lost load holds its key for longer");
  keys.check([](const HeldCacheKeys& options, const KeyPlaces& places) {
    if (options.behind && options.behind->write) {
      places.error("behind", "a held cache does not write to a store", "call the store in a step");
    }
    if (options.lease && !options.behind) {
      places.error("lease", "the cache does not read a store", "add behind");
    }
    if (options.memory.missing_ttl && !options.behind) {
      places.error("missing_ttl", "the cache does not read a store", "add behind");
    }
  });
}

CacheCounts counts_of(const Structure& cache) {
  return static_cast<const HeldCache&>(cache).counts();
}

void settle_held(Structure& cache,
                 std::shared_ptr<const SettledCache> contents,
                 std::uint64_t seed) {
  static_cast<HeldCache&>(cache).settle(std::make_unique<FirstObjects>(std::move(contents), seed));
}

std::shared_ptr<const CacheProfile> cache_profile_of(const HeldCacheKeys& keys) {
  const auto profile = std::make_shared<CacheProfile>(cache_profile_of(keys.memory));
  profile->reads_through = keys.behind.has_value();
  profile->rules.merges_misses = keys.lease.has_value();
  profile->starts_settled = keys.starts_settled;
  return profile;
}

structures::StructurePlan plan_of(const HeldCacheKeys& keys) {
  const auto shared = std::make_shared<const CacheMemoryKeys>(keys.memory);
  return {.make = [shared](const structures::CopyInfo& info) {
    return std::make_unique<HeldCache>(shared, info.number);
  }};
}

const structures::StructureKind& held_cache_kind() {
  static const structures::StructureKind kKind = {
      .name = "cache",
      .keys = +[]() -> const DeclarationInfo& { return declaration_of<HeldCacheKeys>().info(); },
      .operations = &operations};
  return kKind;
}

}  // namespace napkin::components
