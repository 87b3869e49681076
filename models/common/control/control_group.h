#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t
#include <memory>   // unique_ptr
#include <span>     // span
#include <string>   // string
#include <vector>   // vector

#include "models/common/control/primary_elections.h"
#include "sim/component/component.h"
#include "sim/schema/address.h"

namespace napkin::components {

/// Where the hosts of a control group are. The hosts of one region go to its zones in turn.
struct ControlPlaces {
  std::vector<Region*> regions{};  ///< by host
  bool is_of_provider = false;     ///< no fault of a zone or a region hits them
  bool primaries_vote = false;  ///< likewise, because they only record the votes of the primaries

  /// Three hosts, beside the first three of `servers`, which must not be empty.
  [[nodiscard]] static ControlPlaces beside(const std::vector<Region*>& servers);
};

/// The longest mean time of a message and its reply between two of these regions.
[[nodiscard]] Duration longest_round_trip(const std::vector<Region*>& regions);

/// The control group of a store, usually `rows.control[0]` to `rows.control[2]`: it builds the
/// hosts, and reports their decisions. See ControlHost.
class ControlGroup {
 public:
  /// Hosts without a topic. `store` must outlive it.
  ControlGroup(const Component& store, algorithms::RaftOptions options, ControlPlaces places);
  /// Hosts that choose the primaries of `shards`. All arguments except `times` must outlive it.
  ControlGroup(const Component& store,
               HeartbeatTimes times,
               const ShardList& shards,
               PrimaryElections::Rules rules,
               ControlPlaces places);

  /// The hosts, which members of the store send heartbeats to.
  [[nodiscard]] const std::vector<Endpoint*>& endpoints() const { return endpoints_; }

  [[nodiscard]] ControlHost& host(std::size_t number) const { return *hosts_[number]; }

  /// A further shard has been added to the list.
  void add_shard();

  /// The part of the hosts' addresses after the name of the store, see InstanceStep::roles.
  [[nodiscard]] static std::vector<std::string> roles(std::size_t hosts = ControlHost::kHosts);

  /// The hosts that such a part of an address names.
  [[nodiscard]] std::vector<Host*> find_hosts(std::span<const AddressStep> steps) const;

  /// The decisions about a shard.
  [[nodiscard]] const PrimaryRecord& record(std::size_t shard) const { return record_[shard]; }

  /// True if most hosts remain.
  [[nodiscard]] bool outlives(const HostLoss& loss) const {
    return 2 * loss.count_of(endpoints_) < size();
  }

  /// The sentence that names the provider.
  [[nodiscard]] std::string assumption() const;

  void report_notices(Notices& notices) const;

 private:
  ControlHost& add_host(std::uint32_t number, const algorithms::RaftOptions& options);

  [[nodiscard]] std::uint32_t size() const {
    return static_cast<std::uint32_t>(places_.regions.size());
  }

  const Component& store_;
  ControlPlaces places_;
  std::vector<PrimaryRecord> record_;  // by shard
  std::vector<Endpoint*> endpoints_;
  std::vector<std::unique_ptr<ControlHost>> hosts_;
  std::vector<std::unique_ptr<PrimaryElections>> elections_;  // by host, or none
};

}  // namespace napkin::components
