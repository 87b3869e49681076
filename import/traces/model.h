// The model of a traced system.
//
// An operation has a few shapes. A shape is a sequence of stages, the lanes of a stage run at the
// same time, and a lane is a sequence of calls. The own time of a request is its duration without
// the longest path through these calls, so the parts add up to the traced latency.
// See docs/guides/calibration.md.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "import/traces/facts.h"
#include "import/traces/samples.h"

namespace napkin::traced {

/// Calls of one operation in a row.
struct Item {
  std::size_t operation = 0;
  bool is_awaited = true;
  std::size_t at_once = 1;
  Samples counts{};  ///< one for each request
};

using Lane = std::vector<Item>;
using Stage = std::vector<Lane>;

/// The requests of an operation that make the same calls. Times are in nanoseconds.
struct Shape {
  std::vector<Stage> stages{};
  bool fails = false;
  bool is_rest = false;         ///< all rare shapes together, without their order
  std::size_t held = kNoIndex;  ///< the callee whose connection serves several calls in a row
  bool holds_own_time = false;  ///< most of the own time passes with that connection
  Samples own{};                ///< of each request: the time outside of the callees
  Samples local{};  ///< the part of `own` outside of client spans, which may be CPU time
  std::size_t place = kNoIndex;  ///< the limit that its own time passes, in `Requests::limits`
  double placed = -1;            ///< the mean time with that place; negative: all of `wait`
  Samples work{};                ///< empty: none
  Samples wait{};                ///< empty: none
};

struct Operation {
  std::size_t component = 0;
  std::string traced_name{};
  std::string span_name{};  ///< without the caller and the speed that `traced_name` adds
  std::string name{};       ///< in the scenario
  std::vector<std::size_t> requests{};  ///< with their own spans, if there are any
  std::size_t visits = 0;               ///< all requests
  std::size_t entries = 0;              ///< requests of users
  std::size_t row = kNoIndex;           ///< of the entries, in `Model::rows`
  std::set<std::size_t> queues{};       ///< the components that deliver its requests
  std::set<std::size_t> tolerated{};    ///< callees whose failure does not end a request
  std::vector<Shape> shapes{};          ///< the most frequent one first
  double longest = 0;                   ///< of the calls, as the callers saw them
  double timeout = 0;                   ///< at which failed calls end; 0: not seen
  double queued_before = 0;             ///< the mean of that time of its requests
  double first_work = 0;                ///< CPU time before the calls
  std::size_t cache = kNoIndex;         ///< the objects that it uses, in `Requests::caches`
  CacheAccess::Command command{};       ///< for these

  [[nodiscard]] bool has_calls() const;
};

/// The processor of a component. Without `is_known`, the component only waits.
struct Processor {
  bool is_known = false;
  double cores = 0;        ///< of a replica, whole
  double utilisation = 0;  ///< at the traced load
  double after_reply = 0;  ///< CPU time of a request that no span covers
  bool is_shared = false;  ///< its threads take turns on the cores; an event loop runs in order
};

/// An operation as users call it, and its traced results.
struct EntryRow {
  std::string name{};   ///< in the results of a run
  Samples latencies{};  ///< of successful requests
  std::size_t failed = 0;
};

struct Model {
  std::vector<Operation> operations;
  std::vector<std::size_t> operation_of;  ///< of each request
  std::vector<Processor> processors;      ///< of each component
  std::vector<EntryRow> rows;
  double network = 0;  ///< one way
};

/// With `fast_share` above 0, that share of the requests of each frequent entry gets operations of
/// its own. This keeps the correlation between the times of different components.
[[nodiscard]] Model model_of(const Requests& requests, const Facts& facts, double fast_share);

}  // namespace napkin::traced
