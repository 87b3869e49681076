#include "reports/move_text.h"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "reports/event_text.h"
#include "sim/base/numbers.h"
#include "sim/base/quantity.h"

namespace napkin::reports {

namespace {

/// A short copy says little about its rate.
std::string held_text(const RunResult& result, const std::string& name, const DataMove& move) {
  constexpr Duration kTellingTime = 3s;
  if (!move.is_held_back() || move.wanted_rate == 0 ||
      move.caught_up_at.value_or(result.duration) - move.since < kTellingTime) {
    return "";
  }
  return fmt::format(" It stays below {}/s, because {}.",
                     volume_text(move.wanted_rate),
                     move.is_at_top_rate() ? std::string(kThreadsAreBusy)
                                           : busy_text(result, busiest_during(result, name, move)));
}

std::string forecast_text(const RunResult& result, const std::string& name, const DataMove& move) {
  const char* const goal = move.kind == MoveKind::kResharding     ? "the writes switch"
                           : move.kind == MoveKind::kRingChange   ? "the new ring takes over"
                           : move.kind == MoveKind::kReassignment ? "all partitions will have moved"
                                                                  : "the replica will be ready";
  const double left = move.seconds_left(result.duration);
  const std::string progress =
      move.copied() < move.bytes()
          ? fmt::format("{} has copied {} of {}",
                        name,
                        volume_text(move.copied()),
                        volume_text(move.bytes()))
          : fmt::format("{} has copied all {}", name, volume_text(move.bytes()));
  if (!move.has_forecast()) {
    return progress + (move.is_interrupted ? ", and waits for a server." : ".");
  }
  if (move.caught_up_at) {
    return left > 0 ? fmt::format("The writes of {} switch in {}.", name, clock_text(left))
                    : "The writes of " + name + " have not switched yet.";
  }
  return fmt::format(
      "{}, at {}/s.{} {}.",
      progress,
      volume_text(move.rate()),
      held_text(result, name, move),
      std::isfinite(left)
          ? fmt::format("At this rate, {} in about {}", goal, clock_text(left))
          : "At this load the move never ends: " + outrun_text(move.kind, move.write_load()));
}

void tell_move(const RunResult& result,
               const std::string& name,
               const DataMove& move,
               std::vector<StoryLine>& lines) {
  if (move.caught_up_at && move.bytes() > 0) {
    lines.push_back(
        {move.caught_up_at,
         fmt::format("{} had copied {}{}.{}",
                     name,
                     volume_text(move.bytes()),
                     move.kind == MoveKind::kReplicaCopy  ? ", and the replica was ready"
                     : move.kind == MoveKind::kRingChange ? ", and the new ring took over"
                                                          : "",
                     held_text(result, name, move))});
  }
  if (move.switched_at && move.stopped_at) {
    lines.push_back(
        {move.switched_at,
         fmt::format(
             "The writes switched, after a pause of {}.{}",
             length_text(*move.switched_at - *move.stopped_at),
             move.ended_at
                 ? ""
                 : fmt::format(
                       " The move ends when the old shards drop their rows, {} later (keep).",
                       clock_text(to_seconds(move.keep))))});
  }
  if (!move.switched_at && !move.ended_at) {
    lines.push_back({result.duration, forecast_text(result, name, move)});
  }
}

}  // namespace

std::string clock_text(double seconds) {
  constexpr double kShort = 120;
  if (seconds < kShort) {
    return length_text(Duration{std::llround(1e9 * seconds)});
  }
  const auto in_units =
      [seconds](double small, double parts, const char* large_name, const char* small_name) {
        const double count = std::round(seconds / small);
        const double rest = std::fmod(count, parts);
        return fmt::format("{:.0f}{}", (count - rest) / parts, large_name) +
               (rest > 0 ? fmt::format(" {:.0f}{}", rest, small_name) : "");
      };
  return seconds < 600       ? in_units(1, 60, "min", "s")
         : seconds < 3570    ? in_units(60, 1, "min", "")
         : seconds < 172'800 ? in_units(60, 60, "h", "min")
                             : in_units(3600, 24, "d", "h");
}

std::string volume_text(double bytes) {
  return with_prefix(bytes > 0 ? round_to_digits(bytes, 2) : 0) + "B";
}

std::string busy_text(const RunResult& result, const std::optional<BusyResource>& busiest) {
  if (!busiest) {
    return "its batches wait for their answers";
  }
  return fmt::format("the {} of {} {} {:.0f}% busy",
                     busiest->resource,
                     role_of(result, busiest->address),
                     busiest->resource.ends_with('s') ? "are" : "is",
                     100 * busiest->use);
}

std::string outrun_text(MoveKind kind, double write_load) {
  return fmt::format(
      "the writes alone need {:.0f}% of {}",
      100 * write_load,
      kind != MoveKind::kReplicaCopy
          ? "the rate of the copy"
          : "the speed at which the replica can receive and apply them (see its key apply)");
}

std::vector<StoryLine> move_lines(const RunResult& result) {
  constexpr std::size_t kMovesMax = 2;
  std::vector<StoryLine> lines;
  std::size_t told = 0;
  for (const ComponentResult& component : result.components) {
    for (const DataMove& move : component.moves) {
      // A small copy after a fault is a part of the return of its server.
      const bool is_minor =
          move.kind == MoveKind::kReplicaCopy && move.ended_at && *move.ended_at - move.since < 1s;
      if (!is_minor && (!move.ended_at || told++ < kMovesMax)) {
        tell_move(result, component.name, move, lines);
      }
    }
  }
  return lines;
}

Json moves_json(const RunResult& result) {
  const auto time = [](const std::optional<Time>& one) {
    return one ? Json(one->count()) : Json();
  };
  Json::Array moves;
  for (const ComponentResult& component : result.components) {
    for (const DataMove& move : component.moves) {
      const bool is_open = move.has_forecast() && !move.switched_at && !move.ended_at;
      const double left = move.seconds_left(result.duration);
      moves.emplace_back(
          Json::Object{{"component", component.name},
                       {"kind", std::string(to_string(move.kind))},
                       {"bytes", std::round(move.bytes())},
                       {"copied_bytes", std::round(move.copied())},
                       {"bytes_per_second", std::round(move.rate())},
                       {"since_ns", move.since.count()},
                       {"caught_up_ns", time(move.caught_up_at)},
                       {"switched_ns", time(move.switched_at)},
                       {"ended_ns", time(move.ended_at)},
                       {"rolled_back", move.is_rolled_back},
                       {"never_ends", is_open && !std::isfinite(left)},
                       {"seconds_left", is_open && std::isfinite(left) ? Json(left) : Json()}});
    }
  }
  return moves;
}

}  // namespace napkin::reports
