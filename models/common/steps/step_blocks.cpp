// Steps that contain steps: loops, parallel steps and blocks.

#include <algorithm>
#include <exception>
#include <limits>

#include "models/common/calls/open_connections.h"
#include "models/common/locks/held_resource.h"
#include "models/common/steps/bounded.h"
#include "models/common/steps/owed_writes.h"
#include "models/common/steps/step_runner.h"
#include "sim/base/ranges.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

/// After this many rounds without a wait, a loop lets other events run. An endless loop then shows
/// as a storm of events, which the budgets can stop.
constexpr std::uint32_t kRoundsAtOnce = 1024;
/// From this round of one loop on, each round is an event, so that the budgets act soon.
constexpr std::uint64_t kLongLoop = 1'000'000;
/// After so many rounds in all loops of a request, which may be nested, events are more frequent.
constexpr std::uint32_t kManyRounds = 4096;
constexpr std::uint32_t kLateRoundsAtOnce = 64;

/// Counts a round, which is number `round` of its loop. True if other events run before the next.
bool must_yield(StepFrame& frame, std::uint64_t round) {
  ++frame.rounds;
  return frame.rounds % (frame.rounds > kManyRounds ? kLateRoundsAtOnce : kRoundsAtOnce) == 0 ||
         round >= kLongLoop;
}

}  // namespace

/// The numbers of a for_each, shared by its workers.
struct StepRunner::Sweep {
  const StepAction& action;
  std::uint64_t count = 0;
  std::uint64_t next = 0;
  std::vector<StepValue> items{};        ///< of for_each_of
  decltype(StepFrame::answer) answer{};  ///< of the first worker that has reached a `return`
};

void StepRunner::make_retries(const std::string& operation, const Directory& directory) {
  for (const Step* const step : program_.blocks) {
    const std::string purpose = "retry in " + operation + " " + std::to_string(retries_.size());
    const RandomStream random(host_.region().seed(), host_.name(), purpose);
    std::optional<RetryKeys> retry = step->policy.retry;
    const auto sender = std::ranges::find(program_.messages, step);  // a call with keys
    if (!retry && sender != program_.messages.end()) {
      retry =
          targets_[static_cast<std::size_t>(sender - program_.messages.begin())].client.keys->retry;
    }
    retries_.push_back(retry ? std::make_unique<StepRetries>(host_, *retry, operation, random)
                             : nullptr);
    const bool holds_connection = !step->call && step->policy.connections;
    block_pools_.push_back(holds_connection ? pool_for(*step, directory) : BlockPool{});
    resources_.push_back(step->hold ? &HeldResource::of(host_, step->hold->name) : nullptr);
  }
}

/// The connections lead to the first callee of the block that counts them, or else to its first
/// callee. A call with a pool of its own does not count.
StepRunner::BlockPool StepRunner::pool_for(const Step& block, const Directory& directory) {
  const Profile::Operation inside = operation_of({}, block.steps);
  CallTarget chosen;
  for (const Profile::Call& call : inside.calls) {
    if (directory.find(call.to.component) == nullptr || call.pool || !call.is_awaited) {
      continue;  // a held structure is no component
    }
    const CallTarget target = directory.resolve(call.to);
    const bool counts = OpenConnections::are_needed({}, *target.component);
    chosen = counts || chosen.component == nullptr ? target : chosen;
    if (counts) {
      break;
    }
  }
  ConnectionPool& pool = ConnectionPool::of(host_, *block.policy.connections, "", chosen);
  if (chosen.component == nullptr) {
    return {.pool = &pool};
  }
  return {&pool, pool.connections_for(chosen, chosen.component->client_for(host_, {}))};
}

Task<Status> StepRunner::run_parallel(const StepAction& action, StepFrame& frame, Time deadline) {
  Parts parts(host_.kernel(), action.children.size());
  for (std::size_t number = 0; number < action.children.size(); ++number) {
    parts.start(run_part(action.children[number], number, frame, deadline, parts));
  }
  const Status status = co_await parts;
  if (status != Status::kOk) {
    frame.inherits_failure = parts.inherited();  // not that of the call that ended last
  }
  co_return status;
}

/// One part of a parallel step.
Task<void> StepRunner::run_part(
    const StepAction& action, std::size_t number, StepFrame& frame, Time deadline, Parts& parts) {
  try {
    co_await host_.sleep(Duration::zero());
    const Status status = co_await run_actions(std::span(&action, 1), frame, deadline);
    parts.finish(number, status, frame.inherits_failure);
  } catch (...) {
    host_.kernel().fail(std::current_exception());
  }
}

