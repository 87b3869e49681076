#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/net/host.h"

namespace napkin::components {

/// A component whose connections outlast their request, as WebSockets do. They pass through a
/// balancer, which therefore knows their number.
class LastingConnections {
 public:
  /// True if a balancer chooses the instance for this operation.
  [[nodiscard]] virtual bool is_balanced(std::string_view operation) const = 0;

  /// Those whose end the instance has not closed.
  [[nodiscard]] virtual std::int64_t connections_at(std::size_t instance) const = 0;

  /// A share of the connections passes through this host, and breaks when it dies. Requires: the
  /// host is in the region of the instances.
  virtual void pass_through(Host& balancer) = 0;

 protected:
  ~LastingConnections() = default;
};

}  // namespace napkin::components
