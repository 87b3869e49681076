#include "sim/compile/store_checks.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/popularity.h"
#include "sim/model/traffic.h"

namespace napkin {

namespace {

/// A round number of keys that covers those of the users whose requests reach this read.
std::string keys_that_reach(const Traffic& graph, const Traffic::Operation& read) {
  constexpr double kOpenEnded = 1e12;  // new keys begin above it
  double end = 0;
  for (const Traffic::Source& source : graph.sources()) {
    if (source.profile->keys && graph.reached_from({source.callee})[graph.index_of(read)]) {
      for (const KeyBand& band : key_bands({&*source.profile->keys})) {
        end = band.first < kOpenEnded ? std::max(end, band.first + band.keys) : end;
      }
    }
  }
  return end > 0 ? format_quantity(QuantityKind::kCount, round_to_digits(end, 2)) : "1M";
}

}  // namespace

void check_empty_stores(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  if (std::ranges::none_of(
          plan.parts, [](const auto& one) { return one.plan.profile.empty_start.has_value(); })) {
    return;
  }
  const Traffic graph = Traffic::graph_of(plan);
  std::vector<std::size_t> firsts = collected(graph.sources(), &Traffic::Source::callee);
  const std::vector<bool> is_requested = graph.reached_from(firsts);
  // A service acts only when it is called. Another kind may also call on its own.
  for (const Traffic::Operation& operation : graph.operations()) {
    if (!operation.part->plan.profile.are_instances_interchangeable) {
      firsts = joined(std::move(firsts), collected(operation.callees, &Traffic::Callee::operation));
    }
  }
  const std::vector<bool> may_be_called = graph.reached_from(firsts);
  std::set<std::string> done;  // the copies of a store in regions and groups share its entry
  for (const Traffic::Operation& operation : graph.operations()) {
    const std::optional<Profile::EmptyStart>& start = operation.part->plan.profile.empty_start;
    if (start && operation.profile->name == start->write &&
        may_be_called[graph.index_of(operation)]) {
      done.insert(operation.part->path);
    }
  }
  for (const Traffic::Operation& operation : graph.operations()) {
    const ScenarioPlan::Part& store = *operation.part;
    const std::optional<Profile::EmptyStart>& start = store.plan.profile.empty_start;
    if (start && operation.profile->name == start->read &&
        is_requested[graph.index_of(operation)] && done.insert(store.path).second) {
      const std::string name = plan.common_name(store);
      diagnostics.error(
          store.node.at(start->key) ? store.node.at(start->key) : store.node,
          fmt::format("{} is empty and nothing writes to it, so no read finds anything", name),
          fmt::format("add {}: {} to it, or call {}.{}",
                      start->key,
                      keys_that_reach(graph, operation),
                      name,
                      start->write));
    }
  }
}

}  // namespace napkin