Task<Status> StepRunner::run_repeat(const StepAction& action, StepFrame& frame, Time deadline) {
  const bool counted = action.step->repeat.has_value();
  const std::uint64_t times = counted ? action.times.whole(frame, host_.kernel().now(), random_)
                                      : std::numeric_limits<std::uint64_t>::max();
  const bool asks = action.step->while_true.has_value();
  for (std::uint64_t done = 0; done < times; ++done) {
    if (asks && !action.condition.holds(frame, host_.kernel().now(), random_)) {
      break;
    }
    const Status status = co_await run_actions(action.children, frame, deadline);
    if (status != Status::kOk || frame.answer) {
      co_return status;
    }
    if (must_yield(frame, done)) {
      co_await host_.sleep(Duration::zero());
    }
  }
  co_return Status::kOk;
}

Task<Status> StepRunner::run_for_each(const StepAction& action, StepFrame& frame, Time deadline) {
  Sweep sweep{action};
  if (action.items.empty()) {
    sweep.count = action.times.whole(frame, host_.kernel().now(), random_);
  } else if (action.has_lists) {
    for (const std::uint64_t item : items_of(action, frame)) {
      sweep.items.push_back(StepValue::of(item));
    }
  } else {
    for (const StepNumber& item : action.items) {
      sweep.items.push_back(item.value(frame, host_.kernel().now(), random_));
    }
  }
  sweep.count = std::max<std::uint64_t>(sweep.count, sweep.items.size());
  const auto at_once = static_cast<std::uint64_t>(action.step->at_once.value_or(1));
  Status status = Status::kOk;
  if (at_once == 1) {
    status = co_await run_sweep(sweep, frame, deadline);
  } else {
    const std::uint64_t workers = std::min(at_once, sweep.count);
    Parts parts(host_.kernel(), workers);
    for (std::uint64_t worker = 0; worker < workers; ++worker) {
      parts.start(run_sweeper(sweep, worker, frame, deadline, parts));
    }
    status = co_await parts;
    frame.inherits_failure = true;  // the workers have frames of their own
    if (sweep.answer) {
      frame.answer = std::move(sweep.answer);
      status = Status::kOk;
    }
  }
  co_return status;
}

/// Takes numbers until none is left.
Task<Status> StepRunner::run_sweep(Sweep& sweep, StepFrame& frame, Time deadline) {
  const StepAction& action = sweep.action;
  while (sweep.next < sweep.count) {
    const std::uint64_t index = sweep.next++;
    frame.variables[action.variable] =
        action.items.empty() ? StepValue::of(index) : sweep.items[index];
    const Status status = co_await run_actions(action.children, frame, deadline);
    if (status != Status::kOk || frame.answer) {
      co_return status;
    }
    if (must_yield(frame, index)) {
      co_await host_.sleep(Duration::zero());
    }
  }
  co_return Status::kOk;
}

/// One of several workers of a for_each, with its own variables. A failure ends only this worker.
/// After a `return`, the others finish their numbers, and take no further ones.
Task<void> StepRunner::run_sweeper(
    Sweep& sweep, std::size_t number, StepFrame frame, Time deadline, Parts& parts) {
  try {
    co_await host_.sleep(Duration::zero());
    const Status status = co_await run_sweep(sweep, frame, deadline);
    if (status == Status::kOk && frame.answer && !sweep.answer) {
      sweep.answer = std::move(frame.answer);
      sweep.next = sweep.count;
    }
    parts.finish(number, status);
  } catch (...) {
    host_.kernel().fail(std::current_exception());
  }
}

/// Runs a block, with its deadline if it has one, and the steps for its result.
Task<Status> StepRunner::run_block(const StepAction& action, StepFrame& frame, Time deadline) {
  const std::optional<Duration>& limit = action.step->policy.deadline;
  Status status = Status::kOk;
  if (limit) {
    const Time end = add_checked(host_.kernel().now(), *limit);
    status = co_await Bounded(host_, start_block(action, frame, std::min(end, deadline)), end);
  } else {
    status = co_await start_block(action, frame, deadline);
  }
  if (frame.answer) {
    co_return status;
  }
  const Status own = status;
  if (frame.owes && !is_answer(own)) [[unlikely]] {
    frame.debt->fail(action);
  }
  if (const StepActions* const next = steps_after(action, status)) {
    status = co_await run_actions(*next, frame, deadline);
  }
  co_return end_step(*action.step, frame, own, status);
}

Task<Status> StepRunner::start_block(const StepAction& action, StepFrame& frame, Time deadline) {
  ConnectionPool* const pool = block_pools_[action.number].pool;
  return pool == nullptr || !pool->is_limit() ? try_block(action, frame, deadline)
                                              : try_pooled_block(action, frame, deadline);
}

/// From the first run of a block on, its calls add their time to `holders`.
void StepRunner::time_calls_of(const StepAction& block,
                               const StepFrame& frame,
                               HolderTimes& holders) {
  if (!timed_blocks_.insert({&block, &holders}).second) [[likely]] {
    return;
  }
  holder_sums_.resize(callers_.size());
  for (const StepAction& action : block.children) {
    if (action.kind == StepAction::Kind::kCall) {
      add_once(holder_sums_[action.number],
               &holders.sum_of(
                   std::string(host_.region().world().operations().name(frame.request.operation)),
                   callers_[action.number]->target().component->name()));
    }
    time_calls_of(action, frame, holders);
  }
}

