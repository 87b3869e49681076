// The steps that follow the linking of all traces.
#pragma once

#include <cstddef>
#include <set>

#include "import/traces/requests.h"

namespace napkin::traced {

/// Removes these requests with their calls, and the components that then have no requests. Returns
/// the number of removed requests.
std::size_t remove_requests(Requests& requests, const std::set<std::size_t>& removed);

/// Completes the components: callees, names, and queues of which only one side is traced.
void complete_components(Requests& requests);

/// Counts the entries, and measures the recorded time. Notes pauses and changes of the load.
void measure_interval(Requests& requests);

/// The requests of users that began long before the first one ended. Spans are exported at their
/// ends, so the other requests of that time are missing.
[[nodiscard]] std::set<std::size_t> begun_earlier(const Requests& requests);

/// The instances of a service, and the processes of an instance, that usually run at the same time.
struct Running {
  double instances = 0;  ///< 0 if the spans do not name them
  double processes = 1;
  std::size_t named = 0;  ///< instances in all, which a rollout raises
};

[[nodiscard]] Running running_of(const Requests& requests, std::size_t component);

/// Asks about requests with the path of a health check, which no user agent confirms.
void note_unnamed_probes(Requests& requests);

/// Makes a request for each message of a batch. They share its own time, and the first one keeps
/// its calls.
void split_batch(Requests& requests, std::size_t index, std::size_t messages);

}  // namespace napkin::traced
