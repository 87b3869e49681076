#include "reports/terminal/over_time.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "reports/text/sparkline.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"
#include "sim/stats/event_match.h"
#include "sim/stats/operation_windows.h"

namespace napkin::reports {

namespace {

constexpr std::size_t kLabel = 16;  // columns for the row labels
constexpr std::size_t kWindowsMin = 4;
constexpr std::size_t kWindowsMax = 40;
constexpr std::size_t kEventsMax = 4;

using Windows = std::vector<OperationWindow>;

Windows joined(const Windows& windows) {
  Windows pairs;
  for (std::size_t index = 0; index < windows.size(); ++index) {
    if (index % 2 == 0) {
      pairs.push_back(windows[index]);
      continue;
    }
    OperationWindow& left = pairs.back();
    const OperationWindow& right = windows[index];
    left.until = right.until;
    left.completed += right.completed;
    left.failed += right.failed;
    left.p99_ns = std::max(left.p99_ns, right.p99_ns);
  }
  return pairs;
}

Windows wide_windows(const RunResult& result, const OperationResult& operation) {
  Windows windows = complete_windows(result, operation);
  while (windows.size() > kWindowsMax) {
    windows = joined(windows);
  }
  return windows;
}

std::string row(std::string_view label, std::string drawn, std::string_view says) {
  return pad_right(label, kLabel) + std::move(drawn) + " " + std::string(says);
}

/// "0         10        20 s"
std::string time_axis(const Windows& windows) {
  constexpr std::size_t kColumnsMin = 8;
  const double seconds = windows.front().seconds() * static_cast<double>(windows.size());
  const auto [unit, name] = seconds >= 5 * 86'400 ? std::pair(86'400.0, " d")
                            : seconds >= 5 * 3600 ? std::pair(3600.0, " h")
                                                  : std::pair(1.0, " s");
  const double width = windows.front().seconds() / unit;
  double step = 1e-9;
  for (int number = 0; step < kColumnsMin * width * 0.999; ++number) {
    step *= number % 3 == 1 ? 2.5 : 2;
  }
  const double length = width * static_cast<double>(windows.size());
  std::string line;
  for (std::size_t mark = 0; static_cast<double>(mark) * step < length; ++mark) {
    const double time = static_cast<double>(mark) * step;
    line = pad_right(line, static_cast<std::size_t>(std::lround(time / width)));
    line += fmt::format("{:.6g}", time);
  }
  return line + name;
}

/// A line that marks the windows in which at least one of the events is active.
std::string drawn_events(std::span<const TimelineEvent> events, const Windows& windows) {
  std::string line;
  for (const OperationWindow& window : windows) {
    const bool is_on = std::ranges::any_of(events, [&window](const TimelineEvent& event) {
      const auto end = is_moment(event) ? event.since + std::chrono::nanoseconds{1}
                                        : event.until.value_or(window.until);
      return event.since < window.until && end > window.since;
    });
    line += is_on ? "━" : " ";
  }
  line.erase(line.find_last_not_of(' ') + 1);
  return line;
}

void add_events(const RunResult& result, const Windows& windows, std::vector<std::string>& lines) {
  std::vector<TimelineEvent> timeline = result.timeline;
  for (TimelineEvent& event : timeline) {
    if (const auto end = end_of(result, event); end > event.since) {
      event.until = end;
    }
  }
  const std::span<const TimelineEvent> events = timeline;
  const std::size_t alone = events.size() > kEventsMax ? kEventsMax - 1 : events.size();
  for (std::size_t index = 0; index < alone; ++index) {
    lines.push_back(row(index == 0 ? "timeline" : "",
                        drawn_events(events.subspan(index, 1), windows),
                        printable(events[index].text)));
  }
  if (alone < events.size()) {
    lines.push_back(row("",
                        drawn_events(events.subspan(alone), windows),
                        fmt::format("{} more events", events.size() - alone)));
  }
}

/// Requests per second, with the rate in the last window.
std::string rates(std::string_view label,
                  const Windows& windows,
                  std::int64_t OperationWindow::* count) {
  double highest = 0;
  std::vector<double> values;
  for (const OperationWindow& window : windows) {
    values.push_back(static_cast<double>(window.*count) / window.seconds() / window.replications);
    highest = std::max(highest, values.back());
  }
  std::string line;
  for (const double value : values) {
    line += vertical_bar(highest > 0 ? value / highest : 0);
  }
  return row(label, line, with_unit(values.back(), "1/s") + " at the end");
}

std::string latencies(const Windows& windows) {
  std::int64_t lowest = 0;
  std::int64_t highest = 0;
  for (const OperationWindow& window : windows) {
    if (window.p99_ns && !is_failing(window)) {
      lowest = lowest == 0 ? *window.p99_ns : std::min(lowest, *window.p99_ns);
      highest = std::max(highest, *window.p99_ns);
    }
  }
  std::string line;
  for (const OperationWindow& window : windows) {
    const double share = static_cast<double>(window.p99_ns.value_or(0)) /
                         static_cast<double>(std::max<std::int64_t>(highest, 1));
    line += is_failing(window) ? "×" : vertical_bar(share);
  }
  const auto text_of = [](std::int64_t value) { return duration(static_cast<double>(value)); };
  const std::string range =
      lowest == highest ? text_of(highest) : text_of(lowest) + " to " + text_of(highest);
  return row("p99", line, highest == 0 ? "" : range);
}

}  // namespace

bool is_moment(const TimelineEvent& event) {
  return !event.until && event.verb.is_moment;
}

std::vector<OperationWindow> complete_windows(const RunResult& result,
                                              const OperationResult& operation) {
  Windows windows = operation_windows(operation, result.duration, result.replications);
  if (windows.size() > 1 && windows.back().seconds() < windows.front().seconds() / 2) {
    windows.pop_back();
  }
  return windows;
}

bool is_failing(const OperationWindow& window) {
  constexpr double kTooManyFailed = 0.01;
  return window.error_ratio() > kTooManyFailed;
}

std::vector<std::string> over_time(const RunResult& result,
                                   const OperationResult& operation,
                                   std::size_t width) {
  const Windows windows = wide_windows(result, operation);
  if (windows.size() < kWindowsMin) {
    return {};
  }
  const std::string name = printable(operation.name);
  const bool has_own_line = columns_of(name) >= kLabel;
  std::vector<std::string> lines(has_own_line ? 1 : 0, name);
  lines.push_back(pad_right(has_own_line ? "" : name, kLabel) + time_axis(windows));
  add_events(result, windows, lines);
  lines.push_back(rates("answered", windows, &OperationWindow::completed));
  if (operation.tally.finished() > operation.tally.completed) {
    lines.push_back(rates("failed", windows, &OperationWindow::failed));
  }
  lines.push_back(latencies(windows));
  if (std::ranges::any_of(windows, is_failing)) {
    lines.push_back(pad_right("", kLabel) + "× more than 1% failed");
  }
  for (std::string& line : lines) {
    line = shorten_to_width(line, width);
    line.erase(line.find_last_not_of(' ') + 1);
  }
  return lines;
}

}  // namespace napkin::reports
