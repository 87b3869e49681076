#pragma once

#include <cstdint>  // int64_t

namespace napkin::analysis {

/// The theoretical steady state of one station. Times are in the unit of the mean service time.
struct QueueMeans {
  double utilisation = 0;  ///< per server, 0..1
  double wait = 0;         ///< mean time before service
  double response = 0;     ///< mean time from arrival to departure
  double delayed = 0;      ///< probability that a request has to wait
  double inside = 0;       ///< mean number waiting and in service
  bool is_stable =
      true;  ///< false if the queue grows without limit; then only the utilisation is valid
};

/// Erlang's loss formula: the probability that all `servers` are busy if requests do not wait.
/// `offered` is arrival rate x mean service time. Recursive, exact to rounding. Requires: servers
/// >= 0, offered >= 0.
[[nodiscard]] double erlang_b(std::int64_t servers, double offered);

/// Erlang's delay formula: the probability that a request must wait. 1 if the station is
/// overloaded.
[[nodiscard]] double erlang_c(std::int64_t servers, double offered);

/// M/M/c, first come first served. Requires: rate >= 0, mean_service > 0, servers >= 1.
[[nodiscard]] QueueMeans markov_queue(double rate, double mean_service, std::int64_t servers);

/// M/G/1, first come first served: the formula of Pollaczek and Khinchine. `variation` is the
/// squared coefficient of variation of the service time.
[[nodiscard]] QueueMeans general_queue(double rate, double mean_service, double variation);

/// M/G/1 with processor sharing: only the mean of the distribution matters. `wait` is the response
/// time minus the service time.
[[nodiscard]] QueueMeans shared_queue(double rate, double mean_service);

}  // namespace napkin::analysis
