#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/stats/batches.h"
#include "sim/stats/calendar.h"
#include "sim/stats/cause.h"
#include "sim/stats/data_move.h"
#include "sim/stats/decision.h"
#include "sim/stats/default_in_force.h"
#include "sim/stats/episode.h"
#include "sim/stats/estimate.h"
#include "sim/stats/evidence.h"
#include "sim/stats/histogram.h"
#include "sim/stats/kept_trace.h"
#include "sim/stats/measure_name.h"
#include "sim/stats/notice.h"
#include "sim/stats/replay.h"
#include "sim/stats/resource_result.h"
#include "sim/stats/series.h"
#include "sim/stats/slow_process.h"
#include "sim/stats/time_cause.h"
#include "sim/stats/timeline_event.h"
#include "sim/stats/transfers.h"
#include "sim/stats/verdict.h"
#include "sim/stats/volumes.h"

namespace napkin {

/// The result of a run. Every report is a pure function of it. It contains nothing that depends on
/// the machine (see RunPerformance for that): the same scenario and seed give an equal RunResult
/// everywhere. Simulated times are nanoseconds since the start of the run. Texts from the scenario
/// are raw, so each report must escape them. Every field has an initializer, for designated
/// initializers.

/// Failures by kind, such as "time_out", "refused", "reset", "overloaded", "rate_limited".
using FailureCounts = std::map<std::string, std::int64_t, std::less<>>;

/// The outcomes of requests since the warm-up: arrived = completed + failed + dropped + in flight.
struct Tally {
  std::int64_t arrived = 0;    // includes requests in flight at the end of the warm-up
  std::int64_t completed = 0;  // successful requests
  FailureCounts failed{};      // answered with a failure, by kind
  std::int64_t dropped = 0;    // requests that were given up without a reply
  std::int64_t in_flight = 0;  // at the end of the run

  [[nodiscard]] std::int64_t failed_total() const;

  [[nodiscard]] std::int64_t finished() const { return completed + failed_total() + dropped; }

  /// The share of failed and dropped requests among finished ones, 0..1; 0 if none finished.
  [[nodiscard]] double error_ratio() const;

  /// Whether every request has exactly one outcome.
  [[nodiscard]] bool balances() const { return arrived == finished() + in_flight; }

  void merge(const Tally& other);

  friend bool operator==(const Tally&, const Tally&) = default;
};

/// An estimate of one property of an operation: "mean", "p50", "p90", "p99", "p999" (ns, of the
/// latency), "rate" (1/s) or "error_ratio" (ratio).
struct NamedEstimate {
  std::string name{};
  std::string unit{};
  Estimate estimate{};

  friend bool operator==(const NamedEstimate&, const NamedEstimate&) = default;
};

/// One part of the latency of requests.
struct TimePart {
  std::string component{};  // where the time was spent; all users count as one component
  TimeCause cause = TimeCause::kWork;
  double nanoseconds = 0.0;  // mean over requests

  friend bool operator==(const TimePart&, const TimePart&) = default;
};

/// Where requests with a latency near a percentile spent their time: the mean over an even sample
/// of them, along the critical path of each request.
struct TimeSpent {
  double quantile = 0.0;      // 0.99 for p99
  std::int64_t requests = 0;  // in the sample
  std::int64_t failed = 0;   // part of `requests`; a failed request counts as slower than any other
  double nanoseconds = 0.0;  // mean latency of the sample, the sum of `parts`
  std::vector<TimePart> parts{};  // the longest first

  friend bool operator==(const TimeSpent&, const TimeSpent&) = default;
};

/// One operation as its users see it, from the intended start to the end.
struct OperationResult {
  std::string name{};  // "send_message"
  // Whether its users wait for each reply before the next request. When the system stalls, they
  // send fewer requests, so percentiles look better than they are.
  bool closed_loop = false;
  Tally tally{};
  Histogram latency{3};  // nanoseconds, completed requests
  Histogram open{3};     // time since arrival of requests open at the end, ns
  CounterSeries arrivals{};
  CounterSeries completions{};
  CounterSeries failures{};     // failed and dropped
  HistogramSeries latencies{};  // nanoseconds, completed requests, by time of completion
  SpanSeries failed_spans{};    // from the start to the end of failed and dropped requests
  SpanSeries delayed_spans{};   // the same for answers that took longer than kNoticedDelay
  Mishaps undelivered{};        // messages to users that found no working connection
  Mishaps repeated{};           // deliveries of a message that a consumer had before
  BatchSeries batches{};        // the measured time in intervals, for estimates
  std::vector<NamedEstimate> estimates{};
  std::string mean_withheld{};          // why the mean never has an interval; may be empty
  std::vector<TimeSpent> time_spent{};  // by quantile; empty if no requests were traced
  bool in_background = false;           // the work of a consumer; in no result file

