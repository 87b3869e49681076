#pragma once

#include <cstdint>

#include "sim/schema/declaration.h"

namespace napkin::components {

/// Who shares a resource, a breaker or a retry budget.
enum class Scope : std::uint8_t {
  kInstance,
  kComponent,  ///< its instances in one region
  kKey,        ///< the same, with one for each key
  kServer,     ///< an instance has one for each server that it calls
};

[[nodiscard]] inline bool spans_instances(Scope scope) {
  return scope == Scope::kComponent || scope == Scope::kKey;
}

/// Without `server`.
[[nodiscard]] inline Value<Scope> scope_value() {
  return values::choice<Scope>(
      {{"instance", Scope::kInstance}, {"component", Scope::kComponent}, {"key", Scope::kKey}});
}

}  // namespace napkin::components
