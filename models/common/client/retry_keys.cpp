#include "models/common/client/retry_keys.h"

#include <fmt/format.h>

#include "models/common/client/server_health.h"
#include "sim/base/quantity.h"

// In the namespace of the struct, which belongs to the algorithms, so that the compiler finds it.
namespace napkin::algorithms {

namespace {

void declare_waits(Declaration<RetrySchedule::Options>& keys) {
  keys.duration("base", &RetrySchedule::Options::base)
      .otherwise("100ms")
      .help("wait before the first retry")
      .setting()
      .more("failures", "a retry comes later")
      .less("failures", "retries come in a burst")
      .usual("1ms", "1min")
      .role(KeyRole::kRetryWait);
  keys.duration("increment", &RetrySchedule::Options::increment)
      .otherwise("100ms")
      .acts_with("backoff", {"incremental"})
      .help("with incremental: added to the wait after each retry")
      .setting()
      .role(KeyRole::kRetryWait);
  keys.number("multiplier", &RetrySchedule::Options::multiplier)
      .at_least(1)
      .otherwise("2")
      .acts_with("backoff", {"exponential"})
      .help("with exponential: factor between one wait and the next")
      .setting()
      .usual("1", "10");
  keys.duration("cap", &RetrySchedule::Options::cap)
      .otherwise("20s")
      .help("the longest wait")
      .setting()
      .usual("10ms", "1h")
      .role(KeyRole::kRetryWait);
}

}  // namespace

void declare(Declaration<RetrySchedule::Options>& keys) {
  keys.about("How a failed call is retried");
  keys.choice<Backoff>("backoff",
                       &RetrySchedule::Options::backoff,
                       {{"none", Backoff::kNone},
                        {"immediate", Backoff::kImmediate},
                        {"fixed", Backoff::kFixed},
                        {"incremental", Backoff::kIncremental},
                        {"exponential", Backoff::kExponential}})
      .otherwise("exponential")
      .help("how the wait grows from one retry to the next")
      .setting()
      .structural("none");  // it means no retries, which `retries: 0` says more plainly
  keys.choice<Jitter>("jitter",
                      &RetrySchedule::Options::jitter,
                      {{"none", Jitter::kNone},
                       {"full", Jitter::kFull},
                       {"equal", Jitter::kEqual},
                       {"decorrelated", Jitter::kDecorrelated}})
      .otherwise("full")
      .help("how the wait is randomised, so that callers do not retry at the same time")
      .setting()
      .to("full", "", "some retries come sooner")
      .from("none");
  keys.count("retries", &RetrySchedule::Options::retries_max)
      .at_most(1000)
      .otherwise("3")
      .role(KeyRole::kRetries)
      .help("attempts after the first one")
      .setting()
      .less("timeouts", "a short fault reaches the users")
      .more("failures", "retries add load in an overload")
      .usual("", "10k")
      .lumps(Lumping::kSteady);
  declare_waits(keys);
  keys.check([](const RetrySchedule::Options& options, const KeyPlaces& places) {
    if (options.cap < options.base) {
      places.conflict(fmt::format("cap is less than base: found {} and {}",
                                  format_quantity(options.cap),
                                  format_quantity(options.base)),
                      {"cap", options.base},
                      {"base", options.cap});
    }
    if (options.jitter == Jitter::kDecorrelated && options.backoff != Backoff::kExponential) {
      places.error("jitter",
                   "decorrelated jitter needs exponential backoff",
                   "write backoff: exponential, or jitter: full");
    }
  });
}

}  // namespace napkin::algorithms

namespace napkin::components {

void declare(Declaration<RetryKeys>& keys) {
  keys.about("How a failed call is retried");
  keys.topic("retry");
  keys.include(&RetryKeys::schedule);
  keys.key("after", &RetryKeys::after, failures_value())
      .at_least(1)
      .optional()
      .help("failures that cause a retry; default: all")
      .setting()
      .add("[refused, reset]", "timeouts", "other failures reach the users")
      .weakens();
  keys.duration("within", &RetryKeys::within)
      .more_than("0s")
      .help("the last retry begins at most this long after the call; default: no limit")
      .setting()
      .more("failures", "retries add load in an overload")
      .less("timeouts", "a short fault reaches the users");
  keys.boolean("conflicts", &RetryKeys::conflicts)
      .otherwise("false")
      .help("also retry after a conflict, as with optimistic concurrency")
      .design();
  keys.ratio("budget", &RetryKeys::budget)
      .at_most("1000%")
      .role(KeyRole::kRetryBudget)
      .help("maximum retries, as a share of first attempts, plus the floor; default: no limit")
      .setting()
      .add("10%", "timeouts", "fewer calls are retried in an outage")
      .less("timeouts", "fewer calls are retried in an outage")
      .more("failures", "retries add load in an overload")
      .lumps(Lumping::kSteady);
  keys.rate("budget_floor", &RetryKeys::budget_floor)
      .otherwise("10/s")
      .acts_with("budget")
      .help("retries that each budget allows on top of its share")
      .setting()
      .less("timeouts", "a quiet caller hardly retries");
  keys.key("budget_scope", &RetryKeys::budget_scope, scope_value())
      .otherwise("instance")
      .acts_with("budget")
      .help(
          "who has a budget: each calling instance or each of the written users, all of them "
          "together, or each key")
      .setting();
}

}  // namespace napkin::components
