#include "models/common/steps/step_runner.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "models/algorithms/overload/scalability_law.h"
#include "models/common/steps/owed_writes.h"
#include "sim/component/critical_path.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

using Kind = StepAction::Kind;

/// One of `all` steps, after the reply. Returns its deadline: the caller no longer waits,
/// so that of the request does not apply.
Time begin_late_step(const StepAction& action,
                     std::span<const StepAction> all,
                     const StepFrame& frame,
                     Time deadline) {
  if (frame.owes) {
    if (&action != all.data()) {
      frame.debt->pass((&action)[-1]);
    }
    frame.debt->send(action);
  }
  return deadline == frame.request.deadline ? kTimeMax : deadline;
}

}  // namespace

Task<Reply> StepRunner::run(const Request& request, Packet& packet) {
  WriteDebt debt(owed_);
  StepFrame frame{.request = request, .packet = packet, .debt = &debt};
  frame.variables.resize(program_.variables);
  std::ranges::transform(program_.settings, frame.variables.begin(), [](const double& setting) {
    return StepValue{.setting = &setting};
  });
  frame.replies.resize(program_.replies);
  Status status = co_await run_actions(program_.actions, frame, request.deadline);
  if (frame.owes && is_answer(status)) [[unlikely]] {
    debt.end(frame.answer.has_value());
  }
  if (frame.answer) {
    co_return *frame.answer;
  }
  if (status == Status::kRefused || status == Status::kReset) {
    // Report a dead dependency as `unavailable`: `refused` would make balancers eject this healthy
    // instance.
    status = Status::kUnavailable;
  }
  const bool inherited = frame.inherits_failure && !is_answer(status);
  co_return Reply{.status = status, .inherited = inherited, .value = request.value};
}

inline void StepRunner::count_for_holders(const StepAction& call, Time since) {
  if (!holder_sums_.empty()) [[unlikely]] {
    for (Int128* const sum : holder_sums_[call.number]) {
      *sum += (host_.kernel().now() - since).count();
    }
  }
}

inline Duration StepRunner::sample_wait(const StepAction& action, const StepFrame& frame) {
  const Duration wait = action.time.duration(frame, host_.kernel().now(), random_);
  longest_open_wait_ = std::max(longest_open_wait_, action.step->wait->law ? 0s : wait);
  return wait;
}

Task<Status> StepRunner::run_actions(std::span<const StepAction> actions,
                                     StepFrame& frame,
                                     Time deadline) {
  for (const StepAction& action : actions) {
    if (&action != &actions.back()) {
      prefetch_route((&action)[1], frame);
    }
    if (frame.has_responded) [[unlikely]] {
      deadline = begin_late_step(action, actions, frame, deadline);
    }
    Status status = Status::kOk;
    switch (action.kind) {
      case Kind::kWork: {
        const ServiceOutcome outcome = co_await host_.work(
            sample_work(action, frame), frame.request.trace, frame.request.priority);
        status = outcome == ServiceOutcome::kServed ? Status::kOk : Status::kOverloaded;
        frame.inherits_failure = false;
        break;
      }
      case Kind::kWait: {
        const Time since = host_.kernel().now();
        co_await host_.sleep(sample_wait(action, frame));
        host_.note(frame.request.trace, TimeCause::kDelay, since);
        break;
      }
      case Kind::kCall: {
        const Time since = host_.kernel().now();
        Reply reply;
        if (callers_[action.number]->is_plain()) {
          reply = co_await plain_call(action, frame, deadline);
        } else {
          reply = co_await guarded_call(action, frame, deadline);
        }
        count_for_holders(action, since);
        keep_reply(action, frame, reply);
        status = reply.status;
        frame.inherits_failure = reply.inherited;
        if (const StepActions* const next = steps_after(action, status)) {
          if (takes_no_time(*next)) {
            status = run_at_once(*next, frame, deadline);
          } else {
            status = co_await run_actions(*next, frame, deadline);
          }
        } else if (status == Status::kNotFound) {
          status = Status::kOk;  // "not found" is an answer: the request continues
        }
        status = end_step(*action.step, frame, reply.status, status);
        break;
      }
      case Kind::kHeldCall:
      case Kind::kKeysCall:
      case Kind::kShardsCall:
      case Kind::kParallel:
      case Kind::kBranch:
      case Kind::kRepeat:
      case Kind::kForEach:
      case Kind::kBlock:
        status = co_await run_composite(action, frame, deadline);
        break;
      default:
        status = run_at_once(std::span(&action, 1), frame, deadline);
        deadline = action.kind == Kind::kRespond ? kTimeMax : deadline;  // the caller has its reply
        break;
    }
    if (status != Status::kOk || frame.answer) {
      co_return status;
    }
  }
  co_return Status::kOk;
}

/// The request goes on after a failure, so a later one has another cause.
void StepRunner::note_handled(StepFrame& frame, Status failure) {
  frame.inherits_failure = false;
  if (frame.request.trace.trace != 0) {
    host_.region().spans().note(
        frame.request.trace,
        CriticalPath::handling_of(failure, *host_.owner(), host_.kernel().now()));
  }
}

