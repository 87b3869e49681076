#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/common/client/bulk_stream.h"
#include "models/components/key_value/cluster/ring.h"
#include "models/components/key_value/options.h"
#include "sim/component/planned_move.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The number of keys, from 0 on, that stand for all rows from before the run.
[[nodiscard]] std::uint64_t sampled_rows(const KeyValueOptions& options);

/// Who sends which share of these rows. One of the present owners of a row sends it.
struct RowFlow {
  algorithms::NodeId from;
  algorithms::NodeId to;
  double bytes;
  std::function<double()> rate;  ///< its share of `copy_rate`, in bytes per second
};

/// To the further owners of `change`, or else to the owner `refilled`.
[[nodiscard]] std::vector<RowFlow> row_flows(const KeyValueOptions& options,
                                             const KeyValueRing& change,
                                             std::optional<algorithms::NodeId> refilled = {});

/// The rows from before the run on the way to their next owners, in a stage of the control group.
/// The next owners get the writes of that time anyway, so they need no catch-up.
class RowStreams {
 public:
  /// `host` and `options` must outlive it.
  RowStreams(Host& host, const KeyValueOptions& options, OperationId operation)
      : host_(host), options_(options), operation_(operation) {}

  /// Ends when the part of this node has arrived. A broken stream begins again.
  [[nodiscard]] Task<void> send(Content change,
                                algorithms::NodeId self,
                                std::function<bool()> is_wanted);

  [[nodiscard]] Task<Reply> receive(const Request& part, const Host& sender, std::uint64_t epoch);

  void on_crash();

  /// Returns false if one of its streams is broken.
  [[nodiscard]] bool add_stocks(std::vector<Stock>& stocks) const;

  // For reports.
  /// That of the last ring before `end` for which it has received rows; 0 if there is none.
  [[nodiscard]] std::uint64_t last_epoch(std::uint64_t end) const {
    const auto next = receipts_.lower_bound({end, ""});
    return next == receipts_.begin() ? 0 : std::prev(next)->first.first;
  }

  void add_to(DataMove& move, std::uint64_t epoch) const;

 private:
  [[nodiscard]] Task<void> send_to(Endpoint& receiver,
                                   double bytes,
                                   std::function<double()> rate,
                                   std::function<bool()> is_wanted);

  Host& host_;
  const KeyValueOptions& options_;
  OperationId operation_;
  int sending_ = 0;
  std::vector<std::weak_ptr<CopyLabel>> progress_;
  Signal sent_;
  std::map<std::pair<std::uint64_t, std::string>, BulkReceipt> receipts_;  // by epoch and sender
};

[[nodiscard]] std::optional<PlannedMove> planned_ring_change(KeyValueOptions options,
                                                             std::int64_t before,
                                                             const MoveCause& cause);

}  // namespace napkin::components
