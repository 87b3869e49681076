#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "models/common/client/bulk_stream.h"
#include "models/components/key_value/cluster/ring.h"
#include "models/components/key_value/options.h"
#include "sim/component/planned_move.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The rows from before the run on the way to their next owners. One of the present owners of a row
/// sends it. The next owners get the writes of that time anyway, so they need no catch-up.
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

  /// Of the ring for which it has last received rows.
  [[nodiscard]] std::uint64_t epoch() const { return epoch_; }

  /// For reports.
  void add_to(DataMove& move) const;

 private:
  [[nodiscard]] Task<void> send_to(Endpoint& receiver,
                                   double bytes,
                                   double rate,
                                   std::function<bool()> is_wanted);

  Host& host_;
  const KeyValueOptions& options_;
  OperationId operation_;
  int sending_ = 0;
  Signal sent_;
  std::uint64_t epoch_ = 0;
  std::map<std::string, BulkReceipt> receipts_;  // by sender
};

[[nodiscard]] std::optional<PlannedMove> planned_ring_change(const KeyValueOptions& options,
                                                             std::int64_t before,
                                                             std::int64_t added);

}  // namespace napkin::components
