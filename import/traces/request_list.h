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

}  // namespace napkin::traced
