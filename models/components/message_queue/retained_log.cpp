// The log that a queue has retained from before the run. Consumers are done with it, but a broker
// needs all of it before it can follow the leader of a partition.

#include <algorithm>
#include <cmath>

#include "models/components/message_queue/broker.h"

namespace napkin::components {

double MessageQueue::retained_bytes(std::uint32_t partition) const {
  return partition < options_.partitions
             ? retained_bytes_ / static_cast<double>(options_.partitions)
             : 0;
}

double MessageQueue::consumed_bytes(std::uint32_t partition) const {
  const double kept =
      to_seconds(options_.retention.value_or(0s)) / std::max(to_seconds(kernel().now()), 1e-9);
  return std::min(kept, 1.0) * book_.removed_bytes(partition);
}

/// A broker that gets a partition back needs it anew.
void MessageQueue::Broker::set_brokers(Partition& partition, const PartitionState& state) {
  if (!has_broker(state.brokers, number_)) {
    unfilled_.erase(partition.number);
  } else if (!has_copy(partition.number) && state.version > 1 &&
             (queue_.retained_bytes(partition.number) > 0 || queue_.options_.retention)) {
    unfilled_.insert(partition.number);
  }
  partition.brokers = state.brokers;
}

void MessageQueue::count_sent_copies() {
  sent_copies_.clear();
  senders_of_copies_.resize(layout_.partitions);
  for (const auto& broker : brokers_) {
    for (const std::uint32_t partition : broker->unfilled()) {
      senders_of_copies_[partition] = leader_of(partition);
      if (has_member(broker->number()) && broker->host().serves()) {
        ++sent_copies_[senders_of_copies_[partition]];
      }
    }
  }
}

/// Each partition comes from its leader. Those of one sender or one receiver share its rate.
bool MessageQueue::copy_retained_logs() {
  count_sent_copies();
  bool has_work = false;
  for (const auto& broker : brokers_) {
    std::map<std::uint32_t, MemberCopy*>& open = open_copies_[broker->number()];
    const bool is_wanted = has_member(broker->number());
    for (const std::uint32_t partition : broker->unfilled()) {
      if (is_wanted && broker->host().serves() && !open.contains(partition)) {
        const bool moves = !order_.state.partitions[partition].target.empty();
        const auto rate = [this, &open, partition] {
          const auto sent = sent_copies_.find(senders_of_copies_[partition]);
          return std::min(copy_rate_within(options_.copy_rate, options_.host.bandwidth, 1) /
                              static_cast<double>(std::max<std::size_t>(open.size(), 1)),
                          options_.send_rate.value_or(HUGE_VAL) / 8 /
                              static_cast<double>(sent == sent_copies_.end() ? 1 : sent->second));
        };
        open[partition] = &copies_.add(moves ? MoveKind::kReassignment : MoveKind::kReplicaCopy,
                                       broker->host(),
                                       retained_bytes(partition) + consumed_bytes(partition),
                                       rate);
      }
    }
    for (const auto& [partition, copy] : std::map(open)) {
      const auto has_lost_it = [number = partition](const auto& one) {
        return one->led_empty().contains(number);
      };
      if (options_.retention) {
        copy->follow_writes(book_.opened_bytes(partition));
      }
      if (copy->is_done() || std::ranges::any_of(brokers_, has_lost_it)) {
        broker->mark_filled(partition);
      }
      if (!is_wanted || !broker->unfilled().contains(partition)) {
        copy->close();
        open.erase(partition);
      } else if (const Broker* const leader = leader_of(partition);
                 leader != nullptr && leader->has_retained(partition)) {
        copy->send_from(leader->host());
      }
    }
    has_work = has_work || (is_wanted && broker->host().up() && !broker->unfilled().empty());
  }
  return has_work;
}

Reading MessageQueue::lost() const {
  std::set<std::uint32_t> lost;
  for (const auto& broker : brokers_) {
    lost.insert(broker->led_empty().begin(), broker->led_empty().end());
    for (const std::uint32_t partition : broker->unfilled()) {
      if (std::ranges::none_of(order_.state.partitions[partition].brokers, [&](std::uint32_t one) {
            return brokers_[one]->has_retained(partition);
          })) {
        lost.insert(partition);
      }
    }
  }
  return {book_.lost() + book_.discarded() +
          std::ssize(lost) *
              static_cast<std::int64_t>(std::ceil(retained_bytes(0) / kStatedItemBytes))};
}

/// Whole copies of partitions move, until the brokers have equally many.
std::optional<PlannedMove> MessageQueue::planned_move(const Options& options,
                                                      const MoveCause& cause,
                                                      MovedSizes sizes) {
  const std::int64_t before = sizes.try_emplace("brokers", options.brokers).first->second;
  const std::int64_t all = options.useful_brokers();
  const std::int64_t after = std::clamp(before + cause.added, options.replicas, all);
  const bool refills = cause.replaces || (cause.returns_empty && options.replicas > 1);
  if (cause.stated_bytes <= 0 || (after == before && !refills)) {
    return std::nullopt;
  }
  const std::int64_t changed = refills ? 1 : std::abs(after - before);
  const std::int64_t larger = std::max(before, after);
  const std::int64_t copies =
      changed * (all / larger) + std::max<std::int64_t>(all % larger - (larger - changed), 0);
  const double bytes =
      static_cast<double>(copies) * cause.stated_bytes / static_cast<double>(options.partitions);
  const auto receivers = static_cast<double>(after < before ? std::min(after, copies) : changed);
  const double streams =
      static_cast<double>(copies) / std::ceil(static_cast<double>(copies) / receivers);
  const double each = std::min(copy_rate_within(options.copy_rate, options.host.bandwidth, 1),
                               options.disk ? options.disk->bytes_per_second : HUGE_VAL);
  // The leaders send. Those of a new disk are the other brokers.
  const auto senders = static_cast<double>(
      std::clamp<std::int64_t>(std::min(before - (refills ? 1 : 0), options.partitions),
                               1,
                               std::max<std::int64_t>(copies, 1)));
  const double sent = senders * options.send_rate.value_or(HUGE_VAL) / 8;
  const bool is_by_sender = sent < streams * each;
  const double rate = std::min(sent, streams * each);
  return PlannedMove{
      .kind = cause.returns_empty ? MoveKind::kReplicaCopy : MoveKind::kReassignment,
      .bytes = bytes,
      .rate = rate,
      .rate_key = is_by_sender ? "send_rate" : "copy_rate",
      .streams = is_by_sender ? senders : streams,
      .catch_up = {{"publish", 0}},
      .servers = after - before,
      .disk_bytes = refills ? 0 : bytes,
      .size_key = refills ? "" : "brokers",
      .size_before = before,
      .size_after = after,
      .catch_up_per_byte = options.retention ? bytes / cause.stated_bytes / rate : 0};
}

}  // namespace napkin::components
