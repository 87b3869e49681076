// Calls of held structures, calls for several keys, and calls to all shards.

#include <algorithm>
#include <cmath>
#include <exception>
#include <map>
#include <utility>

#include "models/common/caching/memory.h"
#include "models/common/calls/sharded_callee.h"
#include "models/common/steps/step_runner.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

using structures::Arguments;
using structures::List;

bool is_final(const Step& step, Status status) {
  return is_answer(status) &&
         !(status == Status::kConflict && step.policy.retry && step.policy.retry->conflicts);
}

}  // namespace

/// The keys that one server holds.
struct StepRunner::Share {
  Endpoint* server = nullptr;  ///< null: the component chooses it, for a single key
  List keys;
};

/// A call for several keys in progress.
struct StepRunner::KeysRound {
  const Step& step;
  Request request;
  List keys;                 ///< that are sent next
  Time end{0};               ///< of the present attempt
  std::size_t refusals = 0;  ///< of the next request that is refused
  std::vector<Reply> replies{};
  std::vector<Reply> failures{};  ///< of the present attempt, as the next one
  List failed_keys{};
};

/// Performs an operation of a held structure, with its retries.
Task<Status> StepRunner::run_held_call(const StepAction& action, StepFrame& frame, Time deadline) {
  const Step& step = *action.step;
  const Request request = request_for(action, frame, deadline);
  algorithms::RetryProgress progress = first_attempt(action, frame);
  Reply reply = held_->apply(action.held, request);
  while (!is_final(step, reply.status)) {
    if (!co_await wait_for_retry(retries_[action.number].get(), progress, frame, deadline)) {
      break;
    }
    reply = held_->apply(action.held, request);
  }
  if (held_->must_read_behind(action.held, reply)) {
    reply = co_await held_->read_behind(action.held, request);
  }
  if (step.publish) {
    co_return Status::kOk;
  }
  co_return co_await end_call(action, frame, deadline, reply);
}

/// Sends one message to each server that holds some of the keys, and merges the replies.
Task<Status> StepRunner::run_keys_call(const StepAction& action, StepFrame& frame, Time deadline) {
  List keys = items_of(action, frame);
  const std::size_t first = action.step->first.value_or(Arguments::kAll);
  if (!targets_[action.target].returns_list && keys.size() > first) {
    keys.resize(first);  // each key gives one item
  }
  Reply reply = structures::merged({}, 0);
  if (!keys.empty()) {
    const ClientKeys& client = *targets_[action.target].client.keys;
    Time end = deadline_for(client, frame, deadline);
    const std::optional<Duration>& own = action.step->policy.deadline;
    if (const std::optional<Duration>& limit = own ? own : client.deadline) {
      end = std::min(end, add_checked(host_.kernel().now(), *limit));
    }
    const Request request = request_for(action, frame, end);
    reply = co_await call_for_keys(action, frame, request, std::move(keys));
  }
  co_return co_await end_call(action, frame, deadline, reply);
}

/// A retry asks only the servers that did not answer, or those that replace them.
Task<Reply> StepRunner::call_for_keys(const StepAction& action,
                                      const StepFrame& frame,
                                      Request request,
                                      List keys) {
  const MessageTarget& target = targets_[action.target];
  KeysRound round{.step = *action.step, .request = std::move(request), .keys = std::move(keys)};
  algorithms::RetryProgress progress = first_attempt(action, frame);
  do {
    const Duration timeout = timeout_for(action, *target.client.keys, frame);
    round.end = std::min(round.request.deadline, add_checked(host_.kernel().now(), timeout));
    round.failures.clear();
    round.failed_keys.clear();
    for (round.refusals = 1; !round.keys.empty(); ++round.refusals) {
      co_await ask_for_keys(target, round);
    }
    round.keys = round.failed_keys;
    if (round.keys.empty()) {
      break;
    }
  } while (co_await wait_for_retry(
      retries_[action.number].get(), progress, frame, round.request.deadline));
  count_keys(target, round.request, round.keys, Reply::failed(Status::kUnavailable));
  round.replies.insert(round.replies.end(), round.failures.begin(), round.failures.end());
  Reply reply = structures::merged(round.replies, action.step->first.value_or(Arguments::kAll));
  reply.inherited = !round.keys.empty();
  co_return reply;
}

/// Objectives count each key as a call, as results do.
void StepRunner::count_keys(const MessageTarget& target,
                            Request request,
                            const List& keys,
                            const Reply& reply) const {
  if (reply.ok() && !target.call.component->is_judged()) [[likely]] {
    return;
  }
  for (const std::uint64_t key : keys) {
    request.*target.place = key;
    CountedCall(host_, *target.call.component, target.call.operation, request).end(reply);
  }
}

