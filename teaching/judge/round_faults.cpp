#include "teaching/judge/round_faults.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/faults/failure_cases.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"
#include "sim/spec/address_book.h"
#include "teaching/questions/design_facts.h"
#include "teaching/questions/design_rules.h"
#include "teaching/questions/outage_round.h"

namespace napkin::planning {

namespace {

using questions::FaultRole;

class FaultWriter {
 public:
  FaultWriter(const questions::LossKeys& loss,
              const questions::Question& question,
              const ScenarioPlan& plan,
              const RunResult& healthy)
      : loss_(loss), question_(question), plan_(plan), healthy_(healthy) {
    for (const ScenarioPlan::Part& part : plan.parts) {
      if (questions::is_in_design(part, question)) {
        design_.push_back(&part);
      }
    }
    find_depths();
  }

  [[nodiscard]] std::vector<RoundFault> of_zones() const {
    const std::vector<std::string> zones = zones_of(plan_.regions.at(design_.front()->region));
    return collected(zones, [&](const std::string& zone) {
      std::vector<std::string> others = zones;
      std::erase(others, zone);
      return loss_.role.target == FaultRole::Target::kZone
                 ? RoundFault{zone, "", loss_of(zone, others)}
                 : RoundFault{"the network of " + zone, "", split_of(zone, others)};
    });
  }

  /// Only the parts that deliver in the background lag, so they have messages when they die.
  [[nodiscard]] RoundFault of_everything() const {
    std::vector<Fault> faults;
    for (const ScenarioPlan::Part* const part : design_) {
      const bool delivers = !part->plan.profile.measured_in_background.empty();
      faults = joined(std::move(faults),
                      loss_of(part->name,
                              delivers ? parts_behind(*part) : std::vector<std::string>(),
                              HostFault::kPowerFailure));
    }
    return {"all servers", "", faults};
  }

  [[nodiscard]] std::vector<RoundFault> of_parts() const {
    std::vector<RoundFault> faults;
    for (const ScenarioPlan::Part* const part : parts_with_role()) {
      std::vector<std::string> unreached = parts_behind(*part);
      if (loss_.role.target == FaultRole::Target::kAllServers) {
        faults.push_back({part->name, part->name, loss_of(part->name, unreached)});
        continue;
      }
      unreached.push_back(part->name);
      for (const std::string& server : servers_of(*part)) {
        faults.push_back({server, part->name, loss_of(server, unreached)});
      }
    }
    return faults;
  }

  /// Refusals make a design give up soonest, and the silence after them tries its timeouts.
  [[nodiscard]] RoundFault of_dependency(const questions::Dependency& away) const {
    const Duration length = loss_.length.value();
    const Duration silence = away.may_restart ? questions::kSilentEnd : length;
    std::vector<Fault> faults;
    if (away.may_restart) {
      faults.push_back({away.name, HostFault::kCrash, loss_.at, length - silence});
    }
    for (const std::string& caller : away.callers) {
      faults.push_back(
          {away.name, HostFault::kPartition, loss_.at + length - silence, silence, caller});
    }
    return {away.name, away.name, faults};
  }

 private:
  /// The least number of calls from the users to each component.
  void find_depths() {
    std::deque<const ScenarioPlan::Part*> open;
    for (const ScenarioPlan::Part& part : plan_.parts) {
      if (!part.plan.profile.sources.empty()) {
        depths_[part.name] = 0;
        open.push_back(&part);
      }
    }
    for (; !open.empty(); open.pop_front()) {
      for (const CallReference* const call : open.front()->plan.profile.references()) {
        const ScenarioPlan::Part* const callee = plan_.find_part(call->component);
        if (callee != nullptr &&
            depths_.try_emplace(callee->name, depths_[open.front()->name] + 1).second) {
          open.push_back(callee);
        }
      }
    }
  }

  /// The components that a part calls, unless they are closer to the users. Those may be waiting
  /// for its replies.
  [[nodiscard]] std::vector<std::string> parts_behind(const ScenarioPlan::Part& part) const {
    std::vector<std::string> names;
    const auto own = depths_.find(part.name);
    for (const CallReference* const call : part.plan.profile.references()) {
      const auto other = depths_.find(call->component);
      if (own != depths_.end() && other != depths_.end() && other != own &&
          other->second >= own->second) {
        add_once(names, call->component);
      }
    }
    return names;
  }

  [[nodiscard]] double utilisation_of(const ScenarioPlan::Part* part) const {
    const ComponentResult* const result =
        find_in(healthy_.components, part->name, &ComponentResult::name);
    const auto busiest = result == nullptr ? std::nullopt : busiest_hardware(*result);
    return busiest ? busiest->resource->utilisation : 0;
  }

