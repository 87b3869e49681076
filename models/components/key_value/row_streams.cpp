#include "models/components/key_value/row_streams.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace napkin::components {

namespace {

/// Bytes per second. The network limits only senders, so the cards of the receivers count here.
double rate_of_ring(const KeyValueOptions& options, double receivers) {
  constexpr double kFastestCard = 100e9;
  const double card = options.host.bandwidth > 0 ? options.host.bandwidth : kFastestCard;
  return std::min(options.copy_rate.value_or(HUGE_VAL), receivers * card) / 8;
}

}  // namespace

Task<void> RowStreams::send(Content change,
                            algorithms::NodeId self,
                            std::function<bool()> is_wanted) {
  constexpr std::int64_t kSampledRows = 20'000;
  const auto& ring = change.as<KeyValueRing>();
  const auto samples = static_cast<std::uint64_t>(std::min(options_.rows, kSampledRows));
  std::map<algorithms::NodeId, double> own;  // sampled rows by receiver
  double all = 0;
  for (std::uint64_t key = 0; key < samples; ++key) {
    for (const algorithms::NodeId receiver : ring.further_owners(key)) {
      std::vector<algorithms::NodeId> senders(ring.owners(key).begin(), ring.owners(key).end());
      std::erase_if(senders, [&ring](algorithms::NodeId one) { return ring.is_absent(one); });
      own[receiver] += !senders.empty() && senders[key % senders.size()] == self ? 1 : 0;
      ++all;
    }
  }
  const double bytes = static_cast<double>(options_.rows) * options_.first_bytes();
  const double rate = rate_of_ring(options_, static_cast<double>(own.size()));
  for (const auto& [receiver, rows] : own) {
    if (rows > 0) {
      ++sending_;
      host_.tasks().spawn(send_to(ring.member(receiver),
                                  bytes * rows / static_cast<double>(samples),
                                  rate * rows / all,
                                  is_wanted));
    }
  }
  while (sending_ > 0) {
    co_await sent_.wait(host_.tasks());
  }
}

Task<void> RowStreams::send_to(Endpoint& receiver,
                               double bytes,
                               double rate,
                               std::function<bool()> is_wanted) {
  constexpr double kBytesMost = 1e18;
  while (is_wanted()) {
    BulkStream stream(host_, receiver, {operation_, true, is_wanted});
    if (co_await stream.copy(static_cast<std::uint64_t>(std::min(bytes, kBytesMost)), rate)) {
      break;
    }
    co_await host_.sleep(options_.timeout);
  }
  --sending_;
  sent_.notify();
}

Task<Reply> RowStreams::receive(const Request& part, const Host& sender, std::uint64_t epoch) {
  if (host_.disk() != nullptr) {
    co_await host_.write_durably(part.bytes);
  }
  if (epoch > epoch_) {
    epoch_ = epoch;
    receipts_.clear();
  }
  co_return receipts_[sender.name()].take(part, host_.kernel().now());
}

void RowStreams::on_crash() {
  sending_ = 0;
  for (auto& [sender, receipt] : receipts_) {
    receipt.on_crash();
  }
}

void RowStreams::add_to(DataMove& move) const {
  for (const auto& [sender, receipt] : receipts_) {
    if (const CopyStream& stream = receipt.meter.stream(); stream.began >= move.since) {
      move.streams.push_back(stream);
      move.source = sender;
      move.target = host_.name();
      move.is_interrupted =
          move.is_interrupted ||
          (!move.ended_at && (!host_.up() || stream.is_silent(host_.kernel().now())));
    }
  }
}

std::optional<PlannedMove> planned_ring_change(const KeyValueOptions& options,
                                               std::int64_t before,
                                               std::int64_t added) {
  const std::int64_t after =
      std::clamp<std::int64_t>(before + added, options.total_copies(), kKeyValueNodesMax);
  if (after == before || options.rows == 0 ||
      options.topology == KeyValueOptions::Topology::kGossip) {
    return std::nullopt;
  }
  const double bytes = static_cast<double>(options.rows) * options.first_bytes() *
                       options.total_copies() * static_cast<double>(std::abs(after - before)) /
                       static_cast<double>(std::max(before, after));
  const auto receivers = static_cast<double>(after > before ? after - before : after);
  const std::optional<DiskOptions> disk = options.disk.options();
  return PlannedMove{.kind = MoveKind::kRingChange,
                     .bytes = bytes,
                     .rate = std::min(rate_of_ring(options, receivers),
                                      disk ? receivers * disk->bytes_per_second : HUGE_VAL),
                     .rate_key = "copy_rate",
                     .servers = after - before,
                     .disk_bytes = bytes,
                     .size_key = "nodes",
                     .size_before = before,
                     .size_after = after};
}

}  // namespace napkin::components
