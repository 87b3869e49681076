#pragma once

#include <array>    // array
#include <cstdint>  // int64_t, uint8_t, uint32_t
#include <utility>  // pair
#include <vector>   // vector

#include "models/common/embedded/holds.h"
#include "models/common/steps/step.h"
#include "models/common/steps/step_number.h"

namespace napkin::components {

struct StepAction;
using StepActions = std::vector<StepAction>;

/// A compiled step: its names are resolved, and so are those of its inner steps.
struct StepAction {
  enum class Kind : std::uint8_t {
    kWork,
    kWait,
    kCall,
    kHeldCall,    ///< or a message to a held structure
    kKeysCall,    ///< for several keys
    kShardsCall,  ///< to all shards; it counts among the calls
    kPublish,
    kSet,
    kRespond,
    kFail,
    kReturn,
    kParallel,
    kBranch,
    kRepeat,
    kForEach,
    kBlock,
  };

  /// One of several changes that happen together, see structures::Change.
  struct Change {
    StepNumber key;
    std::optional<StepNumber> add{};
    std::optional<StepNumber> value{};
    std::optional<StepNumber> at_least{};
    std::optional<StepNumber> if_version{};
    std::string table{};
  };

  /// Sets of calls, with one bit for each operation that the program calls; see WriteDebt.
  struct Callees {
    std::uint64_t own = 0;
    std::uint64_t inner = 0;     ///< its own, and those of its inner steps while nothing fails
    std::uint64_t later = 0;     ///< those that may follow it while nothing fails
    std::uint64_t replaced = 0;  ///< those of the steps whose failure leads to it
  };

  const Step* step = nullptr;  ///< outlives the action
  Kind kind = Kind::kBlock;
  std::uint32_t number = 0;  ///< index among the calls, messages or blocks of the program
  HeldOperation held{};      ///< for held calls
  std::uint32_t target = 0;  ///< for calls with keys: index among the messages

  StepNumber time;  ///< of work and wait; timeout of calls
  StepNumber key;
  StepNumber user;
  StepNumber value;
  StepNumber bytes;
  std::vector<Change> changes;
  StepNumber times;                         ///< for repeat and for_each; the amount of hold
  std::vector<StepNumber> items;            ///< for for_each_of and keys
  bool has_lists = false;                   ///< some items may be lists
  StepCondition condition;                  ///< for while
  std::uint32_t variable = 0;               ///< of the item, or of the claim of a hold
  std::optional<std::uint32_t> outer_hold;  ///< the variable of the hold around a hold
  std::optional<std::uint32_t> reply;       ///< index of its named reply in the frame
  bool has_arguments = false;  ///< its requests have content, see structures::Arguments
  std::vector<std::pair<std::uint32_t, StepNumber>> assignments;

  StepActions children;                   ///< for parallel, loops and blocks
  std::vector<StepActions> ways;          ///< for branch
  std::vector<StepCondition> conditions;  ///< for the ways that have one
  std::vector<std::pair<Status, StepActions>> on;
  StepActions otherwise;
  bool all_plain_calls = false;  ///< for parallel: no child needs a process
  Callees callees;
};

/// The compiled steps of an operation.
struct StepProgram {
  StepActions actions;
  std::size_t variables = 0;     ///< number of variables in a frame
  std::vector<double> settings;  ///< present values, in base units: the first variables
  std::size_t replies = 0;
  bool reads_clock = false;           ///< a formula uses `now`
  bool reads_last_reply = false;      ///< a formula uses `reply` as a number
  bool follows_clock = false;         ///< see ClockAnalysis::drifts
  std::vector<Time> moments;          ///< at which a condition on `now` turns
  std::vector<const Step*> calls;     ///< call steps, by StepAction::number
  std::vector<const Step*> messages;  ///< publish steps, likewise; and calls with keys
  std::vector<const Step*> blocks;    ///< likewise; and the calls that are not in `calls`
  /// Replies that formulas use as numbers. The reply of a held structure is already checked.
  std::vector<Profile::NumberUse> number_uses;
};

/// Values that steps may read like variables, and that may change while the component runs.
using SettingKeys = std::vector<std::pair<std::string, Quantity>>;

/// Compiles steps of a component that holds some structures and has some settings. Reports unknown
/// names and units that do not fit. `steps` must outlive the program.
[[nodiscard]] StepProgram compile_steps(const Steps& steps,
                                        const HoldsKeys& holds,
                                        const SettingKeys& settings,
                                        const StepReporter& report);

}  // namespace napkin::components
