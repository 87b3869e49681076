#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>

namespace napkin::algorithms {

/// The state of idempotent producers in a partition: the epoch and the last five batches of each.
/// It detects a batch that was sent again after a lost reply, so that it is not appended twice, and
/// rejects a batch that would leave a gap. Sequence numbers count records, per producer and
/// partition, from 0 to 2^31 - 1 and then again from 0. After a newer epoch, batches of older
/// epochs of the same producer are rejected.
///
///     switch (sequences.check({producer, epoch, first_sequence, record_count}).verdict) {
///       case Verdict::kAppend: sequences.append(batch, log_end); ...      // then write it
///       case Verdict::kDuplicate: reply with check(...).base_offset
///
/// Five batches are remembered because a producer may have five in flight. O(log producers) per
/// call, about 150 bytes per producer. Source: Kafka's KIP-98 and KIP-360, ProducerStateManager.
class ProducerSequences final {
 public:
  static constexpr std::uint32_t kSequenceCount = 1U << 31;
  static constexpr std::size_t kBatchesRemembered = 5;

  struct Batch {
    std::uint64_t producer = 0;
    std::uint32_t epoch = 0;
    std::uint32_t first_sequence = 0;
    std::uint32_t record_count = 1;
  };

  enum class Verdict : std::uint8_t { kAppend, kDuplicate, kOutOfOrder, kFenced };

  struct Check {
    Verdict verdict = Verdict::kAppend;
    std::uint64_t base_offset = 0;  // of a duplicate: where its first sending was written
  };

  /// Decides whether to append `batch`. An unknown producer may start with any sequence number,
  /// because its state may have been removed with old log segments. A new epoch starts at 0. A
  /// batch without records, or with a sequence number out of range, is out of order.
  [[nodiscard]] Check check(const Batch& batch) const;

  /// Records that `batch` was written at `base_offset`. Requires: check(batch) gives kAppend.
  void append(const Batch& batch, std::uint64_t base_offset);

  /// Removes an expired producer. A late duplicate of its batches would be appended again.
  void forget(std::uint64_t producer) { producers_.erase(producer); }

  [[nodiscard]] std::size_t producer_count() const { return producers_.size(); }

 private:
  struct Written {
    std::uint32_t first_sequence = 0;
    std::uint32_t record_count = 0;
    std::uint64_t base_offset = 0;
  };

  struct State {
    std::uint32_t epoch = 0;
    std::uint32_t next_sequence = 0;
    std::array<Written, kBatchesRemembered> batches;  // a ring; record_count 0: none yet
    std::size_t oldest = 0;
  };

  std::map<std::uint64_t, State> producers_;
};

}  // namespace napkin::algorithms
