#include "reports/unseen_harm.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

/// The behaviour of a component, by the kind of failure.
std::string_view words_for_failure(std::string_view kind) {
  static constexpr std::pair<std::string_view, std::string_view> kWords[] = {
      {"time_out", "did not answer in time"},
      {"refused", "was down"},
      {"reset", "died during the call"},
      {"overloaded", "rejected requests"},
      {"rate_limited", "limited the rate"},
      {"unavailable", "had no healthy instance"},
      {"unreachable", "could not be reached"},
      {"sender_died", "had not confirmed them when their sender died"},
      {"rejected", "was not called after earlier failures"}};
  const auto* const words =
      std::ranges::find(kWords, kind, [](const auto& one) { return one.first; });
  return words == std::end(kWords) ? "failed" : words->second;
}

}  // namespace

std::string hidden_failures_text(const RunResult& result) {
  constexpr std::size_t kNamedMax = 3;
  std::vector<std::string> failing;
  for (const OperationResult& operation : result.operations) {
    const bool is_judged = std::ranges::any_of(
        result.expectations,
        [&](const ExpectationResult& one) { return one.measure.target == operation.name; });
    if (!is_judged && operation.tally.error_ratio() > 0.5 && failing.size() < kNamedMax) {
      failing.push_back(
          fmt::format("{} of {}", whole_percent(operation.tally.error_ratio()), operation.name));
    }
  }
  std::string text =
      failing.empty() ? "" : fmt::format("{} requests fail.", fmt::join(failing, " and "));
  for (const ComponentResult& component : result.components) {
    const NamedValue* const dead =
        find_in(result.values, "dead(" + component.name + ")", &NamedValue::name);
    if (dead != nullptr && dead->value > 0) {
      text += fmt::format("{}Dead letters of {}: {}.",
                          text.empty() ? "" : " ",
                          component.name,
                          with_prefix(dead->value));
    }
  }
  return text;
}

std::string repeated_text(const RunResult& result) {
  constexpr double kShareMin = 0.05;
  for (const ComponentResult& queue : result.components) {
    const NamedValue* const again =
        find_in(result.values, "duplicated(" + queue.name + ")", &NamedValue::name);
    double deliveries = 0;
    for (const auto& [operation, requests] : queue.sent) {
      deliveries += static_cast<double>(requests) / result.replications;
    }
    const bool is_told = std::ranges::any_of(result.episodes, [&queue](const Episode& one) {
      return one.kind == EpisodeKind::kRepeated && queue.sent.contains(one.operation);
    });
    if (again != nullptr && !is_told && deliveries > 0 && again->value > kShareMin * deliveries) {
      return fmt::format("{} delivered messages again {} times, so their work was repeated.",
                         queue.name,
                         grouped(static_cast<std::uint64_t>(again->value)));
    }
  }
  return "";
}

std::string overdue_text(const RunResult& result) {
  const auto most = std::ranges::max_element(result.operations, {}, &OperationResult::overdue);
  if (most == result.operations.end() || most->overdue() == 0) {
    return "";
  }
  return fmt::format("At the end, {} of {} {} requests are still open, the oldest for {}.",
                     grouped(static_cast<std::uint64_t>(most->tally.in_flight)),
                     grouped(static_cast<std::uint64_t>(most->tally.arrived)),
                     most->name,
                     duration(static_cast<double>(most->open.max())));
}

std::string dropped_text(const RunResult& result) {
  constexpr std::size_t kNamedMax = 2;
  std::vector<const ComponentResult*> receivers;
  for (const ComponentResult& component : result.components) {
    if (component.one_way.failed_total() > 0) {
      receivers.push_back(&component);
    }
  }
  std::ranges::sort(receivers, [](const ComponentResult* left, const ComponentResult* right) {
    return std::pair(right->one_way.failed_total(), left) <
           std::pair(left->one_way.failed_total(), right);
  });
  receivers.resize(std::min(receivers.size(), kNamedMax));
  const std::vector<std::string> sentences = collected(receivers, [](const ComponentResult* one) {
    const Tally& messages = one->one_way;
    const auto main =
        std::ranges::max_element(messages.failed, {}, [](const auto& kind) { return kind.second; });
    return fmt::format("Dropped one-way messages to {}: {} of {}, {}because it {}.",
                       one->name,
                       grouped(static_cast<std::uint64_t>(messages.failed_total())),
                       grouped(static_cast<std::uint64_t>(messages.arrived)),
                       messages.failed.size() > 1 ? "mostly " : "",
                       words_for_failure(main->first));
  });
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace napkin::reports
