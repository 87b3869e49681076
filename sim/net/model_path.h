// Rare paths of a model, at which a real system may behave differently.
//
// The gaps of kinds and products name such paths, and a run that takes one warns. Each decision is
// a path, too. docs/reference/product_files.md lists them. Noting a path changes no result.
#pragma once

#include <string_view>

#include "sim/net/host.h"
#include "sim/net/region.h"

namespace napkin {

/// Notes that the component of `host` has taken a path, whose name is a literal.
inline void note_path(const Host& host, std::string_view path) {
  host.region().decisions().add_path(host.owner(), path);
}

/// A state of a server that stops a request, as the paths of the components at both ends.
struct Obstacle {
  std::string_view of_callee;
  std::string_view of_caller;
  std::string_view of_peers;  ///< if both ends belong to one component

  void note(Region& here, const Host& caller, const Target* callee) const {
    if (caller.owner() == callee) {
      here.decisions().add_path(callee, of_peers);
    } else {
      here.decisions().add_path(callee, of_callee);
      here.decisions().add_path(caller.owner(), of_caller);
    }
  }
};

inline constexpr Obstacle kHungServer{"hung", "callee_hung", "peer_hung"};
inline constexpr Obstacle kUnreachableServer{
    "unreachable", "callee_unreachable", "peer_unreachable"};
inline constexpr Obstacle kRefusingServer{"refused", "callee_refused", "peer_refused"};

}  // namespace napkin
