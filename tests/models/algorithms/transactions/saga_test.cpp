#include "models/algorithms/transactions/saga.h"

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

using Result = Saga::Result;

/// The calls of a saga with the given `results`: d done, f failed, u unknown. Later calls are done.
/// A step is a digit, and its compensation is the same digit after a minus sign.
std::string calls_of(Saga saga, std::string results) {
  std::string calls;
  while (const auto call = saga.next()) {
    calls += (call->is_compensation ? "-" : "") + std::to_string(call->step);
    const char result = results.empty() ? 'd' : results.front();
    results.erase(0, 1);
    saga.finish(result == 'd' ? Result::kDone : result == 'f' ? Result::kFailed : Result::kUnknown);
  }
  return calls + (saga.state() == Saga::State::kCompleted ? " completed" : " compensated");
}

TEST(Saga, RunsItsStepsInOrder) {
  EXPECT_EQ(calls_of(Saga({.steps = 3}), ""), "012 completed");
}

TEST(Saga, UndoesWhatWasDoneInReverseOrder) {
  EXPECT_EQ(calls_of(Saga({.steps = 4}), "ddf"), "012-1-0 compensated");
  EXPECT_EQ(calls_of(Saga({.steps = 4}), "f"), "0 compensated");
}

TEST(Saga, AlsoUndoesAStepWhoseOutcomeIsUnknown) {
  EXPECT_EQ(calls_of(Saga({.steps = 4}), "ddu"), "012-2-1-0 compensated");
}

TEST(Saga, RepeatsACompensationUntilItSucceeds) {
  EXPECT_EQ(calls_of(Saga({.steps = 3}), "dfffud"), "01-0-0-0-0 compensated");
}

TEST(Saga, GoesOnlyForwardFromThePivot) {
  EXPECT_EQ(calls_of(Saga({.steps = 4, .pivot = 2}), "ddfufd"),
            "012222"
            "3 completed");
  EXPECT_EQ(calls_of(Saga({.steps = 4, .pivot = 2}), "df"), "01-0 compensated");
}

TEST(Saga, GoesOnAfterACrashWithTheCallThatWasUnderWay) {
  Saga saga({.steps = 3});
  saga.finish(Result::kDone);
  const Saga on_disk = saga;
  EXPECT_EQ(on_disk.next(), (Saga::Call{1, false}));
  EXPECT_EQ(on_disk, saga);
}

TEST(Saga, CountsFailuresOfTheSameCall) {
  Saga saga({.steps = 2, .pivot = 0});
  saga.finish(Result::kFailed);
  saga.finish(Result::kUnknown);
  EXPECT_EQ(saga.failures(), 2U);
  saga.finish(Result::kDone);
  EXPECT_EQ(saga.failures(), 0U);
  EXPECT_THROW(Saga({.steps = 0}), std::invalid_argument);
}

}  // namespace
}  // namespace napkin::algorithms
