#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "models/common/locks/deadlocks.h"
#include "models/common/locks/holder_times.h"
#include "models/common/locks/key_loads.h"
#include "models/common/locks/resource_keys.h"

namespace napkin::components {

/// A resource that steps hold: a Pool for each key that is in use.
class HeldResource final : public SharedState {
 public:
  class Claim;

  /// Gives a new instance its resources. The first one also gets those that all of them share.
  static void add_to(Host& host, const std::string& component, const ResourceList& resources);

  /// Requires: `add_to` has given the host such a resource.
  [[nodiscard]] static HeldResource& of(Host& host, const std::string& name);

  HeldResource(Kernel& kernel, ResourceKeys keys, std::shared_ptr<Deadlocks> deadlocks);

  [[nodiscard]] ResourceState state(Time now) const override;

  [[nodiscard]] const Holdup& holdup() {
    if (holdup_.resource.empty()) {  // it gets its name after its construction
      holdup_ = {Holdup::Kind::kResource, name()};
    }
    return holdup_;
  }

  [[nodiscard]] HolderTimes& holders() { return holders_; }

  [[nodiscard]] bool is_limit() const override { return true; }

  void report_notices(Notices& notices) const override;

 private:
  struct KeyPool {
    KeyPool(Kernel& kernel, std::int64_t capacity)
        : pool(kernel, {}, {.minimum = capacity, .maximum = capacity}) {}

    Pool pool;
    std::int64_t claims = 0;
  };

  Kernel& kernel_;
  ResourceKeys keys_;
  std::shared_ptr<Deadlocks> deadlocks_;
  std::map<std::uint64_t, KeyPool> pools_;
  KeyLoads loads_;
  HolderTimes holders_;
  Holdup holdup_;
  bool was_too_small_ = false;
};

/// One request's wait for a resource, and its hold. The destructor ends either.
class HeldResource::Claim {
 public:
  struct Options {
    std::uint64_t key = 0;
    std::int64_t amount = 1;  ///< or Pool::kShared
    std::uint64_t outer = 0;  ///< the number of the claim around this one; 0: none
  };

  Claim(HeldResource& resource, const Options& options);
  ~Claim();
  Claim(const Claim&) = delete;
  Claim& operator=(const Claim&) = delete;

  /// Ends with kOk, with kTimeout, or with kOverloaded if the amount exceeds the capacity.
  [[nodiscard]] Task<Status> take(Host& host, Duration timeout);

  [[nodiscard]] std::uint64_t number() const { return number_; }

 private:
  HeldResource& resource_;
  std::uint64_t key_;
  std::int64_t amount_;
  KeyPool& own_;
  std::uint64_t number_;
  Lease lease_;
};

}  // namespace napkin::components
