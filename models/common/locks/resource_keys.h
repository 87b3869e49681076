#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "models/common/locks/scope.h"
#include "sim/component/profile.h"

namespace napkin::components {

/// A resource that steps hold.
struct ResourceKeys {
  std::int64_t capacity = 1;
  Scope scope = Scope::kInstance;

  /// The key that widens it, below its component. Empty for a lock, which is there to exclude.
  [[nodiscard]] std::string capacity_key(const std::string& name) const {
    return capacity > 1 ? "resources." + name + ".capacity" : "";
  }
};

void declare(Declaration<ResourceKeys>& keys);

using ResourceList = std::vector<std::pair<std::string, ResourceKeys>>;

/// `held` has the names that steps hold.
void check_resources(const ResourceList& resources,
                     const std::vector<std::string>& held,
                     const KeyPlaces& places);

void add_limits(const ResourceList& resources, Profile& profile);

}  // namespace napkin::components
