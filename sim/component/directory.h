#pragma once

#include <memory>       // shared_ptr
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <utility>      // move
#include <vector>       // vector

#include "sim/component/call_reference.h"
#include "sim/component/component.h"
#include "sim/component/part_names.h"
#include "sim/component/profile.h"

namespace napkin {

/// The target of a call: component and operation.
struct CallTarget {
  Component* component = nullptr;
  OperationId operation{};
};

/// Finds the components of a run by name, after all are built. A component may use the short names
/// of others in its own group or region.
class Directory {
 public:
  explicit Directory(OperationTable& operations) : operations_(operations) {}

  /// Both must outlive it.
  void add(Component& component, const Profile& profile, std::string group = {}) {
    parts_->index.add(component.name(), component.region().name());
    parts_->components.push_back({&component, &profile, std::move(group)});
  }

  /// The same directory, not a copy, for a component in `scope`.
  [[nodiscard]] Directory seen_from(PartScope scope) const {
    Directory view = *this;
    view.scope_ = std::move(scope);
    return view;
  }

  /// Null when there is none.
  [[nodiscard]] Component* find(std::string_view name) const { return entry(name).component; }

  /// The directory of the component `name`. Requires: there is one.
  [[nodiscard]] Directory seen_by(std::string_view name) const {
    const Entry found = entry(name);
    return seen_from({found.group, found.component->region().name()});
  }

  /// The copies of a component in all regions, in the order of the scenario.
  [[nodiscard]] std::vector<Component*> find_all(std::string_view name) const {
    std::vector<Component*> all;
    for (const std::size_t number : parts_->index.find_all(name, scope_)) {
      all.push_back(parts_->components[number].component);
    }
    return all;
  }

  /// Calls `visit` with the profile and the directory of each component.
  template <class Visit>
  void for_each(Visit visit) const {
    for (const Entry& one : parts_->components) {
      visit(*one.profile, seen_from({one.group, one.component->region().name()}));
    }
  }

  /// The description of a component. Requires: there is one of this name.
  [[nodiscard]] const Profile& profile(std::string_view name) const {
    const Profile* const found = entry(name).profile;
    NAPKIN_ASSERT(found != nullptr);
    return *found;
  }

  /// Requires: the reference was checked against the scenario.
  [[nodiscard]] CallTarget resolve(const CallReference& reference) const {
    Component* const component = find(reference.component);
    NAPKIN_ASSERT(component != nullptr);
    return CallTarget{component, operations_.id(reference.operation)};
  }

  [[nodiscard]] OperationTable& operations() const { return operations_; }

 private:
  struct Entry {
    Component* component = nullptr;
    const Profile* profile = nullptr;
    std::string group{};
  };

  struct Parts {
    PartIndex index;
    std::vector<Entry> components;  // by their numbers
  };

  [[nodiscard]] Entry entry(std::string_view name) const {
    const std::optional<std::size_t> number = parts_->index.resolve(name, scope_);
    return number ? parts_->components[*number] : Entry();
  }

  OperationTable& operations_;
  PartScope scope_;
  std::shared_ptr<Parts> parts_ = std::make_shared<Parts>();
};

}  // namespace napkin
