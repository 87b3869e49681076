#include "sim/net/endpoint.h"

#include <numeric>

#include "sim/net/region.h"

namespace napkin {

std::string_view to_string(Status status) {
  static constexpr std::array<std::string_view, kStatusCount> kNames = {
      "ok",
      "not_found",
      "conflict",
      "rate_limited",
      "overloaded",
      "unavailable",
      "time_out",
      "refused",
      "reset",
      "rejected",
  };
  return kNames.at(static_cast<std::size_t>(status));
}

std::optional<Reply> Endpoint::handle_at_once(const Request&, const Packet&) {
  return std::nullopt;
}

std::optional<Status> Endpoint::absorb(const Request&, Time) {
  return std::nullopt;
}

void Endpoint::on_unheard(const Receipt&) {}

std::optional<Status> Endpoint::try_to_absorb(const Request& request, Time arrival) {
  Region& region = host_.region();
  if (arrival >= region.undisturbed_until() || !host_.up() || host_.paused()) {
    return std::nullopt;
  }
  const std::optional<Status> status = absorb(request, arrival);
  if (status) {
    region.kernel().mix((static_cast<std::uint64_t>(request.operation) << 56U) ^ request.key);
    count_background(request.operation, *status, Duration::zero());
  }
  return status;
}

Region& Target::entrance(Region&) const {
  return region();
}

void Target::on_outcome(Host&, Endpoint&, const Reply&, Duration) {}

OperationCounts& Endpoint::add_counts(OperationId operation) {
  OperationCounts& counts = counts_.emplace_back();
  counts.operation = operation;
  counts.latency = DeferredHistogram(host_.latency_digits());
  return counts;
}

void Endpoint::count_kill(OperationId operation) {
  OperationCounts& counts = counts_of(operation);
  ++counts.killed;
  --counts.in_flight;
  --in_flight_;
  in_flight_ns_ += host_.kernel().now().count();
}

void Endpoint::restart_statistics() {
  in_flight_ns_ -= in_flight_integral(host_.kernel().now());
  for (OperationCounts& counts : counts_) {
    counts.arrived = counts.in_flight;
    counts.by_status.fill(0);
    counts.killed = 0;
    counts.late = 0;
    counts.volume = {};
    counts.latency.clear();
    counts.keys = {};
  }
}

}  // namespace napkin