/// Holds a connection for all attempts of a block.
Task<Status> StepRunner::try_pooled_block(const StepAction& action,
                                          StepFrame& frame,
                                          Time deadline) {
  const auto [pool, connections] = block_pools_[action.number];
  const Time since = host_.kernel().now();
  time_calls_of(action, frame, pool->holders());
  Request request = frame.request;
  request.content = {};  // it is not meant for the store
  const Lease slot = co_await pool->check_out(request, nullptr, deadline);
  host_.note(frame.request.trace, pool->holdup(), since);
  if (!slot.held()) {
    frame.inherits_failure = false;
    co_return Status::kTimeout;
  }
  if (connections == nullptr) {
    co_return co_await try_block(action, frame, deadline);
  }
  OpenConnections::Use use(*connections, frame.request);
  const Time end = std::min(deadline, add_checked(host_.kernel().now(), pool->timeout()));
  if (!co_await connections->hold(use, frame.request, end)) {
    frame.inherits_failure = true;
    co_return Status::kOverloaded;
  }
  const Status status = co_await try_block(action, frame, deadline);
  use.give_back(status == Status::kTimeout ? status : Status::kOk);
  co_return status;
}

/// Runs the steps of a block, with its retries.
namespace {

bool has_call(const StepAction& action) {
  return action.kind == StepAction::Kind::kCall || std::ranges::any_of(action.children, has_call);
}

}  // namespace

Task<Status> StepRunner::try_block(const StepAction& action, StepFrame& frame, Time deadline) {
  StepRetries* const retries = retries_[action.number].get();
  algorithms::RetryProgress progress = first_attempt(action, frame);
  while (true) {
    const Status status =
        co_await (action.step->hold ? run_holding(action, frame, deadline)
                                    : run_actions(action.children, frame, deadline));
    if (status == Status::kOk || status == Status::kNotFound) {
      co_return status;
    }
    if (!co_await wait_for_retry(retries, progress, frame, deadline)) {
      co_return status;
    }
    retries->repeated_calls += has_call(action) ? 1 : 0;
  }
}

/// One attempt of a block that holds a resource. Its variable has the number of its claim.
Task<Status> StepRunner::run_holding(const StepAction& action, StepFrame& frame, Time deadline) {
  constexpr std::uint64_t kAmountMax = std::numeric_limits<std::int64_t>::max();
  const Step& step = *action.step;
  const Time since = host_.kernel().now();
  const std::uint64_t amount = step.amount ? action.times.whole(frame, since, random_) : 1;
  HeldResource::Claim claim(
      *resources_[action.number],
      {.key = action.key.whole(frame, since, random_),
       .amount = step.is_shared.value_or(false)
                     ? Pool::kShared
                     : static_cast<std::int64_t>(std::clamp<std::uint64_t>(amount, 1, kAmountMax)),
       .outer = action.outer_hold ? frame.variables[*action.outer_hold].whole : 0});
  const Duration timeout = action.time.duration(frame, since, random_);
  host_.mark(frame.request.trace, resources_[action.number]->holdup());
  const Status status =
      co_await claim.take(host_, std::min(std::max(deadline - since, Duration{0}), timeout));
  host_.note(frame.request.trace, resources_[action.number]->holdup(), since);
  if (status != Status::kOk) {
    frame.inherits_failure = false;
    co_return status;
  }
  host_.mark(frame.request.trace, kByNothing);
  time_calls_of(action, frame, resources_[action.number]->holders());
  frame.variables[action.variable] = StepValue::of(claim.number());
  co_return co_await run_actions(action.children, frame, deadline);
}

/// Counts the attempt for the retry budget of a block or of a call without a Caller.
algorithms::RetryProgress StepRunner::first_attempt(const StepAction& action,
                                                    const StepFrame& frame) {
  if (StepRetries* const retries = retries_[action.number].get();
      retries != nullptr && retries->budget) {
    retries->budget->on_request(frame.request);
  }
  return {};
}

/// Waits before the next attempt. Returns false if there is none.
Task<bool> StepRunner::wait_for_retry(StepRetries* retries,
                                      algorithms::RetryProgress& progress,
                                      const StepFrame& frame,
                                      Time deadline) {
  if (retries == nullptr) {
    co_return false;
  }
  Kernel& kernel = host_.kernel();
  const double uniform = retries->random.uniform();
  const std::optional<Duration> wait = retries->schedule.next(progress, uniform);
  const bool in_time = wait && deadline - *wait > kernel.now();
  if (!in_time || (retries->budget && !retries->budget->try_retry(frame.request))) {
    co_return false;
  }
  const Time since = kernel.now();
  co_await host_.sleep(*wait);
  host_.note(frame.request.trace, TimeCause::kRetry, since);
  co_return true;
}

}  // namespace napkin::components
