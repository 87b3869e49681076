// A server cannot count the calls that never reach it, and does not know which of its answers come
// too late. So the failures in an objective on a component are counted by its callers.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "sim/net/request.h"
#include "sim/stats/histogram.h"

namespace napkin {

class Endpoint;

/// The outcomes of the calls and one-way messages that end in one region. It has only those to
/// components that an objective judges, see `Target::is_judged`, and is never reset.
class SenderBook {
 public:
  struct Counts {
    std::int64_t sent = 0;
    std::int64_t failed = 0;
    Histogram answered{3};  ///< nanoseconds at the server

    void end(const Reply& reply) {
      if (is_answer(reply.status)) {
        answered.record(reply.served.count());
      } else {
        ++failed;
      }
    }
  };

  /// The `Target::serial` of the callee, an instance, and the operation. Without an instance, a
  /// call counts once, after its retries. With one, each attempt at this instance counts.
  using Key = std::tuple<std::uint32_t, const Endpoint*, OperationId>;

  /// Valid as long as the book.
  [[nodiscard]] Counts& of(const Key& key) { return counts_[key]; }

  /// An attempt at this instance has ended.
  void add_attempt(const Endpoint& server, OperationId operation, const Reply& reply);

  /// The order depends on addresses.
  [[nodiscard]] const std::map<Key, Counts>& all() const { return counts_; }

  /// False if no objective needs the book.
  [[nodiscard]] bool is_open() const { return is_open_; }

  void open() { is_open_ = true; }

 private:
  bool is_open_ = false;
  std::map<Key, Counts> counts_;
};

}  // namespace napkin
