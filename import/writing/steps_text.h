// The steps of an operation, as lines of a scenario.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/traces/model.h"

namespace napkin::traced {

using Lines = std::vector<std::string>;

/// The component that shows in the traces of the self-check when a request first has a core.
inline constexpr const char* kProbe = "napkin-probe";

/// The inputs of a scenario, and the names of its parameters and balancers.
struct Written {
  const Requests& requests;
  const Facts& facts;
  const Model& model;
  bool has_probe = false;
  std::map<std::size_t, std::string> cpu_names{};  ///< by component, like the next map
  std::map<std::size_t, std::string> balancer_names{};
  std::map<std::pair<std::size_t, std::size_t>, std::string>
      pool_names{};                                   ///< by caller and callee
  std::vector<std::string> place_names{};             ///< of each of `Requests::limits`
  std::map<std::size_t, std::string> open_names{};    ///< of unknown places, by component
  std::map<std::size_t, std::string> cache_names{};   ///< of the modelled `Requests::caches`
  std::map<std::size_t, std::string> thread_names{};  ///< of blocking threads, by component

  /// "api.GET_items"; the name of the balancer if the component has one.
  [[nodiscard]] std::string address_of(const Operation& operation) const;

  /// The measured timeout of the calls of an operation, or else one that traced calls do not reach.
  [[nodiscard]] double timeout_of(const Operation& operation) const;

  /// The longest of these timeouts.
  [[nodiscard]] double longest_timeout() const;
};

/// The parameters of the modelled caches.
[[nodiscard]] std::string caches_text(const Written& written);

/// The key `holds` of a component with modelled caches; else empty.
[[nodiscard]] std::string holds_text(const Written& written, std::size_t component);

/// ", timeout: 5s"; empty for the default.
[[nodiscard]] std::string timeout_text(double timeout);

[[nodiscard]] Lines indented(Lines lines, std::size_t spaces);

/// The items of a list of steps, without indentation. Only the first use of a pool has its
/// settings, so `pools` collects the names of the pools of the component.
[[nodiscard]] Lines steps_of(const Written& written,
                             const Operation& operation,
                             std::set<std::string>& pools);

}  // namespace napkin::traced
