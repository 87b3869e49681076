#include "reports/bottleneck_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "reports/fault_story.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"

namespace napkin::reports {

namespace {

/// "rows", "web[2]" or "jobs.workers". A component with one instance goes by its own name.
std::string resource_text(const RunResult& result,
                          const std::string& address,
                          const std::string& resource) {
  std::string owner = address;
  for (const ComponentResult& component : result.components) {
    if (component.instances.size() == 1 &&
        (address == component.instances.front().address ||
         address == component.instances.front().address + "." + resource)) {
      owner = component.name;
    }
    if (resource == "replicas" && address.starts_with(component.name + "[")) {
      owner = component.name;  // all instances share it
    }
  }
  const bool is_plain = resource.empty() || resource == "cores" || resource == "servers" ||
                        resource == "vcpus" || owner.ends_with("." + resource);
  return is_plain ? owner : owner + "." + resource;
}

std::string cause_text(const RunResult& result, const Bottleneck& limit) {
  constexpr double kWorthAWord = 0.1;
  std::string text;
  if (!limit.symptom.empty()) {
    text = fmt::format(" The cause is {}, which is {} busy.",
                       resource_text(result, limit.address, limit.resource),
                       whole_percent(limit.level));
  }
  const std::string advice = limit.advice.empty() ? "" : "--set " + shell_word(limit.advice);
  if (limit.cause == Bottleneck::Cause::kRetries) {
    return text + fmt::format(
                      " Retries are about {} of these requests, and first attempts alone would "
                      "fit. Limit the retries{}.",
                      whole_percent(limit.repeated_share),
                      advice.empty() ? "" : ": " + advice);
  }
  if (limit.cause == Bottleneck::Cause::kHotKey) {
    return text + fmt::format(
                      " Its keys get {} of the requests of {}, so more instances would not help. "
                      "Cache or spread the popular keys{}.",
                      whole_percent(limit.instance_share),
                      limit.component,
                      limit.hot_key.empty() ? "" : ", above all key " + limit.hot_key);
  }
  if (limit.repeated_share >= kWorthAWord) {
    text += fmt::format(" Retries are about {} of these requests.",
                        whole_percent(limit.repeated_share));
  }
  return text + (advice.empty() ? "" : fmt::format(" To bring it to about 70%: {}.", advice));
}

std::string headroom_text(const RunResult& result, const Bottleneck& limit) {
  constexpr double kWorthAWord = 0.01;
  if (limit.level < kWorthAWord) {
    return "";
  }
  std::string text = fmt::format("The busiest part is {}, {} busy{}",
                                 resource_text(result, limit.address, limit.resource),
                                 whole_percent(limit.level),
                                 result.steady ? "" : " at its peak");
  if (limit.full_at) {
    text += fmt::format("; it would be full at about {}, {} times this load",
                        with_unit(two_digits(*limit.full_at), "1/s"),
                        with_prefix(two_digits(limit.times_the_load)));
  } else if (limit.is_unsure) {
    text += "; too many requests fail to tell when it would be full";
  }
  return text + ".";
}

/// Names the component that works most for callers that have left after a timeout.
std::string abandoned_text(const RunResult& result) {
  constexpr double kFailedMin = 0.01;
  double most = 0.1;
  std::string text;
  const bool has_failures = std::ranges::any_of(result.operations, [](const OperationResult& one) {
    return one.tally.failed.contains("time_out") && one.tally.error_ratio() >= kFailedMin;
  });
  for (const ComponentResult& component : result.components) {
    const NamedValue* const share =
        find_in(result.values, "abandoned(" + component.name + ")", &NamedValue::name);
    if (has_failures && share != nullptr && share->value > most) {
      most = share->value;
      text = fmt::format(" {} of the answers of {} come after the caller has left.",
                         whole_percent(most),
                         component.name);
    }
  }
  return text;
}

}  // namespace

std::string overload_text(const RunResult& result, const Overload& overload) {
  std::string since = "Since " + moment_text(overload.since);
  if (overload.cause) {
    const std::string event = event_text(*overload.cause);
    since += overload.cause->since == overload.since
                 ? fmt::format(", when {}", event)
                 : fmt::format(" ({} at {})", event, moment_text(overload.cause->since));
  }
  return fmt::format("{}, {}{} is overloaded: it receives {} but can serve {}.",
                     since,
                     resource_text(result, overload.address, overload.resource),
                     overload.alike > 0 ? fmt::format(" (and {} more)", overload.alike) : "",
                     with_unit(overload.arrivals_per_second, "1/s"),
                     with_unit(overload.capacity_per_second, "1/s"));
}

std::string bottleneck_text(const RunResult& result) {
  const std::optional<Bottleneck>& limit = result.bottleneck;
  if (result.overloads.empty()) {
    const std::string text = limit ? headroom_text(result, *limit) : "";
    return text.empty() ? text : text + abandoned_text(result);
  }
  const bool is_explained = limit && limit->overload;
  std::string text =
      is_explained ? overload_text(result, *limit->overload) + cause_text(result, *limit) : "";
  for (const Overload& overload : result.overloads) {
    if (!is_explained || overload != *limit->overload) {
      text += (text.empty() ? "" : " ") + overload_text(result, overload);
    }
  }
  return text + abandoned_text(result);
}

std::string growing_backlog_text(const RunResult& result) {
  for (const Overload& overload : result.overloads) {
    if (overload.queue_growth_per_second > overload.turned_away_per_second) {
      return fmt::format("The backlog of {} grows.", overload.component);
    }
  }
  return "";
}

}  // namespace napkin::reports
