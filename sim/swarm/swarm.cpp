#include "sim/swarm/swarm.h"

#include <atomic>
#include <mutex>

#include "sim/base/parallel.h"

namespace napkin {

namespace {

/// Adds the outcomes to the report in the order of their seeds.
class OrderedReport {
 public:
  explicit OrderedReport(const SwarmOptions& options) : options_(options) {}

  /// False once the swarm must end.
  [[nodiscard]] bool goes_on() const { return goes_on_; }

  void add(std::uint64_t number, TrialOutcome outcome) {
    const std::lock_guard lock(mutex_);
    waiting_.emplace(number, std::move(outcome));
    while (needs_more() && waiting_.contains(report_.seeds)) {
      auto next = waiting_.extract(report_.seeds);
      report_.add(options_.first_seed + next.key(), std::move(next.mapped()));
    }
    const bool is_wanted = !options_.go_on || options_.go_on(++done_);
    report_.is_complete = report_.is_complete && is_wanted;
    goes_on_ = goes_on_ && is_wanted && needs_more();
  }

  [[nodiscard]] SwarmReport take() { return std::move(report_); }

 private:
  [[nodiscard]] bool needs_more() const {
    return report_.failed < options_.failures_max && report_.effort < options_.effort;
  }

  const SwarmOptions& options_;
  std::mutex mutex_;
  std::atomic<bool> goes_on_ = true;
  std::map<std::uint64_t, TrialOutcome> waiting_;  // for an earlier seed
  std::uint64_t done_ = 0;
  SwarmReport report_;
};

}  // namespace

void SwarmReport::add(std::uint64_t seed, TrialOutcome outcome) {
  ++seeds;
  effort += outcome.effort;
  is_complete = is_complete && outcome.is_complete;
  has_fault = has_fault || outcome.has_fault;
  has_defect = has_defect || outcome.is_defect;
  for (const auto& [name, count] : outcome.events) {
    events[name] += count;
  }
  if (!outcome.is_complete && stopped++ == 0) {
    stopped_reason = outcome.incomplete_reason;
  }
  for (const std::string& objective : outcome.missed_anyway) {
    ++missed_anyway[objective];
  }
  for (const std::string& subject : outcome.unjudged) {
    ++unjudged[subject];
  }
  if (!outcome.broken.empty()) {
    ++failed;
    if (failures.size() < kFailuresKept) {
      failures.push_back({seed, std::move(outcome.broken), std::move(outcome.explanation)});
    }
  } else if (outcome.is_undecided) {
    ++undecided;
  }
}

SwarmReport run_swarm(const TrialSource& trials, const SwarmOptions& options) {
  return run_swarm([&trials](std::uint64_t seed) { return trials.run(trials.draw(seed)); },
                   options);
}

SwarmReport run_swarm(const std::function<TrialOutcome(std::uint64_t seed)>& trial,
                      const SwarmOptions& options) {
  OrderedReport report(options);
  const auto add = [&report](std::size_t number, TrialOutcome outcome) {
    report.add(number, std::move(outcome));
  };
  const auto goes_on = [&report](std::size_t) { return report.goes_on(); };
  if (options.run_elsewhere) {
    options.run_elsewhere(add, goes_on);
  } else {
    run_in_parallel(
        options.seeds,
        options.threads,
        [&](std::size_t number) { add(number, trial(options.first_seed + number)); },
        goes_on);
  }
  return report.take();
}

}  // namespace napkin
