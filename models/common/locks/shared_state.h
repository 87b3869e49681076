// State that the instances of a component share, without messages and also through crashes.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "sim/component/component.h"
#include "sim/component/resource.h"

namespace napkin::components {

/// By default, nothing waits for it.
class SharedState : public HostResource {
 public:
  /// The first host of the component in the region of `host`.
  [[nodiscard]] static Host& keeper_of(Host& host) {
    if (const auto* const owner = dynamic_cast<const Component*>(host.owner())) {
      for (Host* const other : owner->hosts()) {
        if (&other->region() == &host.region()) {
          return *other;
        }
      }
    }
    return host;
  }

  /// The state of this type and name at `keeper`. The first call makes it from the arguments.
  template <class State, class... Arguments>
  static std::shared_ptr<State> at(Host& keeper,
                                   const std::string& name,
                                   Arguments&&... arguments) {
    for (const auto& resource : keeper.resources()) {
      if (auto known = std::dynamic_pointer_cast<State>(resource); known && known->name() == name) {
        return known;
      }
    }
    auto made = std::make_shared<State>(std::forward<Arguments>(arguments)...);
    made->name_ = name;
    keeper.resources().push_back(made);
    return made;
  }

  [[nodiscard]] const std::string& name() const { return name_; }

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

 private:
  std::string name_;
};

}  // namespace napkin::components
