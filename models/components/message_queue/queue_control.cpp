#include "models/components/message_queue/queue_control.h"

#include <optional>

#include "models/algorithms/queue/in_sync_replicas.h"
#include "sim/net/call.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

constexpr std::uint32_t kMessageBytes = 100;

constexpr std::uint32_t bit(std::uint32_t member) {
  return std::uint32_t{1} << member;
}

}  // namespace

QueueState first_decisions(const QueueLayout& layout) {
  return QueueState(layout.partitions, {.in_sync = bit(layout.replicas) - 1});
}

QueueControl::QueueControl(Host& host,
                           const QueueLayout& layout,
                           HeartbeatTimes times,
                           const std::vector<Endpoint*>& brokers)
    : Endpoint(host, host.name()),
      layout_(layout),
      times_(times),
      lead_(host.region().world().operations().id("lead")),
      addresses_(brokers),
      brokers_(layout.brokers),
      partitions_(first_decisions(layout)),
      decisions_(Content::of(partitions_)) {
  host.add_listener(*this);
  host.run_in_background([this] { return watch(); });
}

Task<Reply> QueueControl::handle(const Request& request, Packet&) {
  const auto& report = request.content.as<BrokerReport>();
  Broker& broker = brokers_[report.broker];
  const bool has_restarted = broker.starts != report.starts;
  const bool was_away = !broker.is_alive;
  broker = {.starts = report.starts};
  if (has_restarted) {
    remove(report.broker);
  }
  for (const BrokerReport::Led& led : report.led) {
    agree(report.broker, led);
  }
  if (has_restarted || was_away) {
    for (std::uint32_t partition = 0; partition < layout_.partitions; ++partition) {
      if (partitions_[partition].leader == Leadership::kNone) {
        elect(partition);
      }
    }
    announce();
  }
  co_return Reply{.content = decisions_};
}

/// A report based on an outdated decision has no effect. Its sender will repeat it.
void QueueControl::agree(std::uint32_t broker, const BrokerReport::Led& led) {
  PartitionState& partition = partitions_[led.partition];
  if (partition.leader == layout_.member_on(led.partition, broker) &&
      partition.version == led.version && partition.in_sync != led.in_sync) {
    partition.in_sync = led.in_sync;
    ++partition.version;
    decisions_ = Content::of(partitions_);
  }
}

/// Counts periods instead of comparing times. After its own pause, the control host must not count
/// the heartbeats in its queue as missing.
Task<void> QueueControl::watch() {
  while (true) {
    co_await host().sleep(times_.period);
    bool has_news = false;
    for (std::uint32_t number = 0; number < brokers_.size(); ++number) {
      Broker& broker = brokers_[number];
      if (broker.is_alive && ++broker.silence > std::uint32_t{HeartbeatTimes::kPerFailOver}) {
        broker.is_alive = false;
        remove(number);
        has_news = true;
      }
    }
    if (has_news) {
      announce();
    }
  }
}

void QueueControl::remove(std::uint32_t broker) {
  for (std::uint32_t partition = 0; partition < layout_.partitions; ++partition) {
    PartitionState& state = partitions_[partition];
    const std::uint32_t member = layout_.member_on(partition, broker);
    if (member >= layout_.replicas) {
      continue;
    }
    if (state.in_sync != bit(member) && (state.in_sync & bit(member)) != 0) {
      state.in_sync &= ~bit(member);
      ++state.version;
    }
    if (state.leader == member) {
      elect(partition);
    }
  }
}

void QueueControl::elect(std::uint32_t partition) {
  using Replicas = std::vector<algorithms::InSyncReplicas::Replica>;
  Replicas all;
  Replicas alive;
  Replicas in_sync;
  PartitionState& state = partitions_[partition];
  for (std::uint32_t member = 0; member < layout_.replicas; ++member) {
    all.push_back(member);
    if (brokers_[layout_.broker_of(partition, member)].is_alive) {
      alive.push_back(member);
    }
    if ((state.in_sync & bit(member)) != 0) {
      in_sync.push_back(member);
    }
  }
  state.leader = algorithms::elect_leader(all, alive, in_sync, false).value_or(Leadership::kNone);
  ++state.term;
  ++state.version;
}

void QueueControl::announce() {
  decisions_ = Content::of(partitions_);
  for (Endpoint* const broker : addresses_) {
    post(host(), *broker, {.operation = lead_, .bytes = kMessageBytes, .content = decisions_});
  }
}

void QueueControl::host_crashed(DiskFate) {
  for (Broker& broker : brokers_) {
    broker.silence = 0;
  }
}

}  // namespace napkin::components
