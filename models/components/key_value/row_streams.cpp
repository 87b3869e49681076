#include "models/components/key_value/row_streams.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <vector>

#include "models/common/members/member_copy.h"

namespace napkin::components {

namespace {

/// In bytes per second; may be infinite.
double sender_limit(const KeyValueOptions& options) {
  return options.send_rate && !options.copy_rate ? *options.send_rate / 8 : HUGE_VAL;
}

}  // namespace

std::uint64_t sampled_rows(const KeyValueOptions& options) {
  constexpr double kMost = 20'000;
  return static_cast<std::uint64_t>(
      std::min(std::ceil(options.start_bytes() / std::max(options.first_bytes(), 1U)), kMost));
}

std::vector<RowFlow> row_flows(const KeyValueOptions& options,
                               const KeyValueRing& change,
                               std::optional<algorithms::NodeId> refilled) {
  using Nodes = std::vector<algorithms::NodeId>;
  const std::uint64_t samples = sampled_rows(options);
  std::map<std::pair<algorithms::NodeId, algorithms::NodeId>, double>
      rows;  // by sender and receiver
  std::set<algorithms::NodeId> receivers;
  std::map<algorithms::NodeId, double> sent;
  double all = 0;
  for (std::uint64_t key = 0; key < samples; ++key) {
    Nodes senders(change.owners(key).begin(), change.owners(key).end());
    Nodes to = change.further_owners(key);
    if (refilled) {
      to = Nodes(std::erase(senders, *refilled) + std::erase(to, *refilled), *refilled);
    }
    std::erase_if(senders, [&change](algorithms::NodeId one) { return change.is_absent(one); });
    const auto leaver = std::ranges::find_if(senders, [&](algorithms::NodeId one) {
      return options.send_rate && !refilled && !std::ranges::binary_search(change.nodes, one);
    });
    for (const algorithms::NodeId receiver : senders.empty() ? Nodes() : to) {
      const algorithms::NodeId sender =
          leaver != senders.end() ? *leaver : senders[key % senders.size()];
      ++rows[{sender, receiver}];
      ++sent[sender];
      receivers.insert(receiver);
      ++all;
    }
  }
  std::vector<RowFlow> flows;
  for (const auto& [ends, count] : rows) {
    const auto rate = [&options,
                       cards = static_cast<double>(receivers.size()),
                       own = count,
                       all,
                       of_sender = sent[ends.first]] {
      return std::min(
          copy_rate_within(options.copy_rate, options.host.bandwidth, cards) * own / all,
          sender_limit(options) * own / of_sender);
    };
    flows.push_back({ends.first,
                     ends.second,
                     options.start_bytes() * count / static_cast<double>(samples),
                     rate});
  }
  return flows;
}

Task<void> RowStreams::send(Content change,
                            algorithms::NodeId self,
                            std::function<bool()> is_wanted) {
  const auto& ring = change.as<KeyValueRing>();
  for (const RowFlow& flow : row_flows(options_, ring)) {
    if (flow.from == self) {
      ++sending_;
      host_.tasks().spawn(send_to(ring.member(flow.to), flow.bytes, flow.rate, is_wanted));
    }
  }
  while (sending_ > 0) {
    co_await sent_.wait(host_.tasks());
  }
}

Task<void> RowStreams::send_to(Endpoint& receiver,
                               double bytes,
                               std::function<double()> rate,
                               std::function<bool()> is_wanted) {
  constexpr double kBytesMost = 1e18;
  while (is_wanted()) {
    BulkStream stream(host_, receiver, {operation_, true, is_wanted});
    std::erase_if(progress_, [](const auto& one) { return one.expired(); });
    progress_.push_back(stream.progress());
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
  BulkReceipt& receipt = receipts_[std::pair(epoch, sender.name())];
  co_return receipt.take(part, host_.kernel().now());
}

void RowStreams::on_crash() {
  sending_ = 0;
  for (auto& [sender, receipt] : receipts_) {
    receipt.on_crash();
  }
}

bool RowStreams::add_stocks(std::vector<Stock>& stocks) const {
  int open = 0;
  for (const std::weak_ptr<CopyLabel>& one : progress_) {
    if (const std::shared_ptr<CopyLabel> copy = one.lock()) {
      stocks.push_back(stock_of(copy, 0));
      ++open;
    }
  }
  return open == sending_;
}

void RowStreams::add_to(DataMove& move, std::uint64_t epoch) const {
  for (const auto& [key, receipt] : receipts_) {
    if (const CopyStream& stream = receipt.meter.stream(); key.first == epoch) {
      move.streams.push_back(stream);
      move.source = key.second;
      move.target = host_.name();
      move.is_interrupted =
          move.is_interrupted ||
          (!move.ended_at && (!host_.up() || stream.is_silent(host_.kernel().now())));
    }
  }
}

std::optional<PlannedMove> planned_ring_change(KeyValueOptions options,
                                               std::int64_t before,
                                               const MoveCause& cause) {
  options.stated_bytes = cause.stated_bytes;
  const std::int64_t after =
      std::clamp<std::int64_t>(before + cause.added, options.total_copies(), kKeyValueNodesMax);
  const bool refills = cause.returns_empty && options.total_copies() > 1;
  if ((after == before && !refills && !cause.replaces) || options.start_bytes() <= 0) {
    return std::nullopt;
  }
  // A replacement has other tokens, so the rows that only the old node had get another owner too.
  const double shares = cause.replaces
                            ? 2 - (options.total_copies() + 1) / static_cast<double>(before + 1)
                        : refills ? 1
                                  : static_cast<double>(std::abs(after - before));
  const double bytes = options.start_bytes() * options.total_copies() * shares /
                       static_cast<double>(std::max(before, after));
  const auto receivers = static_cast<double>(after > before ? after - before : refills ? 1 : after);
  const std::optional<DiskOptions> disk = options.disk.options();
  const auto senders =
      static_cast<double>(after < before   ? before - after
                          : after > before ? before
                                           : std::max<std::int64_t>(before - 1, 1));
  const bool is_by_sender = std::isfinite(sender_limit(options));
  return PlannedMove{
      .kind = refills ? MoveKind::kReplicaCopy : MoveKind::kRingChange,
      .bytes = bytes,
      .rate = std::min({copy_rate_within(options.copy_rate, options.host.bandwidth, receivers),
                        senders * sender_limit(options),
                        disk ? receivers * disk->bytes_per_second : HUGE_VAL}),
      .rate_key = is_by_sender ? "send_rate" : "copy_rate",
      .streams = is_by_sender ? senders : 1,
      .servers = after - before,
      .disk_bytes = refills ? 0 : bytes,
      .size_key = after == before ? "" : "nodes",
      .size_before = before,
      .size_after = after};
}

}  // namespace napkin::components
