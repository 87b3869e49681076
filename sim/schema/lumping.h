#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace napkin {

/// How a key can make a lump: a rare event that harms many requests at once, and that a short run
/// would miss. sim/model/lumps has a bound for each way. Every distribution, share, count and
/// threshold needs one of these decisions, or else a scenario that writes it skips no time.
enum class Lumping : std::uint8_t {
  kSteady,     ///< Each stretch shows its effect, or a draw harms only its own request.
  kOfEvent,    ///< It acts only in a fault or a change, and those are simulated.
  kTime,       ///< The time of a piece of work or a wait in the `Profile`.
  kCount,      ///< The repetitions of a `Profile::Burst`.
  kShare,      ///< It can make a step or a request rare.
  kSize,       ///< The bytes of a message in the `Profile`.
  kStall,      ///< A time outside the `Profile`, for which each request may hold up its instance.
  kPause,      ///< That of a `Profile::Limit` with the use kPause.
  kTimer,      ///< A time on the event clock that makes many requests wait or arrive together.
  kDated,      ///< A timer that follows the calendar, and ends the jump.
  kThreshold,  ///< So many failures take a server out or stop the calls, and chance can cause them.
  kCrowd,      ///< It limits the requests that an instance has at once.
};

[[nodiscard]] constexpr std::string_view to_string(Lumping lumping) {
  constexpr std::string_view kTexts[] = {"steady",
                                         "event",
                                         "time",
                                         "count",
                                         "share",
                                         "size",
                                         "stall",
                                         "pause",
                                         "timer",
                                         "dated",
                                         "threshold",
                                         "crowd"};
  return kTexts[static_cast<std::size_t>(lumping)];
}

}  // namespace napkin
