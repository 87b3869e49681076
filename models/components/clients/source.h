#pragma once

#include <optional>
#include <string>

#include "models/components/clients/clients.h"
#include "models/components/clients/request_kind.h"

namespace napkin::components {

/// The arrivals of the open loop: one pending event at any rate.
class Clients::Source final : public Event {
 public:
  Source(Clients& clients, const ArrivalKeys& keys)
      : clients_(clients), arrivals_(keys, clients.common_random("arrivals")) {}

  ~Source() { clients_.kernel().cancel(*this); }

  void schedule() { schedule_after(clients_.kernel().now()); }

  /// Arrivals are independent of each other, so the pending one can be drawn again.
  void follow_calendar(const World& world) {
    if (arrivals_.follows_calendar()) {
      skipped_ = world.calendar().skipped();
      clients_.kernel().cancel(*this);
      schedule_after(world.horizon());
    }
  }

  void rest(bool begins, const World& world) {
    clients_.kernel().cancel(*this);
    if (!begins) {
      schedule_after(world.horizon());
    }
  }

  [[nodiscard]] const Arrivals& arrivals() const { return arrivals_; }

  double set_factor(double factor) {
    const double before = arrivals_.set_factor(factor);
    clients_.kernel().cancel(*this);
    schedule();
    return before;
  }

  std::optional<double> set_rate(double rate) {
    const std::optional<double> before = arrivals_.set_rate(rate);
    clients_.kernel().cancel(*this);
    schedule();
    return before;
  }

  void run() override {
    const Recording::Request* const recorded = arrivals_.entry();
    schedule();
    const auto user = clients_.places_.empty() ? std::nullopt : std::optional(clients_.next_user());
    if (!clients_.host_.up() || (user && !clients_.lives_here(*user))) {
      return;
    }
    const Kind& kind = recorded != nullptr ? clients_.kind_of(*recorded) : clients_.choose();
    Request request = clients_.draw(kind, user);
    if (recorded != nullptr) {
      // An address in a log is only a guess at the key, so the key of the scenario wins.
      const Options& options = clients_.options_;
      const bool is_drawn = options.arrivals->trace->has_labels && (kind.keys.key || options.key);
      request.key = recorded->has_key && !is_drawn ? recorded->key : request.key;
      request.bytes = recorded->has_bytes ? recorded->bytes : request.bytes;
    }
    clients_.host_.tasks().start(clients_.ask(kind, request));
  }

  [[nodiscard]] std::string describe() const override { return "arrival at " + clients_.name(); }

 private:
  void schedule_after(Time now) {
    const Time next = arrivals_.next(now + skipped_);
    if (next != kTimeMax) {
      clients_.kernel().schedule_at(next - skipped_, *this);
    }
  }

  Clients& clients_;
  Arrivals arrivals_;
  Duration skipped_{0};  // the lead of the clock of `arrivals_`
};

}  // namespace napkin::components