/// The CPU time of a work step. Busy cores may slow each other down.
Duration StepRunner::sample_work(const StepAction& action, const StepFrame& frame) {
  const Duration work = action.time.duration(frame, host_.kernel().now(), random_);
  const Step& step = *action.step;
  if (!step.contention && !step.coherency) [[likely]] {
    return work;
  }
  const algorithms::ScalabilityLaw law{.contention = step.contention.value_or(0),
                                       .coherency = step.coherency.value_or(0)};
  const Station& cores = host_.cores();
  const std::int64_t busy = std::min(cores.busy().level() + 1, cores.servers());
  if (serial_ == nullptr) {
    serial_ = &SerialWork::of(host_);
  }
  serial_->add(static_cast<double>(work.count()) * law.slowdown(cores.servers()) /
               static_cast<double>(cores.servers()));
  return Law::to_duration(static_cast<double>(work.count()) * law.slowdown(busy));
}

/// True if no step waits, so no coroutine is needed.
bool StepRunner::takes_no_time(std::span<const StepAction> actions) {
  return std::ranges::all_of(actions, [](const StepAction& action) {
    return action.kind == Kind::kPublish || action.kind == Kind::kSet ||
           action.kind == Kind::kRespond || action.kind == Kind::kFail ||
           action.kind == Kind::kReturn;
  });
}

/// Requires: `takes_no_time(actions)`.
Status StepRunner::run_at_once(std::span<const StepAction> actions,
                               StepFrame& frame,
                               Time deadline) {
  for (const StepAction& action : actions) {
    switch (action.kind) {
      case Kind::kPublish:
        publish(action, frame, deadline);
        break;
      case Kind::kSet:
        assign(action, frame);
        break;
      case Kind::kRespond: {
        frame.packet.reply_early(answer(action, frame, *action.step->respond));
        if (!std::exchange(frame.has_responded, true)) {
          frame.owes = *action.step->respond == Status::kOk && frame.debt->begin(action);
        }
        break;
      }
      case Kind::kFail:
        return *action.step->fail;
      default:
        frame.answer = answer(action, frame, *action.step->finish);
        return Status::kOk;
    }
  }
  return Status::kOk;
}

// Builds the request here to keep it out of the coroutine frame.
Call StepRunner::plain_call(const StepAction& action, const StepFrame& frame, Time deadline) {
  const Duration timeout = action.time.duration(frame, host_.kernel().now(), random_);
  return callers_[action.number]->attempt(request_for(action, frame, deadline), timeout);
}

Task<Reply> StepRunner::guarded_call(const StepAction& action,
                                     const StepFrame& frame,
                                     Time deadline) {
  Caller& caller = *callers_[action.number];
  const Duration timeout = timeout_for(action, caller.client_keys(), frame);
  const Time end = deadline_for(caller.client_keys(), frame, deadline);
  return caller.call(request_for(action, frame, end), timeout);
}

/// The steps for the result of a call or a block; null if there are none.
const StepActions* StepRunner::steps_after(const StepAction& action, Status status) {
  for (const auto& [result, steps] : action.on) {
    if (result == status) {
      return &steps;
    }
  }
  const bool is_call = action.step->call.has_value();
  const bool failed = is_call ? !is_answer(status) : status != Status::kOk;
  return failed && !action.otherwise.empty() ? &action.otherwise : nullptr;
}

/// Prefetches the route of the next call.
void StepRunner::prefetch_route(const StepAction& action, const StepFrame& frame) const {
  if (action.kind == StepAction::Kind::kCall) {
    callers_[action.number]->target().component->prefetch_route(frame.request);
  }
}

/// Runs steps that contain steps. It is no coroutine itself, to save a frame.
Task<Status> StepRunner::run_composite(const StepAction& action, StepFrame& frame, Time deadline) {
  switch (action.kind) {
    case StepAction::Kind::kParallel:
      // A callee may give its callers a policy.
      return action.all_plain_calls &&
                     std::ranges::all_of(
                         action.children,
                         [this](const auto& call) { return callers_[call.number]->is_plain(); })
                 ? run_calls_at_once(action, frame, deadline)
                 : run_parallel(action, frame, deadline);
    case StepAction::Kind::kBranch:
      return run_branch(action, frame, deadline);
    case StepAction::Kind::kRepeat:
      return run_repeat(action, frame, deadline);
    case StepAction::Kind::kForEach:
      return run_for_each(action, frame, deadline);
    case StepAction::Kind::kHeldCall:
      return run_held_call(action, frame, deadline);
    case StepAction::Kind::kKeysCall:
      return run_keys_call(action, frame, deadline);
    case StepAction::Kind::kShardsCall:
      return run_shards_call(action, frame, deadline);
    default:
      return run_block(action, frame, deadline);
  }
}

Task<Status> StepRunner::run_branch(const StepAction& action, StepFrame& frame, Time deadline) {
  Status status = Status::kOk;
  if (const StepActions* const way = choose(action, frame)) {
    status = co_await run_actions(*way, frame, deadline);
  }
  co_return status;
}

