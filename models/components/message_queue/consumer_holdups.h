#pragma once

#include <cstddef>
#include <string>

#include "sim/stats/holdup.h"

namespace napkin::components {

/// The resources of one consumer, as the trace of a message records them.
class ConsumerHoldups {
 public:
  explicit ConsumerHoldups(std::size_t consumer);
  ConsumerHoldups(const ConsumerHoldups&) = delete;
  ConsumerHoldups& operator=(const ConsumerHoldups&) = delete;

  [[nodiscard]] const Holdup& workers() const { return workers_; }

  [[nodiscard]] const Holdup& partition() const { return partition_; }

  [[nodiscard]] const Holdup& batch_time() const { return batch_time_; }

 private:
  std::string workers_name_;
  std::string partition_name_;
  std::string batch_time_name_;
  Holdup workers_{Holdup::Kind::kResource, workers_name_};
  Holdup partition_{Holdup::Kind::kResource, partition_name_};
  Holdup batch_time_{Holdup::Kind::kResource, batch_time_name_};
};

}  // namespace napkin::components
