#pragma once

#include <cstdint>     // uint8_t, uint64_t
#include <functional>  // function
#include <optional>    // optional
#include <string>      // string
#include <utility>     // pair
#include <vector>      // vector

#include "models/common/steps/step_scope.h"
#include "models/structures/list.h"
#include "sim/random/random.h"
#include "sim/schema/number_key.h"

namespace napkin::components {

/// Reports a mistake in steps: the node, the problem, and a suggested correction.
using StepReporter = std::function<void(const Node&, std::string, std::string)>;

/// A number of a step, compiled for fast evaluation: a distribution, or a formula whose names are
/// resolved.
class StepNumber {
 public:
  StepNumber() = default;

  /// Whether the name of a list may stand in the place of the number.
  enum class Accepts : std::uint8_t { kNumber, kList };

  /// Reports unknown names and units that do not fit; the number is then 0.
  StepNumber(const NumberKey& key,
             StepScope& scope,
             const StepReporter& report,
             Accepts accepts = Accepts::kNumber);

  /// The same from a formula of any unit.
  StepNumber(const Formula& formula,
             const Node& node,
             StepScope& scope,
             const StepReporter& report,
             Accepts accepts = Accepts::kNumber);

  [[nodiscard]] QuantityKind kind() const { return kind_; }

  /// In base units of its kind. A division by zero gives 0.
  [[nodiscard]] double number(const StepFrame& frame, Time now, RandomStream& random) const;

  /// Rounded to nanoseconds; 0 if it is negative. Requires: the number is a duration.
  [[nodiscard]] Duration duration(const StepFrame& frame, Time now, RandomStream& random) const {
    const double time = number(frame, now, random);
    return time > 0 ? Law::to_duration(time) : Duration::zero();  // a formula may give NaN
  }

  /// Rounded down to a whole number from 0 to 2^63. A single name gives all of its 64 bits.
  [[nodiscard]] std::uint64_t whole(const StepFrame& frame, Time now, RandomStream& random) const;

  /// Both forms of the same number.
  [[nodiscard]] StepValue value(const StepFrame& frame, Time now, RandomStream& random) const;

  /// True if it is just this name of the request.
  [[nodiscard]] bool is_lone(StepSlot::Place place) const {
    return lone_ && slots_.front().place == place;
  }

  /// Nothing for a distribution.
  [[nodiscard]] const std::optional<Formula>& formula() const { return formula_; }

  /// The places of the formula's names.
  [[nodiscard]] const std::vector<StepSlot>& slots() const { return slots_; }

  /// True if it is the name of a reply, or of its missing keys: it may stand for a list.
  [[nodiscard]] bool may_be_list() const {
    return is_lone(StepSlot::Place::kReply) || is_lone(StepSlot::Place::kReplyMissing);
  }

  /// The reply that it names; null if it is anything else.
  [[nodiscard]] const Reply* reply(const StepFrame& frame) const {
    return is_lone(StepSlot::Place::kReply) ? &frame.replies[slots_.front().index] : nullptr;
  }

  /// The items that it stands for: those of a list, or one number.
  [[nodiscard]] structures::List items(const StepFrame& frame,
                                       Time now,
                                       RandomStream& random) const;

 private:
  std::optional<Law> law_;
  std::optional<Formula> formula_;
  std::vector<StepSlot> slots_;  // of the formula's names
  bool lone_ = false;            // the formula is a single name
  QuantityKind kind_ = QuantityKind::kNumber;
};

/// A compiled condition: comparisons of formulas and checks of results, joined by `and` or by `or`.
class StepCondition {
 public:
  StepCondition() = default;
  /// Reports mistakes. The condition must not be evaluated then.
  StepCondition(const std::string& text,
                const Node& node,
                StepScope& scope,
                const StepReporter& report);

  [[nodiscard]] bool holds(const StepFrame& frame, Time now, RandomStream& random) const;

  /// The left and the right side of each comparison.
  [[nodiscard]] std::vector<std::pair<const StepNumber*, const StepNumber*>> comparisons() const;

 private:
  struct Clause {
    // For a comparison.
    StepNumber left;
    StepNumber right;
    std::string_view operation;
    // For a check of a result.
    std::optional<std::uint32_t> reply;
    std::optional<Status> status;  // nothing: any failure
    bool negated = false;

    [[nodiscard]] bool holds(const StepFrame& frame, Time now, RandomStream& random) const;
  };

  [[nodiscard]] static std::optional<Clause> read_clause(std::string_view text,
                                                         const Node& node,
                                                         StepScope& scope,
                                                         const StepReporter& report);
  [[nodiscard]] static std::optional<Clause> read_result(std::string_view name,
                                                         std::string_view result,
                                                         const Node& node,
                                                         StepScope& scope,
                                                         const StepReporter& report);

  std::vector<Clause> clauses_;
  bool any_ = false;  // joined by `or`
};

}  // namespace napkin::components
