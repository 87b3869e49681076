#pragma once

#include <cstddef>  // size_t
#include <set>      // set
#include <string>   // string
#include <utility>  // pair
#include <vector>   // vector

#include "sim/model/traffic.h"

namespace napkin {

/// The calls between the components of a scenario, and properties derived from them without a run.
/// Numbers are indices of the plan's components.
struct Topology {
  /// A request at a component.
  struct Hop {
    std::size_t part = 0;
    std::string operation{};  ///< empty for the users
    double work_ns = 0;       ///< mean time at work, without waiting
    double network_ns = 0;    ///< mean time of the messages there and back
  };

  /// The instances of a component, by their addresses.
  struct Instances {
    std::vector<std::string> all{};  ///< empty for users and other companies: nothing can be killed
    /// Those without which calls cannot reach a part of the system, or of its data.
    std::vector<std::string> lone{};
  };

  std::set<std::pair<std::size_t, std::size_t>> calls{};  ///< caller and called component
  std::vector<std::vector<std::size_t>> cycles{};  ///< components that call each other in a cycle
  /// The users with the longest request, then each operation that this request waits for. A step
  /// that depends on a result counts once; steps after a failure do not count.
  std::vector<Hop> critical_path{};
  std::set<std::pair<std::size_t, std::size_t>> critical_calls{};  ///< between these components
  double critical_ns = 0;                                          ///< the sum of the path
  std::vector<Instances> instances{};                              ///< of each component
};

[[nodiscard]] Topology topology_of(const Traffic& traffic);

}  // namespace napkin
