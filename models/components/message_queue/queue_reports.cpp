// The measures and warnings of a queue. This code reads all brokers, but decides nothing.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "models/common/control/control_group.h"
#include "models/common/replication/unsafe_writes.h"
#include "models/components/message_queue/broker.h"
#include "models/components/message_queue/group_member.h"
#include "sim/net/world.h"

namespace napkin::components {

std::string MessageQueue::layout() const {
  const std::string copies =
      layout_.replicas > 1 ? fmt::format(" x {}", layout_.replicas) : std::string();
  return fmt::format(
      "{} partitions{} on {} brokers", layout_.partitions, copies, order_.brokers.members.size());
}

std::vector<Backlog> MessageQueue::backlogs() const {
  Backlog backlog;
  backlog.name = name();
  for (const auto& broker : brokers_) {
    for (const OperationCounts& requests : broker->Endpoint::counts()) {
      backlog.turned_away += requests.by_status[static_cast<std::size_t>(Status::kOverloaded)];
    }
    backlog.arrived += broker->counts().published;
  }
  backlog.waiting = options_.consumers.empty() ? 0 : book_.waiting();  // stored, and not owed
  // A group commits only now and then, and a message that it has handled is no backlog.
  if (!is_spread_ && !members_.empty()) {
    std::int64_t owed = 0;
    for (std::size_t consumer = 0; consumer < options_.consumers.size(); ++consumer) {
      owed += recorders()[consumer]->in_flight();
    }
    backlog.waiting = std::min(backlog.waiting, owed);
  }
  backlog.done = backlog.arrived - backlog.waiting - (book_.lost() - book_.unstored());
  backlog.turned_away += book_.lost();
  backlog.arrived += backlog.turned_away;
  return {backlog};
}

void MessageQueue::audit(std::vector<AuditLine>& lines) const {
  lines.push_back(
      {.name = fmt::format("messages of {} are conserved", name()), .ok = book_.balances()});
}

void declare(Measures<MessageQueue>& measures) {
  using Broker = MessageQueue::Broker;
  declare_copies(measures);
  const auto counted = [](std::int64_t Broker::Counts::* count) {
    return [count](const MessageQueue& queue, std::size_t broker) {
      return Reading(queue.brokers_[broker]->counts().*count);
    };
  };
  const auto lag = [](const MessageQueue& queue) {
    return Reading(queue.book_.lag(queue.kernel().now()));
  };
  measures.highest("lag", "", lag)
      .unit(QuantityKind::kDuration)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .over_time([](const MessageQueue& queue) {
        return Reading(queue.book_.oldest(queue.kernel().now()).count());
      })
      .help("the longest time that a message waited until all consumers were done with it");
  measures
      .highest("queue_max",
               "messages",
               [](const MessageQueue& queue) { return Reading(queue.book_.longest()); })
      .of_run();
  measures
      .level("length",
             "messages",
             [](const MessageQueue& queue, std::size_t broker) {
               return Reading(static_cast<std::int64_t>(queue.brokers_[broker]->length()));
             })
      .over_time()
      .rule(LevelRule::kBacklog)
      .help("messages that not all consumers are done with");
  measures
      .level("stored",
             "",
             [](const MessageQueue& queue) {
               return Reading(queue.book_.bytes() * queue.options_.replicas);
             })
      .unit(QuantityKind::kBytes)
      .help("bytes that a store holds, with all copies");
  measures.total("lost", "messages", &MessageQueue::lost)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("items that were accepted and are gone");
  measures.total("dead", "messages", counted(&Broker::Counts::dead))
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("messages given up after their last attempt");
  const auto again = [](const MessageQueue& queue) { return Reading(queue.book_.duplicated()); };
  measures.total("duplicated", "messages", again)
      .of_run()
      .direction(Direction::kLowerIsBetter)
      .help("deliveries of a message after the first one");
  const auto grouped = [](std::int64_t GroupRecord::* count) {
    return [count](const MessageQueue& queue) { return Reading(queue.group_record_.*count); };
  };
  measures.total("rebalances", "", grouped(&GroupRecord::rebalances))
      .of_run(0)
      .help("assignments of partitions to the members of consumer groups");
  measures.level("idle", "members", grouped(&GroupRecord::idle))
      .of_run(0)
      .help("members of consumer groups that have no partition");
  measures.total("published", "messages", counted(&Broker::Counts::published))
      .help("messages that were accepted");
  measures.total("delivered", "messages", counted(&Broker::Counts::delivered))
      .help("messages that a consumer has worked on");
}

void MessageQueue::Broker::mark_kept(std::map<std::uint32_t, bool>& is_kept) const {
  for (const auto& [number, partition] : partitions_) {
    bool& kept = is_kept[number];
    kept = kept || !has_lost_disk_ || partition.followers.has_value();
  }
}

void MessageQueue::note_unsafe_messages(Notices& notices) const {
  const std::optional<Time> since = order_.losses.first();
  if (!since || book_.opened() == 0) {
    return;
  }
  UnsafeWrites writes{.because = "acknowledges messages before its replicas have them",
                      .remedy = "write acknowledge: all",
                      .per_second = static_cast<double>(book_.opened()) /
                                    std::max(to_seconds(kernel().now()), 1e-3),
                      .since = region().world().calendar().date_of(*since)};
  if (options_.replicas == 1) {
    const bool waits_for_all = options_.acknowledge == Acknowledge::kAll;
    writes.because = "has only one copy of each message, and lost counts those that still wait";
    writes.remedy = fmt::format("write {}replicas: 3{}",
                                options_.brokers >= 3 ? ""
                                : waits_for_all       ? "brokers: 3 and "
                                                      : "brokers: 3, ",
                                waits_for_all ? "" : " and acknowledge: all");
  }
  note_unsafe_writes(name(), std::move(writes), notices);
}

void MessageQueue::report_notices(Notices& notices) const {
  Component::report_notices(notices);
  note_unsafe_messages(notices);
  if (options_.has_provider) {
    notices.add(NoticeCode::kProvider, name(), control_->assumption());
  }
  std::int64_t unreplicated = 0;
  std::map<std::uint32_t, bool> is_kept;
  for (const auto& broker : brokers_) {
    unreplicated += broker->counts().unreplicated;
    broker->mark_kept(is_kept);
  }
  if (layout_.replicas > 1 &&
      std::ranges::any_of(is_kept, [](const auto& one) { return !one.second; })) {
    notices.add_gap(
        NoticeCode::kUnjudged,
        name(),
        worded("All copies of a partition of {queue} have lost their disks; lost({queue}) may be "
               "too low, because it counts the messages only when the partition has a leader again",
               {{"queue", name()}}),
        {.worsens = {"lost"}, .component = name(), .remedy = "let a broker return"});
  }
  if (unreplicated > 0) {
    notices.add(NoticeCode::kRejections,
                name(),
                worded("{queue} rejected a message {rejections} times, because fewer copies of its "
                       "partition were in sync than in_sync_min ({in_sync_min})",
                       {{"queue", name()},
                        {"rejections", unreplicated},
                        {"in_sync_min", options_.in_sync_min}}));
  }
  if (std::ranges::any_of(raft_groups_, &Broker::lacks_majority)) {
    notices.add(
        NoticeCode::kNoMajority,
        name(),
        worded("{queue} could not fail over, because that needs the votes of {votes} of the "
               "{copies} copies of a partition, and a broker that has lost its disk has no vote",
               {{"queue", name()},
                {"votes", layout_.replicas / 2 + 1},
                {"copies", layout_.replicas}}));
  }
  for (std::size_t consumer = 0; consumer < has_members_.size(); ++consumer) {
    const ConsumerKeys& keys = options_.consumers[consumer];
    if (keys.has_group() && !has_members(consumer)) {
      notices.add(NoticeCode::kNoEffect,
                  name(),
                  worded("{queue}: group has no effect, because {consumer} is not a service of the "
                         "same region",
                         {{"queue", name()}, {"consumer", keys.call.component}}));
    }
    if (const auto late =
            late_batches_[consumer].warning(keys.call.text(),
                                            keys.batch_time().value_or(Duration::zero()),
                                            keys.group ? "max_poll_interval" : "timeout",
                                            keys.group ? "max_poll_records" : "batch",
                                            book_.duplicated() > 0)) {
      notices.add(NoticeCode::kLateBatches, name(), *late);
    }
  }
}

}  // namespace napkin::components
