// A node with a new disk fetches its share of the data from the other owners. It asks for the rows
// from before the run in pieces, so it can go on after a crash, or with another sender.

#include <algorithm>
#include <cmath>

#include "models/components/key_value/node.h"
#include "sim/net/call.h"
#include "sim/net/gather.h"

namespace napkin::components {

namespace {

constexpr Duration kRefillPatience = 10s;

struct RefillQuestion {
  algorithms::NodeId owner{};
  std::uint64_t bytes = 0;  ///< of the old rows; 0: the keys that were written during the run
  double rate = 0;
};

}  // namespace

Task<void> KeyValueNode::refill() {
  const Time now = host().kernel().now();
  if (refills_.empty() || refills_.back().ended_at) {
    Refill& begun = refills_.emplace_back(Refill{now, row_flows(options(), ring(), id())});
    for (const RowFlow& flow : begun.flows) {
      begun.meters.emplace_back().begin(now, std::ceil(flow.bytes), 0);
    }
  }
  Refill& own = refills_.back();
  std::size_t open = own.flows.size();
  Gather written(host(), std::max<std::size_t>(open, 1));
  for (std::size_t index = 0; index < own.flows.size(); ++index) {
    written.send(
        ring().member(own.flows[index].from),
        {.operation = setup_.operations.refill, .content = Content::of(RefillQuestion{id()})});
    host().tasks().spawn(fetch_rows(own.flows[index], own.meters[index], open));
  }
  co_await written.until_all_ended(now + kRefillPatience);
  while (open > 0) {  // NOLINT(bugprone-infinite-loop): the other processes count down
    co_await fetched_rows_.wait(host().tasks());
  }
  own.ended_at = host().kernel().now();
  anti_entropy_.end_restore(options().total_copies() > 1 &&
                            std::ranges::all_of(own.meters, [](const CopyMeter& one) {
                              return one.stream().copied >= one.stream().bytes;
                            }));
}

/// It gives up if no other node has any rows.
Task<void> KeyValueNode::fetch_rows(const RowFlow& flow, CopyMeter& meter, std::size_t& open) {
  constexpr double kPieceBytesMax = 32e6;
  constexpr double kHaste = 1.5;  // the sender makes up for the round trips
  Unable unable{{id(), false}};
  Duration patience = kRefillPatience;
  while (meter.stream().copied < meter.stream().bytes) {
    const std::optional<algorithms::NodeId> sender = sender_for(flow, unable);
    if (!sender) {
      if (std::erase_if(unable, [](const auto& one) { return one.second; }) == 0) {
        break;
      }
      meter.interrupt();
      co_await host().sleep(1s);
      continue;
    }
    const Time asked = host().kernel().now();
    const double rate = flow.rate();
    const double left = meter.stream().bytes - meter.stream().copied;
    const double bytes = std::ceil(std::min({left, rate, kPieceBytesMax}));
    const Request question{.operation = setup_.operations.refill,
                           .deadline = add_saturating(asked, patience),
                           .content = Content::of(RefillQuestion{
                               id(), static_cast<std::uint64_t>(bytes), kHaste * rate})};
    const Reply reply = co_await Call(host(), ring().member(*sender), question);
    if (reply.ok()) {
      const Time due = add_saturating(asked, Law::to_duration(1e9 * bytes / rate));
      co_await host().sleep(std::max(due - host().kernel().now(), Duration::zero()));
      const Time now = host().kernel().now();
      meter.note(
          now,
          bytes,
          meter.stream().copied + (host().region().world().skips_copies(now) ? left : bytes));
    } else {
      unable[*sender] = reply.status != Status::kNotFound;
      patience += reply.status == Status::kTimeout ? kRefillPatience : Duration::zero();
    }
  }
  --open;
  fetched_rows_.notify();
}

/// Another node stands in, unless some rows are only on nodes that may return.
std::optional<algorithms::NodeId> KeyValueNode::sender_for(const RowFlow& flow,
                                                           const Unable& unable) const {
  std::vector<algorithms::NodeId> able;
  std::vector<algorithms::NodeId> others;
  bool may_return = false;
  for (const algorithms::NodeId node : ring().nodes) {
    (unable.contains(node) ? others : able).push_back(node);
    may_return = may_return || (unable.contains(node) && unable.at(node));
  }
  if (std::ranges::count(able, flow.from) > 0) {
    return flow.from;
  }
  if (able.empty() || (may_return && ring().homes.together(others) >= options().total_copies())) {
    return std::nullopt;
  }
  return able[algorithms::number_of(flow.from) % able.size()];
}

Task<Reply> KeyValueNode::answer_refill(const Request& request) {
  if (request.content.empty()) {  // a part of a stream
    if (host().disk() != nullptr) {
      co_await host().write_durably(request.bytes);
    }
    co_return Reply{};
  }
  const RefillQuestion question = request.content.as<RefillQuestion>();
  if (algorithms::number_of(question.owner) >= ring().members.size()) {
    co_return Reply::failed(Status::kUnavailable);
  }
  if (question.bytes == 0) {
    co_await send_written_keys(question.owner);
    co_return Reply{};
  }
  if (!copies_.has_first_rows()) {
    co_return Reply::failed(Status::kNotFound);
  }
  BulkStream stream(host(), ring().member(question.owner), {request.operation, true, [&] {
                                                              return host().kernel().now() <
                                                                     request.deadline;
                                                            }});
  const std::function<double()> rate = [&question] { return question.rate; };
  const bool has_arrived = co_await stream.copy(question.bytes, rate);
  co_return has_arrived ? Reply{} : Reply::failed(Status::kTimeout);
}

std::vector<DataMove> KeyValueNode::refills() const {
  std::vector<DataMove> moves;
  for (const Refill& one : refills_) {
    DataMove move{.kind = MoveKind::kReplicaCopy,
                  .since = one.since,
                  .target = address(),
                  .wanted_rate = options().copy_rate.value_or(0) / 8,
                  .ended_at = one.ended_at};
    for (const CopyMeter& meter : one.meters) {
      move.streams.push_back(meter.stream());
      move.source = ring().member(one.flows.front().from).address();
      move.is_interrupted =
          move.is_interrupted ||
          (!one.ended_at && (!host().up() || meter.stream().is_silent(host().kernel().now())));
    }
    move.caught_up_at = move.switched_at =
        move.copied() >= move.bytes() ? one.ended_at : std::nullopt;
    if (!move.streams.empty()) {
      moves.push_back(std::move(move));
    }
  }
  return moves;
}

}  // namespace napkin::components
