// A caller's view of which instances may get requests.
//
// Two sources eject an instance: failed requests eject it for a time, and failed health checks
// eject it until the checks succeed again. The view sends nothing and reads no clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/net/request.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// A list of the failures that a rule applies to, by their names in results.
[[nodiscard]] Value<std::vector<Status>> failures_value();

/// `eject` of a balancer: how failed requests eject an instance.
struct EjectKeys {
  enum class Count : std::uint8_t { kInARow, kRecent };

  std::vector<Status> after{Status::kRefused, Status::kReset};
  std::int64_t failures = 1;
  Count count = Count::kInARow;
  bool trial = false;
  bool single = true;
  double at_most = 1;                 ///< share of the instances in use
  std::optional<Duration> longest{};  ///< empty: all ejections have the same length
  std::optional<Duration> every{};    ///< ejections end only at multiples of this time
};

void declare(Declaration<EjectKeys>& keys);

/// The instances are numbered from 0, in the order in which they were added.
class Ejections {
 public:
  struct Rules {
    Duration eject_for{0};  ///< 0: failed requests eject no instance
    EjectKeys keys{};
    Duration phase{0};  ///< of the period `keys.every` at time 0
  };

  /// The news that a result brings. An instance has returned when a success has confirmed it.
  enum class Change : std::uint8_t { kNone, kEjected, kReturned };

  explicit Ejections(Rules rules) : rules_(std::move(rules)) {}

  void add();

  /// An instance that is not in use gets no requests. It loses its history.
  void set_in_use(std::size_t index, bool is_in_use);

  /// Ends the ejections whose time is over. Call it before each choice of an instance.
  void advance(Time now) {
    if (now >= next_end_) {
      end_ejections(now);
    }
  }

  /// A request goes to the instance. It may be the one trial request after an ejection.
  void on_chosen(std::size_t index, Time now);
  Change on_result(std::size_t index, Status status, Time now);
  Change on_check(std::size_t index, bool is_up);

  [[nodiscard]] bool is_in_use(std::size_t index) const { return instances_[index].is_in_use; }

  /// True if the instance is in use, and neither requests nor checks have ejected it.
  [[nodiscard]] bool is_healthy(std::size_t index) const {
    const Instance& instance = instances_[index];
    return instance.is_in_use && !instance.is_ejected && !instance.fails_checks;
  }

  /// Changes whenever `is_in_use` or `is_healthy` may have changed.
  [[nodiscard]] std::uint64_t version() const { return version_; }

 private:
  struct Instance {
    bool is_in_use = true;
    bool is_ejected = false;  ///< by failed requests
    bool fails_checks = false;
    bool is_suspect = false;  ///< no request has succeeded since its last ejection
    bool is_missing = false;  ///< the last Change was kEjected
    std::int64_t failures = 0;
    std::int64_t ejections = 0;  ///< recent ones: the factor of `eject_for`
    Time until{0};               ///< the end of its last ejection
    Time doubted_until{0};       ///< earlier successes do not count
  };

  Change on_failure(Instance& instance, Time now);
  Change on_success(Instance& instance, Time now);
  [[nodiscard]] bool may_eject() const;
  [[nodiscard]] Duration next_length(Instance& instance, Time now) const;
  [[nodiscard]] Time end_after(Time now, Duration length) const;
  void eject(Instance& instance, Time until);
  void admit(Instance& instance);
  void end_ejections(Time now);

  Rules rules_;
  std::vector<Instance> instances_;
  std::size_t in_use_ = 0;
  std::size_t ejected_ = 0;   // by failed requests
  Time next_end_ = kTimeMax;  // no ejection ends earlier
  std::uint64_t version_ = 0;
};

}  // namespace napkin::components
