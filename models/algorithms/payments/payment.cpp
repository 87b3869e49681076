#include "models/algorithms/payments/payment.h"

#include <algorithm>
#include <array>
#include <stdexcept>

namespace napkin::algorithms {

namespace {

using State = Payment::State;

struct Transition {
  State from;
  Payment::Kind event;
  State to;
};

constexpr std::array<Transition, 13> kTransitions{{
    {State::kStarted, Payment::Kind::kAuthorize, State::kAuthorized},
    {State::kStarted, Payment::Kind::kFail, State::kFailed},
    {State::kAuthorized, Payment::Kind::kCapture, State::kCaptured},
    {State::kAuthorized, Payment::Kind::kVoid, State::kVoided},
    {State::kAuthorized, Payment::Kind::kFail, State::kFailed},
    {State::kCaptured, Payment::Kind::kClear, State::kCleared},
    {State::kCaptured, Payment::Kind::kVoid, State::kVoided},
    {State::kCaptured, Payment::Kind::kFail, State::kFailed},
    {State::kCleared, Payment::Kind::kFund, State::kFunded},
    {State::kCleared, Payment::Kind::kRefund, State::kPartlyRefunded},
    {State::kFunded, Payment::Kind::kRefund, State::kPartlyRefunded},
    {State::kPartlyRefunded, Payment::Kind::kRefund, State::kPartlyRefunded},
    // A payment refunded in part before it was funded is funded with the rest.
    {State::kPartlyRefunded, Payment::Kind::kFund, State::kPartlyRefunded},
}};

}  // namespace

Payment::Payment(Amount amount) : amount_(amount) {
  if (amount <= 0) {
    throw std::invalid_argument("Payment: the amount must be positive");
  }
}

std::optional<State> Payment::next(State state, Payment::Kind event) {
  for (const Transition& transition : kTransitions) {
    if (transition.from == state && transition.event == event) {
      return transition.to;
    }
  }
  return std::nullopt;
}

Payment::Result Payment::apply(const Event& event) {
  for (const Change& change : history_) {
    if (change.event.id == event.id) {
      return Result::kRepeated;
    }
  }
  if (event.kind == Payment::Kind::kFund && is_funded()) {
    return Result::kNeverValid;
  }
  const auto to = next(state_, event.kind);
  if (!to) {
    return may_become_valid(event.kind) ? Result::kTooEarly : Result::kNeverValid;
  }
  if (!is_amount_valid(event)) {
    return Result::kNeverValid;
  }
  account_for(event);
  const bool is_all_refunded = event.kind == Payment::Kind::kRefund && refunded_ == captured_;
  state_ = is_all_refunded ? State::kRefunded : *to;
  history_.push_back({event, state_});
  return Result::kApplied;
}

bool Payment::is_amount_valid(const Event& event) const {
  const auto is_within = [&event](Amount limit) {
    return event.amount > 0 && event.amount <= limit;
  };
  switch (event.kind) {
    case Payment::Kind::kAuthorize:
      return is_within(amount_);
    case Payment::Kind::kCapture:
      return is_within(authorized_);
    case Payment::Kind::kRefund:
      return is_within(captured_ - refunded_);
    default:
      return true;
  }
}

void Payment::account_for(const Event& event) {
  switch (event.kind) {
    case Payment::Kind::kAuthorize:
      authorized_ = event.amount;
      break;
    case Payment::Kind::kCapture:
      captured_ = event.amount;
      break;
    case Payment::Kind::kRefund:
      refunded_ += event.amount;
      break;
    default:
      break;
  }
}

bool Payment::is_funded() const {
  return std::any_of(history_.begin(), history_.end(), [](const Change& change) {
    return change.event.kind == Payment::Kind::kFund;
  });
}

/// Whether a state that can be reached from this one allows `event`.
bool Payment::may_become_valid(Payment::Kind event) const {
  std::vector<State> reached{state_};
  for (std::size_t i = 0; i < reached.size(); ++i) {
    for (const Transition& transition : kTransitions) {
      if (transition.from != reached[i]) {
        continue;
      }
      if (transition.event == event) {
        return true;
      }
      if (std::find(reached.begin(), reached.end(), transition.to) == reached.end()) {
        reached.push_back(transition.to);
      }
    }
  }
  return false;
}

bool Payment::is_final() const {
  return std::none_of(kTransitions.begin(), kTransitions.end(), [this](const Transition& each) {
    return each.from == state_;
  });
}

}  // namespace napkin::algorithms