  /// Adds the measurements of another component or replication.
  void merge(const OperationResult& other);

  /// All data, as the evidence of a measure.
  [[nodiscard]] Evidence evidence() const;

  /// The number of open requests that are overdue, see Evidence.
  [[nodiscard]] std::int64_t overdue() const { return evidence().overdue(); }

  /// Null if the estimate does not exist.
  [[nodiscard]] const Estimate* find_estimate(std::string_view estimate) const;

  friend bool operator==(const OperationResult&, const OperationResult&) = default;
};

/// One operation at one instance, with its traffic, failures and latency.
struct InstanceOperation {
  std::string name{};  // "get"
  Tally tally{};
  Histogram latency{3};       // nanoseconds from arrival to reply, completed requests
  std::uint64_t top_key = 0;  // the most frequent key in the first replication; in no result file
  double top_key_share = 0;   // a lower bound of its share of the requests; 0: unknown
  Volume volume{};

  friend bool operator==(const InstanceOperation&, const InstanceOperation&) = default;
};

/// A named value with a unit, of an instance ("hit_ratio") or of the run ("lost(messages)").
struct NamedValue {
  std::string name{};
  double value = 0.0;
  std::string unit{};                  // "messages", "B", "ratio", "ns"; empty for a pure number
  Pooling pooling = Pooling::kLatest;  // how replications are combined
  double size = 1.0;                   // the denominator of a ratio
  Direction direction = Direction::kNeither;  // of a value of the run; in no result file

  friend bool operator==(const NamedValue&, const NamedValue&) = default;
};

/// One replica, shard or node of a component.
struct InstanceResult {
  std::string address{};  // "threads.shard[3].primary"
  std::vector<ResourceResult> resources{};
  std::vector<InstanceOperation> operations{};
  std::vector<NamedValue> values{};
  std::vector<std::string> notes{};  // "killed at 20s"
  std::string label{};               // the last note without its details; in no result file

  /// The resource with the highest utilisation, the first of equals; null if there is none.
  [[nodiscard]] const ResourceResult* busiest_resource() const;

  /// All operations together.
  [[nodiscard]] Tally tally() const;

  friend bool operator==(const InstanceResult&, const InstanceResult&) = default;
};

/// A main measure of a component over time.
struct NamedSeries {
  std::string name{};  // "lag"
  std::string unit{};
  std::vector<std::int64_t> times_ns{};
  std::vector<double> values{};

  friend bool operator==(const NamedSeries&, const NamedSeries&) = default;
};

/// A component of the scenario with its instances, in the order of the scenario.
struct ComponentResult {
  std::string name{};      // "threads"
  std::string kind{};      // "sql"
  std::string layout{};    // arrangement of its instances: "16 shards x 2"; empty for a single one
  FailureCounts caused{};  // failed calls caused by it, as its callers saw them
  std::vector<InstanceResult> instances{};
  std::set<std::pair<std::string, std::string>> calls{};  // component and operation that it calls
  std::vector<NamedSeries> series{};
  std::map<std::string, std::int64_t>
      sent{};                     // requests of its users by operation; in no result file
  Transfers transfers{};          // since the warm-up; in no result file
  Tally one_way{};                // messages that were sent to it; `failed` are the dropped ones
  std::string common_name{};      // of its copies in all regions; in no result file
  std::string region{};           // or its place; empty if it spans regions; in no result file
  std::vector<Sender> senders{};  // in no result file
  std::vector<std::string> replaceable{};  // see Component; in no result file
  std::vector<DataMove> moves{};           // of the first replication
  Handouts handouts{};
  std::vector<CacheFill> caches{};  // itself or those that it holds, in the first replication
  /// The milliseconds that its requests have waited for each callee; in no result file.
  std::map<std::string, CounterSeries> awaited{};

  /// The arrivals at all its instances, and the failures that it has caused.
  [[nodiscard]] Tally calls_to_it() const;

  friend bool operator==(const ComponentResult&, const ComponentResult&) = default;
};

/// The values of single replications, of which some keep a limit and others do not.
struct RunSpread {
  double lowest = 0;
  double highest = 0;  // infinite for a percentile among failed requests
  std::uint32_t runs = 0;
  std::uint32_t missed = 0;