/// Sends the keys of the round once. Those remain that a server has refused, and that the client
/// sends to the next one.
Task<void> StepRunner::ask_for_keys(const MessageTarget& target, KeysRound& round) {
  const Time since = host_.kernel().now();
  Target& client = *target.client.target;
  const std::vector<Share> shares = shares_of(target, round.request, round.keys);
  Gather calls(host_, shares.size());
  calls.leave_at(round.end);
  for (const Share& share : shares) {
    send_share(calls, target, round.request, share);
  }
  co_await calls.until_all_ended(round.end);
  calls.blame_unanswered();
  round.keys.clear();
  for (std::size_t index = 0; index < calls.size(); ++index) {
    const Reply& reply = calls.reply(index);
    const Share& share = shares[index];
    if (share.server != nullptr) {
      const Reply news{.status = reply.status,
                       .value = reply.is_redirect ? reply.value : 0,
                       .version = reply.version};
      client.on_outcome(host_, *share.server, news, host_.kernel().now() - since);
    }
    if (is_final(round.step, reply.status)) {
      count_keys(target, round.request, share.keys, reply);
      round.replies.push_back(share.server != nullptr ? reply
                                                      : reply_to_single(target, reply, share));
      continue;
    }
    Request first = round.request;
    first.operation = target.call.operation;
    first.*target.place = share.keys.front();
    const bool is_refused = reply.status == Status::kRefused || reply.is_redirect;
    if (share.server != nullptr && is_refused &&
        client.route_again(first, host_, *share.server, round.refusals) != nullptr) {
      host_.region().failures().add(target.call.component, reply.status, -1);
      round.keys.insert(round.keys.end(), share.keys.begin(), share.keys.end());
    } else {
      round.failures.push_back(reply);  // may have some of the items
      round.failed_keys.insert(round.failed_keys.end(), share.keys.begin(), share.keys.end());
    }
  }
}

/// Makes a call with its own policy for one key of each shard. The result is the first failure;
/// without one, the merged answers. It is "not found" only if no shard has found anything.
Task<Status> StepRunner::run_shards_call(const StepAction& action,
                                         StepFrame& frame,
                                         Time deadline) {
  Caller& caller = *callers_[action.number];
  Request request = request_for(action, frame, deadline_for(caller.client_keys(), frame, deadline));
  const Duration timeout = timeout_for(action, caller.client_keys(), frame);
  const List keys =
      dynamic_cast<ShardedCallee&>(*caller.target().component).key_of_each_shard(request.key);
  std::vector<Reply> replies(keys.size());
  Parts parts(host_.kernel(), keys.size());
  for (std::size_t shard = 0; shard < keys.size(); ++shard) {
    request.key = keys[shard];
    parts.start(call_shard(caller.call(request, timeout), shard, replies[shard], parts));
  }
  Reply reply{.status = co_await parts, .inherited = true};
  if (reply.ok()) {
    std::erase_if(replies, [](const Reply& one) { return one.status == Status::kNotFound; });
    reply = replies.empty()
                ? Reply::failed(Status::kNotFound)
                : structures::merged(replies, action.step->first.value_or(Arguments::kAll));
  }
  co_return co_await end_call(action, frame, deadline, reply);
}

Task<void> StepRunner::call_shard(Task<Reply> call,
                                  std::size_t number,
                                  Reply& reply,
                                  Parts& parts) {
  try {
    co_await host_.sleep(Duration::zero());
    reply = co_await std::move(call);
    parts.finish(number, is_answer(reply.status) ? Status::kOk : reply.status);
  } catch (...) {
    host_.kernel().fail(std::current_exception());
  }
}

/// Keeps the reply, and runs the steps for its result.
Task<Status> StepRunner::end_call(const StepAction& action,
                                  StepFrame& frame,
                                  Time deadline,
                                  Reply reply) {
  keep_reply(action, frame, reply);
  frame.inherits_failure = reply.inherited;
  Status status = reply.status;
  if (const StepActions* const next = steps_after(action, status)) {
    status = co_await run_actions(*next, frame, deadline);
  } else if (status == Status::kNotFound) {
    status = Status::kOk;
  }
  co_return end_step(*action.step, frame, reply.status, status);
}

/// The items of `keys` or `for_each_of`: numbers in the order written; with lists, each item once.
List StepRunner::items_of(const StepAction& action, const StepFrame& frame) {
  std::vector<List> lists;
  for (const StepNumber& item : action.items) {
    lists.push_back(item.items(frame, host_.kernel().now(), random_));
  }
  List items;
  if (action.has_lists) {
    items = structures::joined(lists);
  } else {
    for (const List& number : lists) {
      items.push_back(number.front());
    }
  }
  return items;
}

