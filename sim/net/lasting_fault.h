#pragma once

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/net/host.h"

namespace napkin {

/// A fault of a zone, a machine or the network. It also hits the hosts that start while it lasts.
class LastingFault {
 public:
  struct Reach {
    std::function<bool(const Host&)> hits{};  ///< empty: the fault reaches no new host
    /// The places where no host can work; may be empty.
    std::function<bool(const Host::Options&)> stops{};
    std::string_view repair{};  ///< the verb that ends it early
  };

  LastingFault(Reach reach, std::function<void(Host&)> start)
      : reach_(std::move(reach)), start_(std::move(start)) {}

  [[nodiscard]] bool stops(const Host::Options& place) const {
    return reach_.stops && reach_.stops(place) && !is_repaired(place);
  }

  void meet(Host& host) const {
    if (!is_repaired(host.options()) && reach_.hits(host)) {
      start_(host);
    }
  }

  /// A verb has repaired this host, so its place works again.
  void repair(std::string_view verb, const Host& host) {
    if (is_ended_by(verb) && !is_repaired(host.options())) {
      repaired_.emplace_back(host.zone(), host.machine());
    }
  }

  [[nodiscard]] bool is_ended_by(std::string_view verb) const { return verb == reach_.repair; }

 private:
  using Place = std::pair<std::uint32_t, const Machine*>;

  [[nodiscard]] bool is_repaired(const Host::Options& place) const {
    return std::ranges::count(repaired_, Place(place.zone, place.machine)) > 0;
  }

  Reach reach_;
  std::function<void(Host&)> start_;
  std::vector<Place> repaired_;
};

}  // namespace napkin