  friend bool operator==(const RunSpread&, const RunSpread&) = default;
};

/// An expectation and its result.
struct ExpectationResult {
  std::string text{};  // "p99(send_message) < 200ms"
  SourcePosition position{};
  std::optional<double> value{};   // measured; none: no samples
  std::optional<double> lowest{};  // 95 % interval of the value, if there is one
  std::optional<double> highest{};
  std::string comparison{};  // "<"
  double limit = 0.0;
  std::string unit{};  // of value and limit: "ns", "ratio", "1/s", "messages"
  Verdict verdict = Verdict::kInconclusive;
  std::string reason{};     // why it was missed or is inconclusive; may be empty if met
  bool failed = false;      // the percentile falls among failed requests, so there is no value
  double times_longer = 0;  // about how many times longer a run must be to decide; 0: does not help
  MeasureName measure{};    // in no result file; empty for an event that did not happen
  std::optional<double> failed_share{};  // set if `failed` and missed; in no result file
  std::optional<RunSpread> spread{};     // if the system changes by plan, and the runs disagree
  std::optional<NoticeCode> invalid{};   // why the runs have not tested it; in no result file

  friend bool operator==(const ExpectationResult&, const ExpectationResult&) = default;
};

/// A published statement, compared with the simulation. A refuted claim is a finding, not an error.
struct ClaimResult {
  std::string says{};     // "one MySQL server holds about 1k queries per second"
  std::string source{};   // "A: choice of database"
  std::string measure{};  // "max_throughput(threads.shard[0])"
  SourcePosition position{};
  std::optional<double> value{};   // measured; none: no samples
  std::optional<double> lowest{};  // 95 % interval of the value, if there is one
  std::optional<double> highest{};
  std::string relation{"about"};  // relation to the claimed value: "about", "at_least", "at_most"
  double claimed = 0.0;
  double tolerance = 0.0;  // ratio: 0.5 is within 50 %
  std::string unit{};
  ClaimVerdict verdict = ClaimVerdict::kInconclusive;
  std::string reason{};                 // why not confirmed
  bool failed = false;                  // as for expectations
  double times_longer = 0;              // as for expectations
  std::optional<ClaimVerdict> known{};  // the verdict that the scenario expects
  bool is_estimated = false;            // the value is a line of the estimate, and not measured

  /// Whether a check passes: the verdict equals the expected one, or, if none is given, the claim
  /// is not refuted.
  [[nodiscard]] Verdict checked() const;

  friend bool operator==(const ClaimResult&, const ClaimResult&) = default;
};

/// A prediction of queueing theory and the measured value.
struct TheoryResult {
  std::string what{};  // "mean time at db"
  double predicted = 0.0;
  double measured = 0.0;
  std::string unit{};   // "ns", "ratio"
  std::string basis{};  // "M/M/1"

  friend bool operator==(const TheoryResult&, const TheoryResult&) = default;
};

/// An invariant that the run checked: conservation of requests, Little's law.
struct AuditLine {
  std::string name{};
  bool ok = true;
  std::string detail{};

  friend bool operator==(const AuditLine&, const AuditLine&) = default;
};

/// The scenario of a run.
struct ScenarioIdentity {
  std::string name{};
  std::string about{};
  std::string file_name{};
  std::string hash{};                   // SHA-256 of the effective scenario, 64 hex digits
  std::vector<std::string> settings{};  // overrides from the command line: "web.replicas=8"

  friend bool operator==(const ScenarioIdentity&, const ScenarioIdentity&) = default;
};

/// One of the runs that a result covers.
struct ReplicationResult {
  std::uint32_t number = 0;
  std::string fingerprint{};
  std::uint64_t events = 0;
  std::vector<NamedValue> values{};  // its own measurements: "p99(send)", in ns

  friend bool operator==(const ReplicationResult&, const ReplicationResult&) = default;
};

/// A time of a run in which the same servers carry the same kind of load.
struct RunState {
  std::chrono::nanoseconds since{};  // when the system has reacted to the last event
  std::chrono::nanoseconds until{};
  std::string name{};  // "without web[0]"; empty for the system as it is written

  friend bool operator==(const RunState&, const RunState&) = default;
};

/// A line that a script has printed.
struct PrintedLine {
  std::chrono::nanoseconds time{};
  std::string text;

