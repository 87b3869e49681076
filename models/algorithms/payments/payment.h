#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace napkin::algorithms {

/// The state and the history of one payment. The normal steps are authorisation (the card is valid
/// and the money is reserved), capture (the seller requests the money), clearing (it leaves the
/// account of the buyer) and funding (the seller receives it). A payment can also be voided, failed
/// or refunded.
///
///     Payment payment(/*amount=*/1999);
///     payment.apply({.id = 1, .kind = Kind::kAuthorize, .amount = 1999});
///     payment.apply({.id = 2, .kind = Kind::kCapture, .amount = 1500});
///
///     started -> authorized -> captured -> cleared -> funded
///        |           |             |          \------/ refund, in parts: partly refunded, refunded
///        |           \--> voided <-/
///        \--> failed <- (authorized, captured)
///
/// Events can arrive repeatedly and, with web hooks, out of order. A repeated event id changes
/// nothing. An event that comes too early is rejected; retry it later. Rejected events are not
/// stored. O(events of the payment) per event. Source: the payment chapter of Alex Xu, "System
/// Design Interview" (the state machine, and the append-only transaction entries).
class Payment final {
 public:
  using Amount = std::int64_t;

  enum class State : std::uint8_t {
    kStarted,
    kAuthorized,
    kCaptured,
    kCleared,
    kFunded,
    kPartlyRefunded,
    kRefunded,
    kVoided,
    kFailed,
  };

  enum class Kind : std::uint8_t { kAuthorize, kCapture, kClear, kFund, kRefund, kVoid, kFail };

  struct Event {
    std::uint64_t id = 0;  // chosen by the sender; the same for repetitions
    Kind kind = Kind::kAuthorize;
    Amount amount = 0;  // of an authorisation, capture or refund
  };

  enum class Result : std::uint8_t {
    kApplied,
    kRepeated,   // this id was applied before
    kTooEarly,   // a later state allows it: retry later
    kNeverValid  // no later state allows it, or the amount is out of range
  };

  /// One row of the append-only history.
  struct Change {
    Event event;
    State state_after = State::kStarted;
  };

  /// A payment of `amount`. Throws std::invalid_argument unless it is positive.
  explicit Payment(Amount amount);

  /// Applies an event. The state changes only if the result is kApplied. An authorisation can be
  /// lower than the requested amount. A capture can be lower than the authorisation, and releases
  /// the rest. The sum of all refunds cannot exceed the captured amount.
  Result apply(const Event& event);

  [[nodiscard]] State state() const { return state_; }

  [[nodiscard]] Amount amount() const { return amount_; }

  [[nodiscard]] Amount authorized() const { return authorized_; }

  [[nodiscard]] Amount captured() const { return captured_; }

  [[nodiscard]] Amount refunded() const { return refunded_; }

  [[nodiscard]] const std::vector<Change>& history() const { return history_; }

  /// Whether the seller has been paid (minus refunds).
  [[nodiscard]] bool is_funded() const;

  /// True if no further event can change the payment.
  [[nodiscard]] bool is_final() const;

  /// The state after `event` in `state`; empty if the event is not allowed. A refund leads to
  /// kPartlyRefunded.
  [[nodiscard]] static std::optional<State> next(State state, Kind event);

 private:
  [[nodiscard]] bool is_amount_valid(const Event& event) const;
  [[nodiscard]] bool may_become_valid(Kind event) const;
  void account_for(const Event& event);

  State state_ = State::kStarted;
  Amount amount_;
  Amount authorized_ = 0;
  Amount captured_ = 0;
  Amount refunded_ = 0;
  std::vector<Change> history_;
};

}  // namespace napkin::algorithms
