#pragma once

#include <cstddef>      // size_t
#include <cstdint>      // uint64_t
#include <memory>       // make_unique, unique_ptr
#include <string_view>  // string_view

#include "models/structures/arguments.h"
#include "models/structures/operations.h"
#include "sim/net/request.h"

namespace napkin {
class SlowProcesses;
}  // namespace napkin

namespace napkin::structures {

/// A request to a structure. The time and the random bits are part of it, so that all copies of a
/// structure that apply the same commands have the same state.
struct Command {
  std::size_t operation = 0;  ///< its index among the operations of the structure
  std::uint64_t key = 0;
  std::uint64_t user = 0;
  std::uint64_t value = 0;
  std::uint32_t bytes = 0;   ///< of the request; in a store, of its record in the log
  Content content{};         ///< `Arguments`, or empty
  Time now{0};               ///< on the clock of the server, right or wrong
  std::uint64_t random = 0;  ///< 64 fair bits

  /// Those of `content`, or the defaults.
  [[nodiscard]] const Arguments& arguments() const;
};

/// A state machine around an algorithm of the library: a command goes in, a reply comes out. It
/// never waits and never reads a clock.
class Structure {
 public:
  virtual ~Structure() = default;

  /// Requires: `command.operation` is valid.
  virtual Reply apply(const Command& command) = 0;

  /// A number for the state. Copies that applied the same commands have the same digest; different
  /// states almost certainly have different ones.
  [[nodiscard]] virtual std::uint64_t digest() const = 0;

  [[nodiscard]] virtual std::unique_ptr<Structure> copy() const = 0;

  /// Called at the end of the warm-up: sets counts of past events to 0, and keeps the state.
  virtual void restart_statistics() {}

  /// See Component::report_slow_processes.
  virtual void report_slow_processes(SlowProcesses& /*processes*/) const {}

  /// A limit of the simulator that has changed the result of a command; empty if there is none.
  /// The owner of the structure passes it to `report_limit`.
  [[nodiscard]] std::string_view reached_limit() const { return reached_limit_; }

 protected:
  /// `text` is a literal that names the limit and the remedy.
  void reach_limit(std::string_view text) { reached_limit_ = text; }

  Structure() = default;
  Structure(const Structure&) = default;
  Structure& operator=(const Structure&) = default;

 private:
  std::string_view reached_limit_;
};

/// The base of a structure `S` that can be copied. A command runs the member function that
/// `declare(Operations<S>&)` names for its operation.
template <class S>
class StructureOf : public Structure {
 public:
  Reply apply(const Command& command) final {
    const auto perform = operations_of<S>().functions()[command.operation];
    return (static_cast<S&>(*this).*perform)(command);
  }

  [[nodiscard]] std::unique_ptr<Structure> copy() const final {
    return std::make_unique<S>(static_cast<const S&>(*this));
  }
};

/// Applies a command, or one for each key if its arguments have several.
[[nodiscard]] Reply perform(Structure& structure, const Command& command);

}  // namespace napkin::structures
