#pragma once

#include <cstddef>   // size_t
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/structures/id_range.h"
#include "sim/component/component_kind.h"
#include "sim/component/trials.h"
#include "sim/history/store_history.h"

namespace napkin::structures {

class Structure;
struct StructureKind;

/// A component with servers that hold a structure, each with a share of the keys.
class StructureServers : public Component {
 public:
  using Component::Component;

  /// The data of a server. Requires: server < endpoints().size().
  [[nodiscard]] virtual const Structure& structure(std::size_t server) const = 0;

  /// False for a replica, which has the same data as its primary.
  [[nodiscard]] virtual bool is_primary(std::size_t server) const = 0;

  /// The number of broken promises, see StructurePromise; nothing without a history.
  [[nodiscard]] virtual Reading violations() const = 0;

  /// The number of changes that were acknowledged and are gone.
  [[nodiscard]] virtual Reading lost() const = 0;

  /// The age of the oldest change that a replica has not applied; nothing without replicas.
  [[nodiscard]] virtual Reading lag() const = 0;

  [[nodiscard]] virtual IdRange id_range() const { return {}; }
};

/// The measures that all replicated stores have in common.
struct StoreMeasures {
  bool has_promise = true;             ///< its history can be checked
  std::optional<double> usual_loss{};  ///< results leave out this number of lost changes

  template <class Store>
  void add_to(Measures<Store>& measures) const {
    measures.total("lost", "writes", &StructureServers::lost)
        .of_run(usual_loss)
        .direction(Direction::kLowerIsBetter)
        .help("items that were accepted and are gone");
    if (has_promise) {
      measures.final_value(std::string(kHistoryMeasure), "keys", &StructureServers::violations)
          .of_run()
          .direction(Direction::kLowerIsBetter)
          .help("keys with a read that the settings of the store rule out");
    }
    measures.level("lag", "", &StructureServers::lag)
        .unit(QuantityKind::kDuration)
        .of_run()
        .direction(Direction::kLowerIsBetter)
        .over_time()
        .rule(LevelRule::kBacklog)
        .help("age of the oldest message or write that a consumer or replica has not finished");
  }
};

// The component layer defines these functions, because it has the parts that all servers share.

/// The keys of a structure, and those of its servers.
[[nodiscard]] DeclarationInfo keys_with_servers(const StructureKind& kind);

/// The faults and settings that random trials may use for a structure, and its promise.
[[nodiscard]] TrialRules trials_with_servers(const StructureKind& kind);

[[nodiscard]] std::vector<PartAction> actions_of_servers();

/// Reads both from one map.
[[nodiscard]] ComponentPlan read_with_servers(const StructureKind& kind,
                                              const Node& node,
                                              const ReadContext& context,
                                              const std::vector<std::string>& other_keys);

}  // namespace napkin::structures
