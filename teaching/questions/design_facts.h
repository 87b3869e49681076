// What the judge needs to know about a design besides its model.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/system_model.h"
#include "teaching/questions/question.h"

namespace napkin::questions {

/// A cache of a design, at the real size.
struct DesignCache {
  std::string name;    ///< "SERVICE.NAME" for a held one
  double objects = 0;  ///< different ones that a request can find
  double share = 1;    ///< of all requests, which fill one copy of it
  std::optional<double> ttl_seconds{};
  std::string ttl_key{};  ///< a path for `--set`
};

/// The component itself, or those that it holds. `memory_bytes` are those of its machine. Requires:
/// the question has a real size.
[[nodiscard]] std::vector<DesignCache> caches_of(const ComponentModel& component,
                                                 const Question& question,
                                                 double memory_bytes);

/// The most records that a store keeps for a key; nothing if there is no limit.
[[nodiscard]] std::optional<double> records_per_key(const SystemModel& model,
                                                    const ComponentModel& store);

/// True for a part with data, also if it is only in the memory of a service.
[[nodiscard]] bool holds_data(const ScenarioPlan::Part& part);

/// Those of these kinds and calls that a design does not have.
[[nodiscard]] std::vector<std::string> missing_in(const ScenarioPlan& design,
                                                  std::vector<std::string> structures,
                                                  const Question& question);

/// The hints that a design still needs. They lead to one remedy, so a hint that the design follows
/// also settles the vaguer ones before it. `blamed` may be null.
[[nodiscard]] std::vector<std::string> hints_for(const ScenarioPlan::Part* blamed,
                                                 const std::vector<std::string>& all);

/// True for a hint such as "The kind lists keeps ids", if the design has a part of that kind.
[[nodiscard]] bool introduces_known_kind(const std::string& hint,
                                         const ScenarioPlan& design,
                                         const Question& question);

/// A structure that can be full, with all its servers.
struct DesignRoom {
  std::string key;        ///< below its component
  std::string operation;  ///< of the component, that adds an item; empty: any
  double items = 0;
};

[[nodiscard]] std::vector<DesignRoom> rooms_of(const ComponentModel& component);

}  // namespace napkin::questions