/// The keys of each server. Another region chooses its servers itself, so it gets single keys.
std::vector<StepRunner::Share> StepRunner::shares_of(const MessageTarget& target,
                                                     Request request,
                                                     const List& keys) {
  Target& client = *target.client.target;
  const bool is_here = &client.entrance(host_.region()) == &host_.region();
  request.operation = target.call.operation;
  std::vector<Share> shares;
  std::map<const Endpoint*, std::size_t> numbers;  // never iterated: its order is that of addresses
  for (const std::uint64_t key : keys) {
    request.*target.place = key;
    Endpoint* const server = is_here ? client.route(request, host_, nullptr) : nullptr;
    const std::size_t number = server == nullptr
                                   ? shares.size()
                                   : numbers.try_emplace(server, shares.size()).first->second;
    if (number == shares.size()) {
      shares.push_back({.server = server, .keys = {}});
    }
    shares[number].keys.push_back(key);
  }
  return shares;
}

void StepRunner::send_share(Gather& calls,
                            const MessageTarget& target,
                            Request request,
                            const Share& share) {
  request.operation = target.call.operation;
  request.*target.place = share.keys.front();
  if (share.server == nullptr) {
    calls.send(*target.client.target, request);
    return;
  }
  Arguments arguments = request.content.as<Arguments>();
  arguments.keys = share.keys;
  const std::uint64_t bytes = request.bytes + share.keys.size() * sizeof(std::uint64_t);
  request.bytes = message_bytes(host_, bytes);
  request.content = Content::of(std::move(arguments));
  calls.send(*share.server, request);
}

/// A server that got one key as an ordinary request does not name the key in its reply.
Reply StepRunner::reply_to_single(const MessageTarget& target,
                                  const Reply& reply,
                                  const Share& share) {
  const std::uint64_t key = share.keys.front();
  const bool is_list =
      reply.ok() && !reply.content.empty() && target.call.component->kind() != "key_value";
  return target.is_structure || is_list ? structures::with_missing_key(reply, key)
                                        : structures::found_reply(reply.status, key);
}

/// The list and the version of the value, if it has any: from a reply, or from the present request.
/// Only caches keep the version of a number.
std::optional<structures::PassedReply> StepRunner::passed_value(const StepAction& action,
                                                                const StepFrame& frame) const {
  const Reply* const reply = action.value.reply(frame);
  if (reply != nullptr &&
      (!reply->content.empty() || (reply->version != 0 && kind_called(action) == "cache"))) {
    return passed(*reply);
  }
  const Content& present = frame.request.content;
  return action.value.is_lone(StepSlot::Place::kValue) && !present.empty()
             ? present.as<Arguments>().value
             : std::nullopt;
}

/// The kind of the component or cache that gets the request; empty for other structures in memory.
std::string_view StepRunner::kind_called(const StepAction& action) const {
  switch (action.kind) {
    case StepAction::Kind::kCall:
      return callers_[action.number]->target().component->kind();
    case StepAction::Kind::kPublish:
      return targets_[action.number].call.component->kind();
    case StepAction::Kind::kHeldCall:
      return held_->is_cache(action.held.structure) ? "cache" : "";
    default:
      return {};
  }
}

/// The arguments of the present request are not passed on, except its value. A message of a queue
/// has only a number.
Content StepRunner::arguments_for(const StepAction& action, const StepFrame& frame) {
  std::optional<structures::PassedReply> value = passed_value(action, frame);
  if ((!action.has_arguments && !value) || kind_called(action) == "queue") {
    return {};
  }
  const Time now = host_.kernel().now();
  const auto whole = [&](const std::optional<StepNumber>& number) {
    return number ? std::optional(number->whole(frame, now, random_)) : std::nullopt;
  };
  const auto amount = [&](const std::optional<StepNumber>& number) -> std::optional<std::int64_t> {
    constexpr double kMost = 0x1p53;  // up to here, whole numbers are exact
    if (!number) {
      return std::nullopt;
    }
    const double wanted = number->number(frame, now, random_);
    if (std::abs(wanted) > kMost) {
      report_limit(host_, "an amount in changes has at most 53 bits; write a smaller one");
    }
    return static_cast<std::int64_t>(std::clamp(wanted, -kMost, kMost));
  };
  Arguments arguments{.value = std::move(value),
                      .first = action.step->first.value_or(Arguments::kAll)};
  for (const StepAction::Change& change : action.changes) {
    // Braces evaluate them in this order, also if they draw random numbers.
    arguments.changes.push_back({.key = change.key.whole(frame, now, random_),
                                 .add = amount(change.add).value_or(0),
                                 .value = whole(change.value),
                                 .at_least = amount(change.at_least),
                                 .if_version = whole(change.if_version),
                                 .table = change.table});
  }
  if (action.kind == StepAction::Kind::kHeldCall && !action.step->keys.empty()) {
    arguments.keys = items_of(action, frame);
  }
  return Content::of(std::move(arguments));
}

}  // namespace napkin::components
