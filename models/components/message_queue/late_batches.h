#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/component/resource.h"

namespace napkin::components {

/// For reports: the batches of one consumer that exceeded their time limit.
class LateBatches {
 public:
  /// A late batch has ended.
  void note_time(Duration took, std::int64_t messages);

  /// The queue has learnt that messages are done, or given up.
  void on_done(std::int64_t messages) { done_ += messages; }

  /// The resource is busy while batches are late again and again. `owed`: unfinished messages.
  [[nodiscard]] ResourceState state(Time now, std::int64_t owed, Duration limit) const;

  /// True while that resource is busy.
  [[nodiscard]] bool are_late(Time now) const { return running_ > 0 || now < expected_until_; }

  /// Nothing if no batch was late. `limit_key` and `size_key` set the limit and the size of a
  /// batch. `has_duplicates`: a message of the queue was delivered twice.
  [[nodiscard]] std::optional<std::string> warning(const std::string& consumer,
                                                   Duration limit,
                                                   const std::string& limit_key,
                                                   const std::string& size_key,
                                                   bool has_duplicates) const;

  /// Counts a batch as late while it exists.
  class Late {
   public:
    Late(LateBatches& batches, const Kernel& kernel, Duration limit)
        : batches_(batches), kernel_(kernel), limit_(limit) {
      batches.on_late(kernel.now());
    }

    ~Late() { batches_.on_end(kernel_.now(), limit_); }

    Late(const Late&) = delete;
    Late& operator=(const Late&) = delete;

   private:
    LateBatches& batches_;
    const Kernel& kernel_;
    Duration limit_;
  };

 private:
  void on_late(Time now);
  void on_end(Time now, Duration limit);
  [[nodiscard]] Duration busy_until(Time now) const;

  std::int64_t late_ = 0;
  std::int64_t running_ = 0;  // late batches that have not ended
  std::int64_t done_ = 0;
  Duration longest_{0};
  std::int64_t messages_ = 0;  // of the longest batch
  Duration busy_{0};           // until `changed_`
  Time changed_{0};
  Time expected_until_{0};
};

}  // namespace napkin::components
