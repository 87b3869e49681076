#include "sim/stats/pooled_result.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"

namespace napkin {

namespace {

/// Calls merge(into, other) for each entry of `others`. Adds entries whose name is missing in
/// `all`.
template <class Item, class Name, class Merge>
void merge_named(std::vector<Item>& all, const std::vector<Item>& others, Name name, Merge merge) {
  for (const Item& other : others) {
    if (Item* const same = find_in(all, other.*name, name)) {
      merge(*same, other);
    } else {
      all.push_back(other);
    }
  }
}

// Averages are summed here, and divided by the number of replications at the end.
void merge_resource(ResourceResult& into, const ResourceResult& other) {
  into.busy_time += other.busy_time;
  into.utilisation += other.utilisation;
  into.refused += other.refused;
  into.demand += other.demand;
  into.queue_mean += other.queue_mean;
  into.queue_maximum = std::max(into.queue_maximum, other.queue_maximum);
  if (other.windows.size() == into.windows.size() &&
      other.queue.windows().width() == into.queue.windows().width()) {
    into.further_use.resize(into.windows.size());
    for (std::size_t index = 0; index < into.windows.size(); ++index) {
      into.further_use[index] += other.windows[index].use;
    }
    ++into.further_runs;
  }
}

/// Values that are averaged are summed here, and divided at the end.
void merge_value(NamedValue& into, const NamedValue& other) {
  switch (into.pooling) {
    case Pooling::kHighest:
      into.value = std::max(into.value, other.value);
      return;
    case Pooling::kLowest:
      into.value = std::min(into.value, other.value);
      return;
    case Pooling::kRatio: {
      const double size = into.size + other.size;
      into.value = size > 0 ? (into.value * into.size + other.value * other.size) / size : 0;
      into.size = size;
      return;
    }
    case Pooling::kQuantile:
    case Pooling::kTotal:
    case Pooling::kLatest:
      into.value += other.value;
      return;
  }
}

void divide_value(NamedValue& value, double replications) {
  const bool is_sum = value.pooling == Pooling::kTotal || value.pooling == Pooling::kLatest;
  value.value /= is_sum ? replications : 1;
}

void merge_theory(TheoryResult& into, const TheoryResult& other) {
  into.predicted += other.predicted;
  into.measured += other.measured;
}

void merge_instance(InstanceResult& into, const InstanceResult& other) {
  merge_named(into.resources, other.resources, &ResourceResult::name, merge_resource);
  merge_named(into.operations,
              other.operations,
              &InstanceOperation::name,
              [](InstanceOperation& one, const InstanceOperation& two) {
                one.tally.merge(two.tally);
                one.latency.merge(two.latency);
                one.volume.merge(two.volume);
              });
  merge_named(into.values, other.values, &NamedValue::name, merge_value);
}

void merge_component(ComponentResult& into, const ComponentResult& other) {
  merge_named(into.instances, other.instances, &InstanceResult::address, merge_instance);
  into.transfers.merge(other.transfers);
  into.handouts.messages += other.handouts.messages;
  into.handouts.fetches += other.handouts.fetches;
  into.one_way.merge(other.one_way);
  for (const auto& [operation, requests] : other.sent) {
    into.sent[operation] += requests;
  }
}

void divide_averages(RunResult& result) {
  const auto share = static_cast<double>(result.replications);
  for (NamedValue& value : result.values) {
    divide_value(value, share);
  }
  for (TheoryResult& theory : result.theory) {
    theory.predicted /= share;
    theory.measured /= share;
  }
  for (ComponentResult& component : result.components) {
    for (InstanceResult& instance : component.instances) {
      for (ResourceResult& resource : instance.resources) {
        resource.utilisation /= share;
        resource.queue_mean /= share;
        resource.demand /= share;
      }
      for (NamedValue& value : instance.values) {
        divide_value(value, share);
      }
    }
  }
}

void merge_audit(RunResult& into, const RunResult& other) {
  merge_named(into.audit, other.audit, &AuditLine::name, [&](AuditLine& one, const AuditLine& two) {
    if (one.ok && !two.ok) {
      one = two;
      one.detail = fmt::format("replication {}: {}", other.replication, two.detail);
    }
  });
}

/// Combines the fingerprints in their order into one hash (FNV-1a, 64 bits). A single fingerprint
/// is returned unchanged.
std::string joined_fingerprint(std::span<const RunResult> replications) {
  if (replications.size() == 1) {
    return replications.front().fingerprint;
  }
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const RunResult& replication : replications) {
    for (const char letter : replication.fingerprint) {
      hash = (hash ^ static_cast<unsigned char>(letter)) * 0x100000001b3;
    }
  }
  return fmt::format("{:016x}", hash);
}

}  // namespace

RunResult pool_results(std::span<const RunResult> replications) {
  NAPKIN_ASSERT(!replications.empty());
  RunResult pooled = replications.front();
  pooled.replications = static_cast<std::uint32_t>(replications.size());
  pooled.replicated.clear();
  for (const RunResult& one : replications) {
    pooled.replicated.push_back({one.replication, one.fingerprint, one.events});
  }
  std::int64_t merged = 1;
  for (const RunResult& other : replications.subspan(1)) {
    pooled.skipping.merge(other.skipping, merged++);
    pooled.events += other.events;
    pooled.events_pending_maximum =
        std::max(pooled.events_pending_maximum, other.events_pending_maximum);
    if (pooled.complete && !other.complete) {
      pooled.complete = false;
      pooled.incomplete_reason = other.incomplete_reason;
    }
    merge_named(pooled.operations,
                other.operations,
                &OperationResult::name,
                std::mem_fn(&OperationResult::merge));
    merge_named(pooled.components, other.components, &ComponentResult::name, merge_component);
    merge_named(pooled.values, other.values, &NamedValue::name, merge_value);
    merge_named(pooled.theory, other.theory, &TheoryResult::what, merge_theory);
    merge_audit(pooled, other);
    pooled.notices.merge(other.notices);
    merge_named(pooled.overloads,
                other.overloads,
                &Overload::component,
                [](Overload& one, const Overload& two) {
                  if (one.is_shedding() && !two.is_shedding()) {
                    one = two;
                  }
                });
  }
  if (replications.size() > 1) {
    divide_averages(pooled);
  }
  pooled.fingerprint = joined_fingerprint(replications);
  return pooled;
}

}  // namespace napkin
