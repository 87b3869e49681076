#pragma once

#include <memory>  // shared_ptr
#include <string>  // string

#include "sim/spec/timeline_verb.h"

namespace napkin {

/// An entry of `timeline`: one verb, and when it happens.
struct TimelineEntry {
  OccurrenceKeys when;
  const VerbKind* kind = nullptr;
  std::shared_ptr<TimelineVerb> verb{};  ///< the copies of a plan share it
  Node node{};                           ///< its place in the scenario

  [[nodiscard]] const Mark& mark() const { return node.mark(); }

  /// As YAML, in one line.
  [[nodiscard]] std::string text() const;

  /// A description of the event: "kill api[0]"; `host` replaces the target, if given.
  [[nodiscard]] std::string describe(const std::string& host = {}) const;
};

/// An entry with the keys of all verbs in one map.
[[nodiscard]] Value<TimelineEntry> timeline_entry_value();

}  // namespace napkin
