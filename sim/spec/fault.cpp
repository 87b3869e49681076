#include "sim/spec/fault.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/places.h"
#include "sim/spec/timeline_verb.h"
#include "sim/yaml/loader.h"

namespace napkin {

namespace {

bool is_planned_entry(const Node& entry) {
  return std::ranges::any_of(timeline_verbs(), [&entry](const VerbKind& verb) {
    return verb.traits.is_planned && entry.find(verb.name()) != nullptr;
  });
}

}  // namespace

std::string Fault::action() const {
  using enum HostFault;
  if (!written.empty()) {
    return written;
  }
  static constexpr std::pair<HostFault, const char*> kActions[] = {
      {kCrash, R"(kill: "{0}")"},
      {kPowerFailure, R"(kill: "{0}", power_fails: true)"},
      {kLostDisk, R"(kill: "{0}", disk_lost: true)"},
      {kPartition, R"(partition: ["{0}", "{1}"])"},
      {kOneWayPartition, R"(partition: ["{0}", "{1}"], one_way: true)"},
      {kSlowness, R"(slow: "{0}", speed: {2})"},
      {kPause, R"(pause: "{0}")"},
      {kIsolation, R"(isolate: "{0}")"},
      {kSlowLink, R"(slow_link: "{0}", by: {2})"},
      {kLoss, R"(degrade: ["{0}"], loss: {2})"},
      {kDuplicates, R"(degrade: ["{0}"], duplicate: {2})"},
      {kReordering, R"(degrade: ["{0}"], reorder: {2}, reorder_delay: 100ms)"},
      {kClockStep, R"(step_clock: "{0}", by: {2})"},
      {kClockDrift, R"(drift_clock: "{0}", drift_ppm: {2})"},
      {kRestartInPlace, R"(crash: "{0}")"},
      {kNarrowLink, R"(degrade: ["{0}"], bandwidth: {2})"}};
  const auto* const row = find_in(kActions, manner, [](const auto& one) { return one.first; });
  return fmt::format(fmt::runtime(row->second), target, other, amount) +
         (is_at_place && manner == kCrash ? ", power_fails: false" : "");
}

std::string entry_text(Time at, std::optional<Duration> length, const std::string& action) {
  return fmt::format("{{at: {}, {}{}}}",
                     format_quantity(at),
                     length ? "for: " + format_quantity(*length) + ", " : "",
                     action);
}

KeyChange Experiment::as_change() const {
  const std::vector<std::string> entries = collected(faults, [](const Fault& fault) {
    return entry_text(fault.at, fault.is_moment ? std::nullopt : fault.length, fault.action());
  });
  return {"timeline", fmt::format("[{}]", fmt::join(entries, ", "))};
}

Node Experiment::applied_to(const Node& root, Diagnostics& diagnostics) const {
  const Node read =
      load_text(std::make_shared<Source>(
                    Source{"the faults that napkin tried", as_change().value, Origin::kBase}),
                diagnostics);
  const Node added = origin ? placed_at(read, *origin) : read;
  std::vector<Node> entries = root.at("timeline").items();
  if (!keeps_own_faults && std::erase_if(entries, std::not_fn(is_planned_entry)) > 0) {
    // A replacement is the answer to one of these faults.
    std::erase_if(entries,
                  [](const Node& one) { return one.at("do").text().ends_with(".replace"); });
  }
  const Node timeline = Node::list(joined(std::move(entries), added.items()), added.mark());
  return Node::map(
      joined(without(root, {"timeline"}).entries(), {{"timeline", added.mark(), timeline}}),
      root.mark());
}

}  // namespace napkin
