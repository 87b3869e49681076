// The faults of a recovery trial: several that all end, or one loss for good.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/component/component.h"
#include "sim/spec/address_book.h"
#include "sim/swarm/trial_event.h"

namespace napkin {

/// Knows the targets of a system, and the losses that it is built to survive.
class RecoveryFaults {
 public:
  /// `components` are those of `plan` before a run. `plan` must outlive the object.
  RecoveryFaults(const ScenarioPlan& plan,
                 const std::vector<std::unique_ptr<Component>>& components);

  /// A host or a zone that the system outlives, see `Component::outlives`.
  struct Loss {
    std::string target;
    bool is_silent = false;
    bool is_zone = false;
    std::vector<std::string> components{};  ///< that lose hosts
  };

  [[nodiscard]] const std::vector<Loss>& losses() const { return losses_; }

  /// The other ones, in words: "a silent host of web".
  [[nodiscard]] const std::vector<std::string>& fatal_losses() const { return fatal_losses_; }

  /// One to five faults of any manner, at hosts, components, zones and regions. At most one of them
  /// loses a disk. Empty if the system has no hosts.
  [[nodiscard]] std::vector<TrialEvent> draw_passing(const FaultPeriod& period,
                                                     RandomStream& random) const;

  [[nodiscard]] static TrialEvent draw_lasting(const Loss& loss,
                                               const FaultPeriod& period,
                                               RandomStream& random);

 private:
  void add_losses(const std::string& target, const std::vector<const Host*>& hosts, bool is_zone);
  [[nodiscard]] std::string draw_target(RandomStream& random) const;

  AddressBook book_;
  std::vector<const ScenarioPlan::Part*> parts_;  // with servers
  std::vector<std::string> places_;               // zones and regions
  std::vector<Loss> losses_;
  std::vector<std::string> fatal_losses_;
};

}  // namespace napkin
