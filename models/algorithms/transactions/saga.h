#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

namespace napkin::algorithms {

/// A business transaction over several services without common locks: its steps run in order, and
/// if one fails, those before it are undone in reverse order by compensations.
///
/// Others can see the effects of steps that are undone later. A step whose outcome is unknown (a
/// timeout) counts as failed, and is compensated too: it may have run. So compensations must also
/// work if the step never ran, and every call must be safe to repeat. Steps from `pivot` on are
/// not undone but repeated until they succeed. O(1) per call; a saga is copied to disk as it is,
/// and goes on after a crash with the call that was under way.
/// Source: Garcia-Molina and Salem, "Sagas", SIGMOD 1987; for the pivot, Richardson, "Microservices
/// patterns", 2018, section 4.3.2.
///
///     Saga order({.steps = 4, .pivot = 3});         // reserve, pay, ship, notify
///     while (const auto call = order.next())
///       order.finish(run(*call) ? Saga::Result::kDone : Saga::Result::kFailed);
class Saga final {
 public:
  struct Options {
    std::size_t steps = 1;
    /// The first step that cannot fail permanently; `steps` or more if every step can.
    std::size_t pivot = SIZE_MAX;

    friend bool operator==(const Options&, const Options&) = default;
  };

  struct Call {
    std::size_t step = 0;
    bool is_compensation = false;

    friend bool operator==(const Call&, const Call&) = default;
  };

  enum class Result : std::uint8_t {
    kDone,
    kFailed,   ///< certainly without effect
    kUnknown,  ///< no answer: it may have had its effect
  };

  enum class State : std::uint8_t { kRunning, kCompensating, kCompleted, kCompensated };

  /// Throws std::invalid_argument without a step.
  explicit Saga(Options options);

  /// The call to make now, or to repeat. Empty once the saga has ended.
  [[nodiscard]] std::optional<Call> next() const;

  /// The outcome of that call. A compensation that fails is repeated. Ignored after the end.
  void finish(Result result);

  [[nodiscard]] State state() const { return state_; }

  /// Number of failures of the current call so far. Use it for back-off, and to alert an operator.
  [[nodiscard]] std::uint32_t failures() const { return failures_; }

  friend bool operator==(const Saga&, const Saga&) = default;

 private:
  Options options_;
  State state_ = State::kRunning;
  std::size_t done_ = 0;  // steps that may have an effect and are not undone; next() follows
  std::uint32_t failures_ = 0;
};

}  // namespace napkin::algorithms
