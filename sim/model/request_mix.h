// The sizes of the requests that reach an operation, and the size of its replies.
// Balancers, queues and steps pass these on, so they follow from the whole chain of calls.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "sim/model/traffic.h"

namespace napkin {

/// A share of some requests, and the distribution of their sizes.
struct DrawnShare {
  const Law* law = nullptr;
  double share = 0;
};

using DrawnShares = std::vector<DrawnShare>;

class RequestMix {
 public:
  /// `traffic` must outlive it. The arguments of the other functions are its operations.
  explicit RequestMix(const Traffic& traffic);

  /// The mean size of a request; 0 if only a run shows it.
  [[nodiscard]] double request_bytes(const Traffic::Operation& operation);

  /// The same for the requests of one call.
  [[nodiscard]] double request_bytes(const Traffic::Operation& caller,
                                     const Traffic::Callee& callee);

  /// The mean number of started blocks of a request, which is at least 1.
  [[nodiscard]] double request_blocks(const Traffic::Operation& operation, double block_bytes);

  [[nodiscard]] double reply_bytes(const Traffic::Operation& operation);

  /// The distributions of the sizes of its requests.
  [[nodiscard]] const DrawnShares& request_sizes(const Traffic::Operation& operation) {
    return drawn(traffic_.index_of(operation));
  }

  /// That of its replies if one step or key gives it, and otherwise their mean.
  [[nodiscard]] Law reply_sizes(const Traffic::Operation& operation);

 private:
  /// One way on which requests arrive: from a source, or by a call.
  struct Arrival {
    double per_second = 0;
    const Profile::Source* source = nullptr;
    const Profile::Call* call = nullptr;
    std::size_t caller = 0;
  };

  const DrawnShares& drawn(std::size_t operation, int depth = 0);
  double reply_bytes(std::size_t operation, int depth);

  const Traffic& traffic_;
  std::vector<std::vector<Arrival>> arrivals_;  // by operation, like the maps
  std::map<std::size_t, DrawnShares> sizes_;
  std::map<std::size_t, double> replies_;
};

}  // namespace napkin
