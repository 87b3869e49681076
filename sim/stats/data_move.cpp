#include "sim/stats/data_move.h"

#include <algorithm>
#include <cmath>

#include "sim/stats/fullness.h"
#include "sim/stats/phases.h"
#include "sim/stats/run_result.h"

namespace napkin {

namespace {

double sum_of_streams(const DataMove& move, double CopyStream::* part) {
  double sum = 0;
  for (const CopyStream& stream : move.streams) {
    sum += stream.*part;
  }
  return sum;
}

template <class Value>
double most_of_streams(const DataMove& move, Value value) {
  double most = 0;
  for (const CopyStream& stream : move.streams) {
    most = std::max(most, value(stream));
  }
  return most;
}

}  // namespace

std::string_view to_string(MoveKind kind) {
  return kind == MoveKind::kResharding     ? "resharding"
         : kind == MoveKind::kRingChange   ? "ring_change"
         : kind == MoveKind::kReassignment ? "reassignment"
                                           : "replica_copy";
}

double CopyStream::copy_seconds() const {
  return copied >= bytes ? 0 : rate > 0 ? (bytes - copied) / rate : HUGE_VAL;
}

bool CopyStream::is_silent(Time now) const {
  constexpr double kSecondsLeast = 5;
  constexpr double kBytesLeast = 1e6;  // the largest part
  const double idle = to_seconds(now - advanced);
  return copied < bytes && idle > kSecondsLeast && idle * rate > kBytesLeast;
}

double CopyStream::seconds_left() const {
  return write_load >= 1 ? HUGE_VAL : (copy_seconds() + backlog) / (1 - write_load);
}

double DataMove::bytes() const {
  return sum_of_streams(*this, &CopyStream::bytes);
}

double DataMove::copied() const {
  return sum_of_streams(*this, &CopyStream::copied);
}

bool DataMove::has_forecast() const {
  return !is_interrupted &&
         (caught_up_at ||
          (!streams.empty() && std::ranges::all_of(streams, [](const CopyStream& one) {
            return std::isfinite(one.copy_seconds());
          })));
}

double DataMove::rate() const {
  const double seconds = most_of_streams(
      *this, [](const CopyStream& one) { return one.rate > 0 ? one.bytes / one.rate : 0; });
  return seconds > 0 ? bytes() / seconds : 0;
}

bool DataMove::is_held_back() const {
  constexpr double kNearly = 0.9;
  constexpr double kTellingSeconds = 3;  // a shorter copy is mostly its start
  return rate() > 0 && (wanted_rate == 0 ||
                        (rate() < kNearly * wanted_rate && bytes() > kTellingSeconds * rate()));
}

double DataMove::write_load() const {
  return most_of_streams(*this, [](const CopyStream& one) { return one.write_load; });
}

double DataMove::seconds_left(Time now) const {
  if (caught_up_at) {
    return switched_at ? 0 : std::max(to_seconds(steps) - to_seconds(now - *caught_up_at), 0.0);
  }
  return most_of_streams(*this, [](const CopyStream& one) { return one.seconds_left(); }) +
         to_seconds(steps);
}

std::optional<BusyResource> busiest_during(const RunResult& result,
                                           const std::string& component,
                                           const DataMove& move) {
  Phase phase{std::max(move.since, result.warm_up), move.since};
  for (const CopyStream& stream : move.streams) {
    phase.until = std::max(phase.until, stream.advanced);
  }
  std::optional<BusyResource> busiest;
  for (const ComponentResult& owner : result.components) {
    if (phase.until <= phase.since || (owner.name != component && owner.name != "links")) {
      continue;
    }
    for (const InstanceResult& instance : owner.instances) {
      for (const ResourceResult& resource : instance.resources) {
        const double use = std::min(load_in(resource, phase).use, 1.0);
        if (use > (busiest ? busiest->use : kAdvisedUse)) {
          busiest = {instance.address, resource.name, use};
        }
      }
    }
  }
  return busiest;
}

}  // namespace napkin