  friend bool operator==(const PrintedLine&, const PrintedLine&) = default;
};

struct RunResult {
  static constexpr int kSchemaVersion = 1;

  int schema_version = kSchemaVersion;
  std::string tool_version{};  // "0.1.0"
  ScenarioIdentity scenario{};
  std::uint64_t seed = 0;
  std::uint32_t replication = 0;                // the first replication in this result, from 0
  std::uint32_t replications = 1;               // number of replications; counts are sums over them
  std::vector<ReplicationResult> replicated{};  // one for each replication, in order
  std::chrono::nanoseconds duration{};          // simulated time, including warm-up
  std::chrono::nanoseconds warm_up{};           // not measured
  bool warm_up_refused = false;                 // the run is too short to find the warm-up
  std::string stopping_rule{};                  // the rule in `until` and its result; may be empty
  std::string warm_up_rule{};                   // "as written", or the rule that chose the warm-up
  bool steady = true;  // no planned changes during the measurement: no timeline, constant load
  bool has_constant_load = true;  // no curve and no spike; in no result file
  bool complete = true;
  std::string incomplete_reason{};  // "stopped by max_events"; empty when complete
  bool lacks_memory = false;        // that was the reason; in no result file
  std::string fingerprint{};        // hash over every executed event, hex digits
  std::uint64_t events = 0;
  std::uint64_t events_pending_maximum = 0;
  Notices notices{};  // of all replications
  std::vector<DefaultInForce> defaults{};
  double default_zone_latency_ns = 0;  // 0 if the scenario sets or needs none; in no result file
  std::vector<OperationResult> operations{};
  std::vector<ComponentResult> components{};
  /// The arrivals at each component outside of the system, and the failures that its callers saw,
  /// in the first replication; in no result file.
  std::map<std::string, Tally> outside_calls{};
  std::vector<MeasureRecord> evidence{};  // for the measures in the scenario; in no report
  std::vector<NamedValue> values{};       // "lost(messages)"
  std::vector<Overload> overloads{};
  Standard standard = Standard::kRun;  // of the command that asked for it; in no result file
  /// The real system has missed its objectives at this rate of requests, although it had no less
  /// capacity and no more load than this run; in no result file.
  std::optional<double> really_failed_at{};
  /// The phases that are pending at the end of the first replication; in no result file.
  std::vector<SlowProcess> slow_processes{};
  /// The times at which steps begin to act otherwise, because they test `now`; in no result file.
  std::vector<std::chrono::nanoseconds> turns{};
  LaterRun later_run{};  // its events are not among `events`
  Skipping skipping{};
  std::optional<Bottleneck> bottleneck{};
  std::vector<Victim> victims{};  // of the first replication; in no result file
  std::vector<Cause> causes{};    // by the urgency of their objectives
  std::vector<TimelineEvent> timeline{};
  std::vector<Episode> episodes{};  // by time
  /// Episodes are known from this time on. Nothing if too few requests came before the last event.
  std::optional<std::chrono::nanoseconds> episodes_since{};
  std::vector<RunState> states{};  // those that last, if the system changes; in no result file
  std::vector<ComponentDecision> decisions{};  // of the first replication, by time
  std::int64_t decisions_left_out = 0;
  std::vector<ExpectationResult> expectations{};
  std::vector<ClaimResult> claims{};
  std::vector<TheoryResult> theory{};
  std::vector<AuditLine> audit{};
  std::vector<Trace> traces{};
  Replay replay{};                      // of the first replication; only in the page
  std::vector<PrintedLine> printed{};   // by the scripts of the first replication
  std::vector<NamedSeries> reported{};  // likewise

  /// The texts of the notices for the field `warnings`.
  [[nodiscard]] std::vector<std::string> warnings() const;

  /// The measured time: the duration without the warm-up, never negative.
  [[nodiscard]] std::chrono::nanoseconds measured() const;

  /// The part of the duration that a replication has not skipped.
  [[nodiscard]] std::chrono::nanoseconds simulated() const { return duration - skipping.skipped; }

  /// `count` per measured second and replication; 0 if nothing was measured.
  [[nodiscard]] double per_second(std::int64_t count) const;

  friend bool operator==(const RunResult&, const RunResult&) = default;
};

/// Data that depends on the machine and differs between runs. It never enters the deterministic
/// part of a report.
struct RunPerformance {
  double wall_seconds = 0.0;
  double events_per_second = 0.0;
  std::int64_t memory_peak_bytes = 0;
  int threads = 1;
};

}  // namespace napkin
