#include "sim/component/trials.h"

#include <stdexcept>

namespace napkin {

namespace {

using Declared = std::map<std::string, std::function<TrialRules()>, std::less<>>;

/// Complete before main() and constant afterwards.
Declared& declared() {
  static Declared declared;
  return declared;
}

}  // namespace

std::vector<HostFault> harmless_faults() {
  using enum HostFault;
  return {kCrash,
          kPowerFailure,
          kPause,
          kIsolation,
          kPartition,
          kSlowLink,
          kLoss,
          kDuplicates,
          kReordering,
          kSlowness};
}

void TrialKinds::add(std::string kind, std::function<TrialRules()> rules) {
  if (!declared().emplace(std::move(kind), std::move(rules)).second) {
    throw std::logic_error("a kind of component declares its trials twice");
  }
}

const std::map<std::string, TrialRules, std::less<>>& TrialKinds::all() {
  static const std::map<std::string, TrialRules, std::less<>> kRules = [] {
    std::map<std::string, TrialRules, std::less<>> rules;
    for (const auto& [name, rules_of] : declared()) {
      rules.emplace(name, rules_of());
    }
    return rules;
  }();
  return kRules;
}

const TrialRules* TrialKinds::find(std::string_view kind) {
  const auto found = all().find(kind);
  return found == all().end() ? nullptr : &found->second;
}

}  // namespace napkin