  [[nodiscard]] std::vector<const ScenarioPlan::Part*> parts_with_role() const {
    const std::string& wanted = loss_.role.parts;
    std::vector<const ScenarioPlan::Part*> parts = design_;
    std::erase_if(parts, [&](const ScenarioPlan::Part* part) {
      return wanted != questions::kAnyPart && wanted != part->kind &&
             wanted != question_.find_kind(part->kind)->role;
    });
    // A design may do without a cache, but its data is somewhere.
    const questions::KindRules* const kind = question_.find_kind(wanted);
    if (parts.empty() && wanted != questions::kCacheRole &&
        (kind == nullptr || !kind->role.empty())) {
      std::ranges::copy_if(design_, std::back_inserter(parts), [](const ScenarioPlan::Part* part) {
        return questions::holds_data(*part);
      });
      return parts.empty() ? design_ : parts;
    }
    if (loss_.role.is_only_busiest && !parts.empty()) {
      return {*std::ranges::max_element(
          parts, {}, [this](const ScenarioPlan::Part* part) { return utilisation_of(part); })};
    }
    return parts;
  }

  [[nodiscard]] std::vector<std::string> servers_of(const ScenarioPlan::Part& part) const {
    Diagnostics diagnostics;
    const FailureCases busiest =
        read_failure_cases(plan_, healthy_, part.name, diagnostics, Sampling::kBusiest);
    diagnostics.throw_if_any();
    std::vector<std::string> servers = collected(busiest.cases, &FailureCase::text);
    const std::size_t most = loss_.role.target == FaultRole::Target::kPrimary ? 1 : 2;
    servers.resize(std::min(servers.size(), most));
    return servers;
  }

  /// The control plane of a provider belongs to no zone, and is on the other side too.
  [[nodiscard]] std::vector<Fault> split_of(const std::string& zone,
                                            std::vector<std::string> others) const {
    for (const ScenarioPlan::Part* const part : design_) {
      Parsed<Address> group = parse_address(part->name + ".control");
      if (group && !AddressBook(plan_).complete(*group)) {
        others.push_back(group->text());
      }
    }
    return collected(others, [&](const std::string& other) {
      return Fault{zone, HostFault::kPartition, loss_.at, loss_.length, other};
    });
  }

  /// `passing` is the manner of a loss that ends. As in a timeline, a dead zone is always silent.
  [[nodiscard]] std::vector<Fault> loss_of(const std::string& target,
                                           std::vector<std::string> unreached,
                                           HostFault passing = HostFault::kCrash) const {
    unreached.resize(loss_.lag > Duration::zero() ? unreached.size() : 0);
    std::vector<Fault> faults = collected(unreached, [&](const std::string& other) {
      return Fault{target, HostFault::kOneWayPartition, loss_.at - loss_.lag, loss_.lag, other};
    });
    faults.push_back(
        {target, loss_.length ? passing : HostFault::kLostDisk, loss_.at, loss_.length});
    return faults;
  }

  const questions::LossKeys& loss_;
  const questions::Question& question_;
  const ScenarioPlan& plan_;
  const RunResult& healthy_;
  std::vector<const ScenarioPlan::Part*> design_;  // at least one
  std::map<std::string, int> depths_;              // of the components that users reach
};

}  // namespace

std::vector<RoundFault> faults_of(const questions::LossKeys& loss,
                                  const questions::Question& question,
                                  const ScenarioPlan& plan,
                                  const RunResult& healthy) {
  const FaultWriter writer(loss, question, plan, healthy);
  switch (loss.role.target) {
    case FaultRole::Target::kZone:
    case FaultRole::Target::kZoneNetwork:
      return writer.of_zones();
    case FaultRole::Target::kEverything:
      return {writer.of_everything()};
    case FaultRole::Target::kDependency:
      return collected(questions::dependencies_of(plan, question),
                       [&writer](const auto& away) { return writer.of_dependency(away); });
    default:
      return writer.of_parts();
  }
}

double tries_for_each_call(const questions::LossKeys& loss,
                           const RoundFault& fault,
                           const ScenarioPlan& plan,
                           const RunResult& result) {
  if (fault.part.empty()) {
    return 0;
  }
  const ComponentResult* const own = find_in(result.components, fault.part, &ComponentResult::name);
  const Tally seen = own != nullptr ? own->calls_to_it() : result.outside_calls.at(fault.part);
  const double runs = own != nullptr ? result.replications : 1;
  const double arrivals = static_cast<double>(seen.arrived) / runs / to_seconds(result.measured());
  // An outage sends all requests past a cache, and one request may need many calls.
  const double calls = to_seconds(loss.length.value()) *
                       std::max(arrivals, questions::rate_of_users_behind(plan, fault.part));
  return calls > 0 ? static_cast<double>(seen.failed_total()) / runs / calls : 0;
}

}  // namespace napkin::planning