/// Plain calls need no processes: send all of them at once and wait for them together.
Task<Status> StepRunner::run_calls_at_once(const StepAction& action,
                                           StepFrame& frame,
                                           Time deadline) {
  const StepActions& actions = action.children;
  Gather calls(host_, actions.size());
  std::vector<std::pair<std::size_t, CountedCall>> counted;
  Time latest{0};
  for (const StepAction& child : actions) {
    const Caller& caller = *callers_[child.number];
    Request sent = request_for(child, frame, deadline);
    const Duration timeout = child.time.duration(frame, host_.kernel().now(), random_);
    sent.operation = caller.target().operation;
    const Time end = caller.end_of_attempt(sent, timeout);
    latest = std::max(latest, end);
    calls.leave_at(end);
    if (CountedCall one = caller.count(sent); one.is_open()) [[unlikely]] {
      counted.emplace_back(calls.size(), std::move(one));
    }
    if (frame.owes) [[unlikely]] {
      frame.debt->send(child);
    }
    calls.send(caller.client(), sent);
  }
  co_await calls.until_all_ended(latest);
  for (auto& [index, one] : counted) {
    one.end(calls.reply(index), calls.server(index));
  }
  for (std::size_t index = 0; frame.owes && index < calls.size(); ++index) {
    if (calls.ended(index) && is_answer(calls.reply(index).status)) {
      frame.debt->confirm(actions[index]);
    }
  }
  for (std::size_t index = 0; index < calls.size(); ++index) {
    const Status status = calls.ended(index) ? calls.reply(index).status : Status::kTimeout;
    if (status != Status::kOk && status != Status::kNotFound) {
      calls.blame_unanswered();
      frame.inherits_failure = true;
      co_return status;
    }
  }
  co_return Status::kOk;
}

/// The way to take; null if no condition holds and there is no other way.
const StepActions* StepRunner::choose(const StepAction& action, const StepFrame& frame) {
  const std::size_t ways = action.ways.size();
  std::size_t way = 0;
  if (action.conditions.empty()) {
    double rest = random_.uniform();
    while (way + 1 < ways && rest >= *action.step->branch[way].share) {
      rest -= *action.step->branch[way].share;
      ++way;
    }
    return &action.ways[way];
  }
  const Time now = host_.kernel().now();
  while (way < action.conditions.size() && !action.conditions[way].holds(frame, now, random_)) {
    ++way;
  }
  return way < ways ? &action.ways[way] : nullptr;
}

void StepRunner::assign(const StepAction& action, StepFrame& frame) {
  for (const auto& [variable, value] : action.assignments) {
    frame.variables[variable] = value.value(frame, host_.kernel().now(), random_);
  }
}

void StepRunner::keep_reply(const StepAction& action, StepFrame& frame, const Reply& reply) const {
  if (frame.owes && is_answer(reply.status)) [[unlikely]] {
    frame.debt->confirm(action);
  }
  if (frame.replies.empty()) {
    return;
  }
  frame.replies.front() = reply;
  if (action.kind == StepAction::Kind::kCall && may_have_ring_[action.number]) {
    frame.replies.front().content = Content();
  }
  if (action.reply) {
    frame.replies[*action.reply] = frame.replies.front();
  }
}

Reply StepRunner::answer(const StepAction& action, const StepFrame& frame, Status status) {
  const Time now = host_.kernel().now();
  Reply reply;
  reply.status = status;
  reply.value = action.value.whole(frame, now, random_);
  if (!action.items.empty()) {
    structures::List merged = items_of(action, frame);
    std::ranges::sort(merged, std::greater<>());
    merged.erase(std::unique(merged.begin(), merged.end()), merged.end());
    reply = structures::list_reply(std::move(merged),
                                   action.step->first.value_or(structures::Arguments::kAll));
    reply.status = status;
  } else if (const Reply* const passed = action.value.reply(frame)) {
    reply.version = passed->version;
    reply.content = passed->content;
  } else if (action.value.may_be_list()) {
    reply = structures::list_reply(action.value.items(frame, now, random_),
                                   structures::Arguments::kAll);
    reply.status = status;
  }
  reply.bytes = message_bytes(host_, action.bytes.whole(frame, now, random_));
  return reply;
}

Request StepRunner::request_for(const StepAction& action, const StepFrame& frame, Time deadline) {
  const Time now = host_.kernel().now();
  Request sent = frame.request;
  sent.deadline = deadline;
  if (!action.key.is_lone(StepSlot::Place::kKey)) {
    sent.key = action.key.whole(frame, now, random_);
  }
  if (!action.user.is_lone(StepSlot::Place::kUser)) {
    sent.user = action.user.whole(frame, now, random_);
  }
  if (!action.value.is_lone(StepSlot::Place::kValue)) {
    sent.value = action.value.whole(frame, now, random_);
  }
  sent.bytes = message_bytes(host_, action.bytes.whole(frame, now, random_));
  if (action.has_arguments || !sent.content.empty() || action.value.may_be_list()) [[unlikely]] {
    sent.content = arguments_for(action, frame);
  }
  return sent;
}

}  // namespace napkin::components
