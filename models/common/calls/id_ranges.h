// The ids that a caller has fetched ahead from a ticket server, and gives out itself.
#pragma once

#include <cstdint>
#include <optional>

#include "models/structures/id_range.h"
#include "sim/net/host.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// One call at a time fetches a range, and the others wait for it. A crash of the host loses the
/// rest.
class IdRanges {
 public:
  /// Lets the next call go on when a fetch ends, also by its cancellation.
  class Fetch {
   public:
    explicit Fetch(IdRanges& ranges) : ranges_(ranges) { ranges_.is_fetching_ = true; }

    ~Fetch() {
      ranges_.is_fetching_ = false;
      ranges_.fetched_.notify();
    }

    Fetch(const Fetch&) = delete;
    Fetch& operator=(const Fetch&) = delete;

   private:
    IdRanges& ranges_;
  };

  /// `host` must outlive it.
  IdRanges(Host& host, structures::IdRange shape) : host_(host), shape_(shape) {}

  /// Nothing if the server must be asked.
  [[nodiscard]] std::optional<std::uint64_t> take() {
    if (left_ == 0 || crashes_ != host_.crashes()) {
      return std::nullopt;
    }
    --left_;
    return last_ += shape_.step;
  }

  /// The call that has fetched a range uses its `first` id.
  void begin_range(std::uint64_t first) {
    last_ = first;
    left_ = shape_.ids - 1;
    crashes_ = host_.crashes();
  }

  [[nodiscard]] bool is_fetching() const { return is_fetching_; }

  /// Awaitable: until the present fetch ends.
  [[nodiscard]] Signal::Waiting wait(Time until) { return fetched_.wait(host_.tasks(), until); }

 private:
  Host& host_;
  structures::IdRange shape_;
  std::uint64_t last_ = 0;
  std::uint64_t left_ = 0;
  std::uint64_t crashes_ = 0;  // of the host, when it got the range
  bool is_fetching_ = false;
  Signal fetched_;
};

}  // namespace napkin::components
