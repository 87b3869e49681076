#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "sim/net/endpoint.h"

namespace napkin::components {

/// The receiving end of streams, since the last start of its host.
struct BulkReceipt {
  std::uint64_t starts = 0;
  std::uint64_t bytes = 0;
  Time first{0};
  Time last{0};

  /// Returns the answer to the part.
  Reply take(const Request& part, Time now) {
    first = bytes == 0 ? now : first;
    last = now;
    bytes += part.bytes;
    return {.version = starts};
  }

  void on_crash() { *this = {.starts = starts + 1}; }
};

/// Many bytes from one server to another, such as a copy of its data.
///
/// It stands for a TCP connection. The bytes leave in parts, each when the previous one has passed
/// the network card and the line, so other messages wait for one part at most. A lost part counts
/// as sent again. After each round of parts the receiver must answer, which tells of a slow disk
/// there, or of its death.
///
/// The receiver gets requests without content, and passes them to its BulkReceipt.
class BulkStream {
 public:
  struct Options {
    OperationId operation{};
    bool reads_disk = false;
    std::function<bool()> is_wanted;  ///< false ends the transfer
  };

  BulkStream(Host& host, Endpoint& receiver, Options options);

  /// So many bytes need no stream.
  [[nodiscard]] static std::uint64_t part_bytes(const Host& from, const Host& to);

  [[nodiscard]] std::uint64_t part_bytes() const { return part_bytes_; }

  /// Awaitable: false if the receiver has gone, or the transfer is no longer wanted. The last parts
  /// may still be on their way.
  [[nodiscard]] Task<bool> send(std::uint64_t bytes);

  /// True if the receiver has confirmed all parts.
  [[nodiscard]] bool is_confirmed() const { return unconfirmed_ == 0; }

 private:
  [[nodiscard]] Time free_at() const;
  [[nodiscard]] Task<bool> confirm(Request part);

  Host& host_;
  Endpoint& receiver_;
  Options options_;
  std::uint64_t part_bytes_;
  std::uint64_t round_bytes_;
  std::uint64_t unconfirmed_ = 0;
  Time passed_at_{0};                    // the last part has left
  std::optional<std::uint64_t> starts_;  // of the receiver
};

}  // namespace napkin::components
