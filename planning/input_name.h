#pragma once

#include <cstdint>
#include <string>

namespace napkin::planning {

/// What an answer needs to name a given of a scenario.
struct InputName {
  enum class Sort : std::uint8_t { kLoad, kCpuTime, kAllCpuTimes, kOther };

  Sort sort = Sort::kOther;
  std::string path{};       ///< a key or a parameter, as for `--set`; empty for all CPU times
  std::string component{};  ///< empty for the load of all users
  std::string operation{};  ///< whose CPU time it is; empty if it is that of any request

  friend bool operator==(const InputName&, const InputName&) = default;
};

}  // namespace napkin::planning
