#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "reports/call_graph.h"
#include "sim/stats/operation_windows.h"
#include "sim/stats/run_result.h"

namespace napkin::reports::html {

/// An instance with its busiest resource. Points into the result.
struct Server {
  const ComponentResult* component = nullptr;
  const InstanceResult* instance = nullptr;
  const ResourceResult* resource = nullptr;
  double level = 0;  ///< busy share, see level_of
  bool is_overloaded = false;
};

/// An event of the timeline that begins or ends during the run.
struct Band {
  std::chrono::nanoseconds since{};
  std::chrono::nanoseconds until{};  ///< equal to `since` for a moment
  std::string text;                  ///< "rows primary is down"; raw
};

/// A result with everything that several sections of the page need. Points into the result.
struct RunView {
  const RunResult* result = nullptr;
  const OperationResult* operation = nullptr;  ///< the one in question; null if there is none
  const OperationResult* traced = nullptr;     ///< the same, or the first one with traces; or null
  std::vector<OperationWindow> windows;        ///< of the operation in question
  std::vector<Server> servers;                 ///< overloaded ones first, then by level
  std::vector<Band> bands;
  std::vector<std::string> conditions;  ///< events that last for the whole run: "web 1 is slow"
  CallGraph graph;
};

[[nodiscard]] RunView view_of(const RunResult& result);

/// The address of an instance in words: "rows.shard[3].node[1]" is "rows shard 3 node 1". Omits the
/// parts that all instances of the component share.
[[nodiscard]] std::string place_name(const RunResult& result, const std::string& address);

/// Replaces the addresses of the busiest and of overloaded instances in a text by their names.
[[nodiscard]] std::string with_place_names(const RunView& view, std::string text);

/// "full" from 90% busy, "warm" from 70%, else "calm": the suffix of a class in style.css.
[[nodiscard]] const char* heat_of(double level);

/// An objective as a sentence: "99% of view requests finish within 60ms"; else as written.
[[nodiscard]] std::string in_words(const ExpectationResult& objective);

}  // namespace napkin::reports::html
