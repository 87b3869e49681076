// The measures of a key-value store.

#include <algorithm>
#include <functional>
#include <optional>

#include "models/common/engines/engine_measures.h"
#include "models/components/key_value/checks/sibling_history.h"
#include "models/components/key_value/key_value.h"

namespace napkin::components {

double KeyValue::stored_bytes(std::size_t node) const {
  const std::vector<algorithms::NodeId>& owners = ring().as<KeyValueRing>().nodes;
  const bool has_rows = nodes_[node]->copies().has_first_rows() &&
                        std::ranges::binary_search(owners, static_cast<algorithms::NodeId>(node));
  const double copies = has_rows ? static_cast<double>(options_.rows) * options_.total_copies() : 0;
  return copies / static_cast<double>(owners.size()) * static_cast<double>(options_.first_bytes()) +
         static_cast<double>(nodes_[node]->copies().written_bytes());
}

VersionsByKey KeyValue::hinted() const {
  VersionsByKey versions;
  for (const auto& node : nodes_) {
    node->collect_hints(versions);
  }
  return versions;
}

ValueLedger::Held KeyValue::held(const VersionsByKey& also) const {
  return [this, &also, versions = std::vector<std::uint64_t>()](std::uint64_t key) mutable {
    versions.clear();
    for (const algorithms::NodeId owner : ring().as<KeyValueRing>().owners(key)) {
      versions.push_back(nodes_[algorithms::number_of(owner)]->copies().version_of(key));
    }
    for (auto [hint, end] = also.equal_range(key); hint != end; ++hint) {
      versions.push_back(hint->second.version);
    }
    return std::span<const std::uint64_t>(versions);
  };
}

ValueLedger::Tally KeyValue::tally_siblings(const VersionsByKey& also) const {
  return observer_.siblings().tally([this, &also](std::uint64_t key) {
    std::vector<structures::List> found;
    for (const algorithms::NodeId owner : ring().as<KeyValueRing>().owners(key)) {
      found.push_back(siblings_in(nodes_[algorithms::number_of(owner)]->copies().find(key)));
    }
    for (auto [hint, end] = also.equal_range(key); hint != end; ++hint) {
      found.push_back(siblings_in(hint->second));
    }
    return found;
  });
}

/// A write is not lost while a node keeps it for an owner.
Reading KeyValue::lost() const {
  const VersionsByKey hints = hinted();
  if (options_.has_siblings()) {
    return {tally_siblings(hints).lost + lost_rows(), 1};
  }
  const std::optional<std::int64_t> lost = observer_.lost(held(hints));
  return {lost.value_or(0) + lost_rows(), lost || lost_rows() > 0 ? 1 : 0};
}

Reading KeyValue::at_risk() const {
  const VersionsByKey none;
  return options_.has_siblings() ? tally_siblings(none).at_risk : observer_.at_risk(held(none));
}

std::optional<std::int64_t> KeyValue::violations() const {
  const StoreHistory* const history = observer_.history();
  if (history == nullptr || options_.keep != Options::Keep::kAll) {
    return std::nullopt;
  }
  const Options::Promise promised = options_.promised();
  if (promised == Options::Promise::kAuto) {
    return std::nullopt;
  }
  const bool is_single_copy = promised == Options::Promise::kLinearizable;
  return options_.has_siblings()
             ? count_missed_siblings(*history, is_single_copy)
             : history->count_violations(is_single_copy ? is_linearizable : is_regular);
}

Reading KeyValue::restore_time() const {
  Duration total{0};
  std::int64_t count = 0;
  for (const auto& node : nodes_) {
    total += node->anti_entropy().restore_time();
    count += node->anti_entropy().restored();
  }
  return {static_cast<double>(total.count()), static_cast<double>(count)};
}

EngineCounts KeyValue::engine_counts() const {
  EngineCounts counts;
  for (const auto& node : nodes_) {
    if (const StorageEngine* const engine = node->disk().engine()) {
      counts.add(engine->counts());
    }
  }
  return counts;
}

/// A measure of each node, from a member function of KeyValueNode.
template <class Count>
static auto of_node(Count count) {
  return [count](const KeyValue& store, std::size_t node) {
    return Reading(static_cast<std::int64_t>(std::invoke(count, store.node(node))));
  };
}

/// The measures of the background work of the nodes.
void KeyValue::declare_background(Measures<KeyValue>& measures) {
  measures
      .ratio("detection_time",
             [](const KeyValue& store) {
               return Reading(static_cast<double>(store.detection_.total().count()),
                              static_cast<double>(store.detection_.count()));
             })
      .of_run()
      .unit(QuantityKind::kDuration)
      .direction(Direction::kLowerIsBetter)
      .help("mean time from the crash of a node until another one notices it");
  measures
      .total(
          "gossip_bytes", "", of_node([](const KeyValueNode& node) { return node.gossip_bytes(); }))
      .unit(QuantityKind::kBytes)
      .help("bytes that nodes sent to learn which others are up, and which are on the ring");
  measures
      .total("compared_bytes", "", of_node([](const KeyValueNode& node) {
               return node.anti_entropy().bytes();
             }))
      .unit(QuantityKind::kBytes)
      .help("bytes that nodes sent to compare their copies and to repair them");
  measures
      .total("repaired", "copies", of_node([](const KeyValueNode& node) {
               return node.anti_entropy().repaired();
             }))
      .help("copies that a comparison of two nodes has brought up to date");
  measures.ratio("restore_time", &KeyValue::restore_time)
      .of_run()
      .unit(QuantityKind::kDuration)
      .direction(Direction::kLowerIsBetter)
      .help("mean time from the loss of a disk until its node has all keys again");
}

void declare(Measures<KeyValue>& measures) {
  measures.final_value("lost", "writes", &KeyValue::lost)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("items that were accepted and are gone");
  measures.final_value("at_risk", "writes", &KeyValue::at_risk)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("accepted writes that only one server holds");
  measures
      .final_value(std::string(kHistoryMeasure),
                   "keys",
                   [](const KeyValue& store) {
                     const std::optional<std::int64_t> violations = store.violations();
                     return Reading(violations.value_or(0), violations ? 1 : 0);
                   })
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("keys with a read that the settings of the store rule out");
  measures
      .ratio("current",
             [](const KeyValue& store) {
               const WriteObserver::Reads& reads = store.observer_.reads();
               return Reading(reads.current, reads.all);
             })
      .of_run(1)
      .direction(Direction::kHigherIsBetter)
      .help("reads that return the last acknowledged write, or a newer one, as a share");
  measures
      .ratio("siblings",
             [](const KeyValue& store) {
               const WriteObserver::Reads& reads = store.observer_.reads();
               return Reading(reads.siblings, reads.found);
             })
      .of_run()
      .unit(QuantityKind::kNumber)
      .direction(Direction::kLowerIsBetter)
      .help("with vector clocks: versions that a read returns, on average");
  KeyValue::declare_background(measures);
  declare_engine(measures, &KeyValue::engine_counts);
  measures.level("hints", "writes", of_node(&KeyValueNode::hints))
      .over_time()
      .rule(LevelRule::kBacklog)
      .help("writes that a server keeps for another one that is down");
  measures.total("hints_dropped", "writes", of_node(&KeyValueNode::hints_dropped))
      .help("writes for a server that was down, and that did not fit into the memory for them");
  measures
      .level(
          "stored",
          "",
          [](const KeyValue& store, std::size_t node) { return Reading(store.stored_bytes(node)); })
      .unit(QuantityKind::kBytes)
      .help("bytes that a store holds, with all copies");
  measures.total("moved", "keys", of_node(&KeyValueNode::moved))
      .help("keys handed over to other servers");
  measures.total("read_repairs", "writes", of_node(&KeyValueNode::repairs))
      .help("outdated copies that a read repaired");
}

}  // namespace napkin::components
