// An episode is a stretch of time in which the users of an operation suffered: their requests
// failed or took far longer than usual, or their messages were lost or handled twice.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace napkin {

/// No user notices a shorter delay.
inline constexpr std::chrono::milliseconds kNoticedDelay{200};

enum class EpisodeState : std::uint8_t {
  kEnded,
  kRecovering,  ///< the harm goes on at the end of the run, but shrinks
  kLasting,     ///< it goes on, and does not shrink
  kUndecided,   ///< the run ends too soon after the last harmed request
};

[[nodiscard]] constexpr std::string_view to_string(EpisodeState state) {
  constexpr std::string_view kTexts[] = {"ended", "recovering", "lasting", "undecided"};
  return kTexts[static_cast<std::size_t>(state)];
}

/// What `failed` of an episode counts.
enum class EpisodeKind : std::uint8_t {
  kRequests,
  kUndelivered,  ///< messages to users that found no working connection
  kRepeated,     ///< deliveries of a message that a consumer had before
};

[[nodiscard]] constexpr std::string_view to_string(EpisodeKind kind) {
  constexpr std::string_view kTexts[] = {"requests", "undelivered", "repeated"};
  return kTexts[static_cast<std::size_t>(kind)];
}

/// Times cover all replications. Counts are those of one replication.
struct Episode {
  std::string operation{};
  std::chrono::nanoseconds since{};  ///< the start of the first harmed request
  std::chrono::nanoseconds until{};  ///< the end of the last one
  std::chrono::nanoseconds down{};   ///< the time in which most requests failed or waited
  double failed = 0;                 ///< beyond the usual ones
  double slow = 0;                   ///< likewise
  double requests = 0;               ///< all that ended in its windows
  std::optional<std::int64_t> slow_after_ns{};
  EpisodeState state = EpisodeState::kEnded;
  std::optional<std::size_t> began_with{};   ///< an index into the timeline of the result
  std::optional<std::size_t> ended_after{};  ///< an index into its decisions
  EpisodeKind kind = EpisodeKind::kRequests;
  double usually_failed = 0;  ///< the failed requests that `failed` leaves out; in no result file
  double failed_share_after = 0;  ///< outside of episodes, after its end; in no result file

  [[nodiscard]] std::chrono::nanoseconds length() const { return until - since; }

  [[nodiscard]] double harmed() const { return failed + slow; }

  friend bool operator==(const Episode&, const Episode&) = default;
};

}  // namespace napkin
