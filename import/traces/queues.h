#pragma once

#include "import/traces/facts.h"

namespace napkin::traced {

/// Finds the time that traced requests spent in queues which the scenario simulates again: at a
/// busy callee before its span began, and for the places of a wait. Adds these places to
/// `Requests::limits`. The statements of a transaction that holds a lock become one request.
void find_queues(Requests& requests, const Facts& facts);

}  // namespace napkin::traced
