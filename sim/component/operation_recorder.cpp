#include "sim/component/operation_recorder.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

#include "sim/component/component.h"
#include "sim/net/endpoint.h"
#include "sim/net/world.h"
#include "sim/stats/weighting.h"

namespace napkin {

Tally tally_of(const std::array<std::int64_t, kStatusCount>& by_status) {
  Tally tally;
  for (int code = 0; code < kStatusCount; ++code) {
    const std::int64_t count = by_status[static_cast<std::size_t>(code)];
    const auto status = static_cast<Status>(code);
    if (is_answer(status)) {
      tally.completed += count;
    } else if (count > 0) {
      tally.failed[std::string(to_string(status))] += count;
    }
  }
  return tally;
}

OperationRecorder::OperationRecorder(Region& region, std::string component, std::string name)
    : region_(region),
      component_(std::move(component)),
      name_(std::move(name)),
      batches_(region.world().calendar().date_of(region.measured_since())),
      skipped_(region.world().calendar().skipped()),
      traces_kept_({.seed = region.seed()}),
      traces_(traces_kept_),
      sample_({.seed = region.seed()}) {}

OperationRecorder::Place OperationRecorder::begin(Time intended) {
  ++arrived_;
  ++in_flight_;
  arrivals_.add(region_.kernel().now() + skipped_);
  if (free_.empty()) {
    free_.push_back(static_cast<Place>(intended_.size()));
    intended_.push_back(kTimeMax);
  }
  const Place place = free_.back();
  free_.pop_back();
  intended_[place] = intended;
  return place;
}

void OperationRecorder::leave(Place place) {
  --in_flight_;
  intended_[place] = kTimeMax;
  free_.push_back(place);
}

void OperationRecorder::end(Place place, Status status) {
  const Time intended = intended_[place];
  leave(place);
  ++by_status_[static_cast<std::size_t>(status)];
  if (is_answer(status)) {
    count_answer(intended, region_.kernel().now());
  } else {
    count_failure(intended, region_.kernel().now());
  }
}

void OperationRecorder::give_up(Place place) {
  count_failure(intended_[place], region_.kernel().now());
  leave(place);
  ++given_up_;
}

void OperationRecorder::count_answer(Time intended, Time now) {
  const Duration latency = now - intended;
  now += skipped_;
  if (now < answers_.since || now >= answers_.until ||
      answers_.count == answers_.latencies_ns.size()) [[unlikely]] {
    begin_answers(now);
  }
  answers_.latencies_ns[answers_.count++] = latency.count();
  if (latency > kNoticedDelay) [[unlikely]] {
    delayed_spans_.add({now - latency, now});
  }
}

void OperationRecorder::Answers::add_to(Histogram& latency,
                                        BatchSeries& batches,
                                        CounterSeries& completions,
                                        HistogramSeries& latencies) const {
  if (count == 0) {
    return;
  }
  latency.record_all(all());
  batches.latencies.record_all(since, all());
  completions.add(since, static_cast<std::int64_t>(count));
  latencies.record_all(since, all());
}

/// A series only merges its windows, so the answers stay in one window.
void OperationRecorder::begin_answers(Time now) {
  answers_.add_to(latency_, batches_, completions_, latencies_);
  answers_.count = 0;
  answers_.since = Time::min();
  answers_.until = kTimeMax;
  for (const Windows& windows :
       {batches_.latencies.windows(), completions_.windows(), latencies_.windows()}) {
    const Time begin = windows.begin_of(windows.index_of(now));
    answers_.since = std::max(answers_.since, begin);
    answers_.until = std::min(answers_.until, add_checked(begin, windows.width()));
  }
}

void OperationRecorder::count_failure(Time intended, Time now) {
  const Time date = now + skipped_;
  failed_spans_.add({std::min(intended, now) + skipped_, date});
  failures_.add(date);
  batches_.failures.add(date);
}

void OperationRecorder::drop(Time intended, bool is_undelivered) {
  const Time now = region_.kernel().now();
  ++arrived_;
  ++given_up_;
  if (is_undelivered) {
    batches_.failures.add(now + skipped_);
  } else {
    arrivals_.add(now + skipped_);
    count_failure(intended, now);
  }
}

void OperationRecorder::deliver(Time intended, Time arrival) {
  ++arrived_;
  ++by_status_[static_cast<std::size_t>(Status::kOk)];
  arrivals_.add(arrival + skipped_);
  count_answer(intended, arrival);
}

void OperationRecorder::keep_all_traces() {
  traces_kept_.sampled_max = std::numeric_limits<std::size_t>::max();
  traces_ = TraceKeeper(traces_kept_);
}

TraceRef OperationRecorder::open_trace() {
  if (!tracing_) {
    return {};
  }
  return region_.spans().open();
}

void OperationRecorder::close_trace(const TraceRef& trace,
                                    OperationId operation,
                                    Status status,
                                    Time intended) {
  if (trace.trace == 0) {
    return;
  }
  keep_trace(trace,
             {.operation = operation,
              .status = status,
              .sent = intended,
              .ended_at = region_.kernel().now()});
  region_.spans().close(trace);
}

void OperationRecorder::keep_trace(const TraceRef& trace, const HopSpan& span) {
  const TraceKeeper::Candidate request{
      .trace_id = trace.trace,
      .operation = name_,
      .start = span.sent,
      .latency = span.ended_at - span.sent,
      .failed = !is_answer(span.status),
  };
  const RequestSample::Request counted{trace.trace, request.latency, request.failed};
  const bool is_in_sample = sample_.count(counted);
  const bool is_kept = !background_ && traces_.wants(request);
  HopSpan dated = span;  // the windows of objectives follow the calendar
  dated.sent += skipped_;
  dated.ended_at += skipped_;
  const bool is_victim = victims_.count(trace.trace, dated);
  if (!is_in_sample && !is_kept && !is_victim) {
    return;
  }
  SpanLog::Collected below = region_.spans().collect(trace, span.ended_at);
  const bool is_complete = below.complete;
  const CriticalPath path({trace.span, span}, std::move(below));
  if (is_in_sample) {
    sample_.keep(counted, path.parts());
  }
  if (is_victim && is_complete) {
    victims_.keep(trace.trace, path);
  }
  if (is_kept) {
    Trace whole = trace_of(path, request);
    whole.spans_dropped = is_complete ? 0 : 1;
    traces_.keep(std::move(whole));
  }
}

Trace OperationRecorder::trace_of(const CriticalPath& path,
                                  const TraceKeeper::Candidate& request) const {
  Trace trace;
  trace.trace_id = request.trace_id;
  trace.operation = name_;
  trace.start = request.start;
  trace.latency = request.latency;
  trace.failed = request.failed;
  for (std::size_t hop = 0; hop < path.hops().size(); ++hop) {
    trace.spans.push_back(span_of(path, hop));
  }
  return trace;
}

TraceSpan OperationRecorder::span_of(const CriticalPath& path, std::size_t hop) const {
  const CriticalPath::Hop& called = path.hops()[hop];
  const CriticalPath::Causes& time = path.own_time(hop);
  const auto time_for = [&time](TimeCause cause) { return time[static_cast<std::size_t>(cause)]; };
  TraceSpan span;
  span.span_id = called.number;
  span.parent_id = called.span.parent;
  span.component = name_of(component_of(called.span));
  span.address = called.span.endpoint == nullptr ? span.component : called.span.endpoint->address();
  span.operation = region_.world().operations().name(called.span.operation);
  span.start = called.span.sent;
  span.end = called.span.ended_at;
  span.queue_wait = time_for(TimeCause::kWaiting);
  span.work = time_for(TimeCause::kWork) + time_for(TimeCause::kDelay);
  span.network = time_for(TimeCause::kNetwork) + time_for(TimeCause::kUnexplained);
  span.retry = time_for(TimeCause::kRetry);
  span.timeout = time_for(TimeCause::kTimeout);
  span.status = to_string(called.span.status);
  return span;
}

/// The name of a component; that of the users without one.
std::string OperationRecorder::name_of(const Target* component) const {
  const auto* const named = dynamic_cast<const Component*>(component);
  return named == nullptr ? component_ : named->name();
}

std::optional<TimeSpent> OperationRecorder::time_spent(double quantile) const {
  TimeSpent spent{.quantile = quantile};
  std::map<std::pair<std::string, TimeCause>, double> sums;
  double weights = 0;
  for (const auto& [kept, weight] : sample_.near(quantile)) {
    ++spent.requests;
    spent.failed += kept->request.failed ? 1 : 0;
    weights += weight;
    for (const CriticalPath::Part& part : kept->parts) {
      const double time_ns = weight * static_cast<double>(part.time.count());
      sums[{name_of(part.component), part.cause}] += time_ns;
    }
  }
  if (spent.requests == 0) {
    return std::nullopt;
  }
  for (const auto& [place, sum] : sums) {
    spent.parts.push_back({place.first, place.second, sum / weights});
    spent.nanoseconds += sum / weights;
  }
  std::ranges::sort(spent.parts, [](const TimePart& left, const TimePart& right) {
    return std::tie(right.nanoseconds, left.component, left.cause) <
           std::tie(left.nanoseconds, right.component, right.cause);
  });
  return spent;
}

std::vector<Victim> OperationRecorder::victims() const {
  return victims_.victims(name_, {.component = component_, .region = region_.name()});
}

void OperationRecorder::skip(const Jump& jump, const Tally& tally, const Histogram& latency) {
  answers_.add_to(latency_, batches_, completions_, latencies_);
  answers_ = {};
  skipped_ += jump.skipped;
  skipped_tally_.merge(tally);
  skipped_latency_.merge(latency);
  spread(tally.arrived, jump.since, jump.until(), arrivals_);
  spread(tally.completed, jump.since, jump.until(), completions_);
  spread(tally.arrived - tally.completed, jump.since, jump.until(), failures_);
  spread(latency, jump.since, jump.until(), latencies_);
}

void OperationRecorder::restart_statistics() {
  skipped_tally_ = {};
  skipped_latency_.clear();
  victims_.clear();
  answers_.add_to(latency_, batches_, completions_, latencies_);
  answers_ = {};
  arrived_ = in_flight_;
  given_up_ = 0;
  by_status_.fill(0);
  latency_.clear();
  batches_ = BatchSeries(region_.measured_since() + skipped_);
  traces_ = TraceKeeper(traces_kept_);
  sample_ = RequestSample({.seed = region_.seed()});
}

Evidence OperationRecorder::evidence() const {
  Evidence evidence;
  evidence.arrived = arrived_;
  evidence.latency = latency_;
  evidence.latency.record_all(answers_.all());
  evidence.completed = evidence.latency.count();
  evidence.failed = arrived_ - in_flight_ - evidence.completed;
  evidence.open = open();
  return evidence;
}

Histogram OperationRecorder::open() const {
  Histogram ages{3};
  const Time now = region_.kernel().now();
  for (const Time intended : intended_) {
    if (intended != kTimeMax) {
      ages.record(std::max(now - intended, Duration::zero()).count());
    }
  }
  return ages;
}

Tally OperationRecorder::tally() const {
  Tally tally = tally_of(by_status_);
  tally.arrived = arrived_;
  tally.in_flight = in_flight_;
  tally.dropped = given_up_;
  return tally;
}

OperationResult OperationRecorder::result() const {
  OperationResult result;
  result.name = name_;
  result.closed_loop = closed_loop_;
  result.in_background = background_;
  result.tally = tally();
  result.batches = batches_;
  result.latency = latency_;
  result.open = open();
  result.arrivals = arrivals_;
  result.completions = completions_;
  result.failures = failures_;
  result.latencies = latencies_;
  result.failed_spans = failed_spans_;
  result.delayed_spans = delayed_spans_;
  result.repeated = repeated_;
  answers_.add_to(result.latency, result.batches, result.completions, result.latencies);
  result.batches.align();
  if (skipped_ > 0s) {
    result.tally.merge(skipped_tally_);
    result.latency.merge(skipped_latency_);
  }
  // Thousands of replications may be kept.
  result.latency.compact();
  result.latencies.compact();
  result.batches.latencies.compact();
  return result;
}

}  // namespace napkin
