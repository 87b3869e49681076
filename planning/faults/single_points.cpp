#include "planning/faults/single_points.h"

#include <algorithm>
#include <tuple>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"

namespace napkin::planning {

namespace {

ComponentTrial try_component(const ScenarioPlan& plan,
                             std::size_t part,
                             const Topology::Instances& instances,
                             FaultTrials& faults) {
  constexpr std::size_t kPerComponent = 16;
  const std::string& name = plan.parts[part].name;
  const auto& [all, lone] = instances;
  ComponentTrial trial{.part = part, .peers = lone.empty() ? all.size() - 1 : 0};
  const std::vector<std::string>& candidates = lone.empty() ? all : lone;
  for (const std::string& address : busiest_addresses(faults.healthy(), name)) {
    if (trial.addresses.empty() && std::ranges::count(candidates, address) > 0) {
      trial.addresses.push_back(address);
    }
  }
  for (const std::string& address : lone.empty() ? std::vector{all.front()} : lone) {
    if (trial.addresses.size() < kPerComponent) {
      add_once(trial.addresses, address);
    }
  }
  trial.untried = lone.empty() ? 0 : lone.size() - trial.addresses.size();
  std::ranges::sort(trial.addresses);
  const bool is_stable = judge_trial(faults.healthy()).verdict == Verdict::kMet;
  for (const std::string& address : trial.addresses) {
    const FaultTrial killed = faults.kill({address, {address}}, HostFault::kCrash);
    const Outage& outage = killed.outage;
    trial.overloads = trial.overloads || (is_stable && trial.peers > 0 &&
                                          judge_trial(killed.result).verdict == Verdict::kMissed);
    const auto harm = [](const Outage& one) {
      return std::tuple(one.is_lasting, one.unanswered, one.length);
    };
    trial.worst = harm(outage) >= harm(trial.worst) ? outage : trial.worst;
  }
  // A loss cannot show among requests that fail anyway.
  constexpr double kFailedMost = 0.25;
  const auto fails = [](const OperationResult& one) {
    return one.tally.error_ratio() > kFailedMost;
  };
  trial.fails_anyway =
      !trial.is_single_point() && std::ranges::any_of(faults.healthy().operations, fails);
  trial.worst.is_known = trial.worst.is_known && !trial.fails_anyway;
  trial.awaits_replacement = trial.peers == 0 && !trial.worst.is_lasting &&
                             trial.worst.length >= 1s && autoscaler_of(plan, name) != nullptr;
  if (!trial.is_single_point()) {
    const std::string& address = trial.addresses.front();
    const Outage silent = faults.kill({address, {address}}, HostFault::kPowerFailure).outage;
    trial.fails_if_silent = silent.is_known && silent.is_lasting;
  }
  return trial;
}

}  // namespace

std::vector<ComponentTrial> find_single_points(const ScenarioPlan& plan,
                                               const Topology& topology,
                                               FaultTrials& faults,
                                               Trials& trials) {
  std::vector<ComponentTrial> found;
  trials.until_stopped([&] {
    faults.run_healthy();
    for (std::size_t part = 0; part < topology.instances.size(); ++part) {
      if (!topology.instances[part].all.empty()) {
        found.push_back(try_component(plan, part, topology.instances[part], faults));
      }
    }
  });
  return found;
}

}  // namespace napkin::planning
