#pragma once

// What a key is to the experiments of `napkin why`, `plan --fix` and the judge.

#include <cstdint>
#include <string_view>

namespace napkin {

enum class KeyClass : std::uint8_t {
  kSetting,   ///< may be advised, with its risk
  kCapacity,  ///< may be advised, with its price
  kGiven,     ///< may be named as a cause, and is never advised
  kDesign,    ///< says what the system is, and is never varied
};

/// A kind of harm that a run can show, and against which a change of a key can protect.
enum class Danger : std::uint8_t {
  kNone,
  kLostWrites,     ///< at the loss of one server
  kDeadServer,     ///< requests keep going to it, although others could answer
  kRepeatedLoads,  ///< a cache asks its store for the same key many times at once
};

/// A change of a key that is worth a run. Its texts live as long as the program.
struct LeverMove {
  enum class Way : std::uint8_t { kMore, kLess, kTo, kAdd };

  Way way = Way::kLess;
  std::string_view value{};  ///< of kTo and kAdd; "null" switches a protection off
  /// What the run must show for the change to be among the first: "timeouts", "failures", a "fault"
  /// of the timeline, or a "busy" resource of the component. Empty: it may help in any run.
  std::string_view signs{};
  std::string_view risk{};
  std::string_view from{};   ///< the present values for which it is meant; empty: all
  bool weakens = false;      ///< a guarantee, so the risk is certain
  bool creates_map = false;  ///< it is also added if the map of its key is absent
  bool is_declared = true;   ///< false: it follows from the type of a setting
  Danger guards = Danger::kNone;
  std::int64_t copies_min = 1;  ///< of the data; with fewer, it does not guard
};

}  // namespace napkin
