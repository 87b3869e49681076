#pragma once

#include <vector>

#include "sim/component/component.h"

namespace napkin::components {

/// A component whose users keep a connection, which they open through a name. The name chooses the
/// component, and the component its server.
class ReachedByName {
 public:
  /// The copy of a name in one region.
  struct Name {
    Component* server = nullptr;
    std::vector<Component*> targets{};  ///< all that it leads to
    std::vector<double> shares{};       ///< of its answers, while all targets are healthy
  };

  /// Called while the components are connected.
  virtual void reach_by(const Name& name) = 0;

 protected:
  ReachedByName() = default;
  ~ReachedByName() = default;
};

}  // namespace napkin::components
