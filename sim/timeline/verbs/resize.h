#pragma once

#include <cstdint>   // int64_t
#include <optional>  // optional

#include "sim/component/members.h"
#include "sim/spec/timeline_check.h"

namespace napkin {

/// A number of instances, under the name that the component uses for them.
struct InstanceCount {
  std::optional<std::int64_t> nodes;
  std::optional<std::int64_t> replicas;
  std::optional<std::int64_t> instances;  ///< stands for either
  std::optional<std::string> region;

  [[nodiscard]] std::int64_t count() const {
    return nodes ? *nodes : replicas.value_or(instances.value_or(1));
  }
};

void declare(Declaration<InstanceCount>& keys);

/// A verb that changes the number of instances of a component.
class ResizeVerb : public TimelineVerb {
 public:
  void check(const Node& given, TimelineCheck& check) final;
  [[nodiscard]] std::string target() const final;
  [[nodiscard]] EventWords words() const final;
  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys&) const final;
  [[nodiscard]] std::int64_t added_to(const Address& component) const final;
  [[nodiscard]] std::optional<MoveCause> move_at(const Address& component) const final;

 protected:
  struct Change {
    const Address& component;
    const InstanceCount& instances;
    bool adds;  ///< false: it removes the newest ones
  };

 private:
  void check_count(const Node& given,
                   const ScenarioPlan::Part& part,
                   const TimelineCheck& check) const;
  void check_region(const Node& given,
                    const ScenarioPlan::Part& part,
                    const TimelineCheck& check) const;
  /// Adds or removes `count` instances.
  HasMembers::Acceptance apply(Component& component, bool adds, std::int64_t count) const;
  [[nodiscard]] virtual Change change() const = 0;

  Address where_;  // the address of the change, completed
  bool names_member_ = false;
};

}  // namespace napkin
