#pragma once

#include <array>     // array
#include <cstddef>   // size_t
#include <cstdint>   // int64_t
#include <optional>  // optional
#include <span>      // span
#include <string>    // string
#include <vector>    // vector

#include "sim/component/request_sample.h"
#include "sim/component/victim_sample.h"
#include "sim/net/region.h"
#include "sim/net/request.h"
#include "sim/stats/batches.h"
#include "sim/stats/evidence.h"
#include "sim/stats/run_result.h"
#include "sim/stats/series.h"
#include "sim/stats/trace_keeper.h"

namespace napkin {

/// The outcomes of requests, from the number of replies with each status.
[[nodiscard]] Tally tally_of(const std::array<std::int64_t, kStatusCount>& by_status);

/// Measures an operation as its users see it, from the intended start to the end. Expectations use
/// these values.
///
/// arrived = answered + failed + given up + in flight, at any time; each is counted apart.
class OperationRecorder {
 public:
  /// `component` contains the users.
  OperationRecorder(Region& region, std::string component, std::string name);

  [[nodiscard]] const std::string& name() const { return name_; }

  /// The index of a request among those in flight.
  using Place = std::uint32_t;

  /// A request has begun that was due at `intended`.
  Place begin(Time intended);
  void end(Place place, Status status);
  /// The caller of the request is gone.
  void give_up(Place place);
  /// Counts a message that arrives at `arrival`: a request that begins and ends at once.
  void deliver(Time intended, Time arrival);

  /// Counts a message that will never arrive. The series of failures leave out one that
  /// `OperationResult::undelivered` has, so that it is in one episode only.
  void drop(Time intended, bool is_undelivered);

  /// Marks requests that its component sends.
  void set_sent() { sent_ = true; }

  [[nodiscard]] bool is_sent() const { return sent_; }

  /// A consumer has got a message again at this time.
  void count_repeated(Time time) { repeated_.add(time + skipped_); }

  /// Marks a closed loop: users wait for each reply before their next request.
  void set_closed_loop() { closed_loop_ = true; }

  /// Marks work that other requests cause later. An operation of users with the same name is
  /// reported instead.
  void set_background() { background_ = true; }

  [[nodiscard]] bool is_background() const { return background_; }

  /// Whether the spans of requests are collected.
  void set_tracing(bool on) { tracing_ = on; }

  /// Keeps the traces of all requests instead of some. Call it before the first one.
  void keep_all_traces();

  /// A new trace, untraced when tracing is off.
  [[nodiscard]] TraceRef open_trace();
  /// Ends a trace. Keeps it if it is one of the slowest, failed, or sampled. Near each percentile,
  /// also keeps where some requests spent their time.
  void close_trace(const TraceRef& trace, OperationId operation, Status status, Time intended);

  /// Keeps a sample of the traced requests that the rule names. Call it before the first one.
  void watch(const VictimSample::Rule& rule) { victims_.add(rule); }

  [[nodiscard]] std::vector<Victim> victims() const;

  [[nodiscard]] const VictimSample& victim_sample() const { return victims_; }

  /// The calendar has jumped. The other arguments are the outcomes that are estimated for that
  /// time.
  void skip(const Jump& jump, const Tally& tally, const Histogram& latency);

  void restart_statistics();

  /// The requests that were really simulated.
  [[nodiscard]] Tally tally() const;

  /// It includes the skipped time, and its series follow the calendar.
  [[nodiscard]] OperationResult result() const;

  /// Everything since the last restart of statistics, with the requests that are open now.
  [[nodiscard]] Evidence evidence() const;

  [[nodiscard]] const TraceKeeper& traces() const { return traces_; }

  /// Where the requests near a percentile spent their time; nothing if none were traced.
  [[nodiscard]] std::optional<TimeSpent> time_spent(double quantile) const;

  [[nodiscard]] std::int64_t in_flight() const { return in_flight_; }

 private:
  /// The latest answers, which are in one window of each series. An answer is recorded only here at
  /// first. The histograms and series then count many answers at a time.
  struct Answers {
    Time since{0};
    Time until{0};
    std::size_t count = 0;
    std::array<std::int64_t, 64> latencies_ns{};

    [[nodiscard]] std::span<const std::int64_t> all() const { return {latencies_ns.data(), count}; }

    void add_to(Histogram& latency,
                BatchSeries& batches,
                CounterSeries& completions,
                HistogramSeries& latencies) const;
  };

  /// How long the requests in flight have waited so far, in nanoseconds.
  [[nodiscard]] Histogram open() const;
  void leave(Place place);
  void count_answer(Time intended, Time now);
  void count_failure(Time intended, Time now);
  void begin_answers(Time now);
  void keep_trace(const TraceRef& trace, const HopSpan& span);
  [[nodiscard]] Trace trace_of(const CriticalPath& path,
                               const TraceKeeper::Candidate& request) const;
  [[nodiscard]] std::string name_of(const Target* component) const;
  [[nodiscard]] TraceSpan span_of(const CriticalPath& path, std::size_t hop) const;

  Region& region_;
  std::string component_;
  std::string name_;
  std::int64_t arrived_ = 0;
  std::int64_t in_flight_ = 0;
  std::vector<Time> intended_;  // by index; kTimeMax if free
  std::vector<Place> free_;
  std::int64_t given_up_ = 0;
  std::array<std::int64_t, kStatusCount> by_status_{};
  Answers answers_;
  Histogram latency_{3};
  BatchSeries batches_;
  CounterSeries arrivals_;
  CounterSeries completions_;
  CounterSeries failures_;
  HistogramSeries latencies_;
  SpanSeries failed_spans_;
  SpanSeries delayed_spans_;
  Mishaps repeated_;
  Duration skipped_{0};  // the lead of the calendar
  Tally skipped_tally_;
  Histogram skipped_latency_{3};
  TraceKeeper::Options traces_kept_;
  TraceKeeper traces_;
  RequestSample sample_;
  VictimSample victims_;
  bool tracing_ = false;
  bool closed_loop_ = false;
  bool background_ = false;
  bool sent_ = false;
};

}  // namespace napkin
