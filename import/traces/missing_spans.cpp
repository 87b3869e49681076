#include "import/traces/missing_spans.h"

#include <algorithm>
#include <cmath>

namespace napkin::traced {

void find_lost_servers(Requests& requests, const ClientSpans& clients) {
  for (const auto& [key, calls] : clients) {
    std::pair<std::size_t, std::uint32_t> usual{kNoIndex, 0};
    std::size_t most = 0;
    std::size_t all = 0;
    for (const auto& [target, count] : calls.answered) {
      usual = count > most ? target : usual;
      most = std::max(most, count);
      all += count;
    }
    if (all < calls.unanswered.size()) {
      continue;
    }
    for (const std::size_t index : calls.unanswered) {
      Request& request = requests.all[index];
      std::tie(request.component, request.name) = usual;
      request.is_lost = true;
    }
  }
}

std::set<std::size_t> fragments_of(const Requests& requests,
                                   const std::map<std::size_t, bool>& callerless) {
  std::set<std::pair<std::size_t, std::uint32_t>> called;
  bool has_servers = false;  // among the entries
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    const Request& request = requests.all[index];
    const auto found = callerless.find(index);
    has_servers |= request.is_entry() && (found == callerless.end() || found->second);
    if (request.caller != kNoIndex) {
      called.emplace(request.component, request.name);
    }
  }
  std::set<std::size_t> fragments;
  for (const auto& [index, is_server] : callerless) {
    const Request& request = requests.all[index];
    if (called.contains({request.component, request.name}) || (!is_server && has_servers)) {
      fragments.insert(index);
    }
  }
  return fragments;
}

void add_pool_wait(Requests& requests,
                   std::size_t request,
                   const Span& wait,
                   const std::string& system) {
  constexpr std::size_t kCallsMax = 1000;  // bounds the search
  const Request& caller = requests.all[request];
  const auto start = static_cast<double>(wait.start - caller.epoch);
  const auto duration = static_cast<double>(wait.duration);
  const double rounding = requests.components[caller.component].rounding;
  const double end = start + duration;
  Request* found = nullptr;
  for (std::size_t index = 0; index < std::min(caller.calls.size(), kCallsMax); ++index) {
    Request& call = requests.all[caller.calls[index]];
    const Component& callee = requests.components[call.component];
    const bool fits = system.empty() ? callee.role == Role::kDatabase : callee.system == system;
    if (fits && call.pool_wait < 0 && call.call_end + rounding >= end &&
        (found == nullptr || std::abs(call.start - end) < std::abs(found->start - end))) {
      found = &call;
    }
  }
  if (found != nullptr) {
    found->pool_wait = duration;
    found->call_start = std::min(found->call_start, start);
  }
}

}  // namespace napkin::traced
