#pragma once

#include <cstdint>   // int64_t
#include <optional>  // optional

namespace napkin::algorithms {

/// A server that issues increasing numbers, alone or as one of several servers with a common
/// stride.
///
/// A crash must not cause duplicates. So the server writes a high-water mark to durable storage,
/// `block` numbers ahead; one write is enough for a block. A crash leaves a gap, because it loses
/// the rest of the block. Callers can take a range and distribute it themselves.
///
/// O(1), 40 bytes.
/// Source: "Ticket Servers: Distributed Unique Primary Keys on the Cheap", Flickr, 2010 (two
/// servers, odd and even); Meituan "Leaf", 2017, for ranges.
///
///     TicketServer odd({.first = 1, .stride = 2, .block = 1'000});
///     const auto ticket = odd.take();
///     if (ticket && ticket->wrote) cost_of_a_durable_write();
class TicketServer final {
 public:
  struct Options {
    std::int64_t first = 1;   ///< >= 0
    std::int64_t stride = 1;  ///< the number of servers that share the numbers, >= 1
    std::int64_t block = 1;   ///< numbers reserved by one durable write, >= 1
  };

  /// `count` numbers: first, first + stride, ...
  struct Range {
    std::int64_t first = 0;
    std::int64_t stride = 1;
    std::int64_t count = 0;
    bool wrote = false;  ///< whether the high-water mark had to be written before
  };

  /// Throws std::invalid_argument when an option is out of range.
  explicit TicketServer(const Options& options);

  /// Takes `count` numbers. Returns nothing if they are used up or `count` is below 1.
  [[nodiscard]] std::optional<Range> take(std::int64_t count = 1);

  /// Simulates a crash, which loses all state that is not durable.
  void crash() { taken_ = promised_; }

  /// Numbers that the high-water mark covers, counted from the first.
  [[nodiscard]] std::int64_t promised() const { return promised_; }

 private:
  Options options_;
  std::int64_t taken_ = 0;     ///< in memory
  std::int64_t promised_ = 0;  ///< durable; taken_ <= promised_
};

}  // namespace napkin::algorithms
