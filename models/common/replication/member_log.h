#pragma once

#include <algorithm>  // max, min
#include <cstddef>    // size_t
#include <cstdint>    // uint32_t, uint64_t

#include "models/algorithms/queue/leader_epochs.h"
#include "models/common/control/server_log.h"
#include "models/common/replication/log_extent.h"
#include "sim/net/request.h"

namespace napkin::components {

/// The log of a member: the positions of the records, and the terms in which the primaries wrote
/// them. Their content, if they have one, is in MemberData.
struct MemberLog : ServerLog {
  Position applied;                ///< up to here visible to readers
  algorithms::LeaderEpochs terms;  ///< those of the primary's log, which may be longer
  LogExtent extent;
  /// With Raft, a restore is an entry. It undoes the records after `first`, up to `second`.
  std::vector<std::pair<Position, Position>> undone{};
  std::uint64_t restored = 0;  ///< the number of the last such restore

  [[nodiscard]] bool is_undone(Position record) const {
    return std::ranges::any_of(
        undone, [record](const auto& one) { return one.first < record && record <= one.second; });
  }

  /// Removes the records after `position`. The terms stay: the primary sends the records again.
  void cut(Position position) {
    ServerLog::cut(position);
    applied = std::min(applied, end);
    extent.cut(end.records);
  }

  /// The size of the records after `from`, up to `to`.
  [[nodiscard]] std::uint64_t bytes_between(Position from, Position to) const {
    return from < to ? extent.bytes_at(to.records) - extent.bytes_at(from.records) : 0;
  }

  /// The records from here on are written in `term`.
  void begin_term(std::uint64_t term) {
    terms.truncate(end.records);
    terms.assign(term, end.records);
  }

  /// Up to here, the log is the same as another one.
  [[nodiscard]] Position common_end(const algorithms::LeaderEpochs& its_terms, Position its_end) {
    terms.truncate(end.records);
    return {terms.common_end(end.records, its_terms, its_end.records)};
  }

  /// Removes the records that the log of a primary does not have, and adopts its terms.
  void follow(const algorithms::LeaderEpochs& its_terms, Position its_end) {
    cut(common_end(its_terms, its_end));
    terms = its_terms;
  }

  /// Continues after the applied records of the log of a primary, without these records.
  void restart(const MemberLog& other) {
    cut({});
    end = other.applied;
    durable = end;
    applied = end;
    terms = other.terms;
    extent = other.extent;
    extent.cut(end.records);
  }

  /// The number of records after `begin`, up to `last`, that were written in `term`.
  [[nodiscard]] std::uint64_t count_of(std::uint64_t term, Position begin, Position last) const {
    const auto& starts = terms.starts();
    for (std::size_t index = 0; index < starts.size(); ++index) {
      if (starts[index].epoch == term) {
        const Position next = index + 1 < starts.size() ? Position{starts[index + 1].offset} : end;
        return std::min({last, next, end}) - std::max(begin, Position{starts[index].offset});
      }
    }
    return 0;
  }

  /// The term in which the last record was written; 0 without records.
  [[nodiscard]] std::uint64_t last_term() const {
    return end.records == 0 ? 0 : terms.epoch_of(end.records - 1);
  }
};

/// A part of the log on its way to a replica. Its numbers are in the fields of the request, because
/// nearly each write sends one. The content of the request has the commands, if there are any.
struct LogPiece {
  std::uint64_t term = 0;        ///< of the primary that sends it
  algorithms::LogPosition from;  ///< the replica must have everything up to here
  algorithms::LogPosition to;
  std::uint64_t log_bytes = 0;  ///< of all records up to `to`

  /// `bytes` are those that were not sent before.
  [[nodiscard]] Request request(OperationId operation, std::uint32_t bytes) const {
    return {.operation = operation,
            .bytes = bytes,
            .key = from.records,
            .user = term,
            .value = to.records,
            .intended = Time{static_cast<std::int64_t>(log_bytes)}};
  }

  [[nodiscard]] static LogPiece of(const Request& request) {
    return {.term = request.user,
            .from = {request.key},
            .to = {request.value},
            .log_bytes = static_cast<std::uint64_t>(request.intended.count())};
  }
};

/// The terms of a primary's log. A replica gets them from a new primary, or after it has lost
/// records.
struct LogHistory {
  std::uint64_t term = 0;
  algorithms::LogPosition end;
  algorithms::LeaderEpochs terms;
};

}  // namespace napkin::components
