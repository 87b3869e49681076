#include "models/common/servers/health_check.h"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/base/printable.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

/// Answers the checks that name no operation. Only a live process answers, and it needs no core.
class LivenessPort final : public Endpoint {
 public:
  using Endpoint::Endpoint;

  std::optional<Reply> handle_at_once(const Request&, const Packet&) override { return Reply{}; }

  Task<Reply> handle(const Request&, Packet&) override { co_return Reply{}; }
};

}  // namespace

void declare(Declaration<HealthCheckKeys>& keys) {
  using CountedFrom = HealthCheckKeys::CountedFrom;
  keys.about("Active health checks of each instance");
  keys.key("call", &HealthCheckKeys::call, values::call_reference())
      .help(
          "operation that a check calls, with its work and its calls; default: a check needs only "
          "a live process");
  keys.duration("every", &HealthCheckKeys::every)
      .more_than("0s")
      .otherwise("5s")
      .help("time between two checks");
  keys.choice<CountedFrom>("counted_from",
                           &HealthCheckKeys::counted_from,
                           {{"start", CountedFrom::kStart}, {"end", CountedFrom::kEnd}})
      .otherwise("start")
      .help("whether every counts from the start of the last check, or from its end");
  keys.duration("timeout", &HealthCheckKeys::timeout)
      .more_than("0s")
      .otherwise("1s")
      .acts_unless("waits_a_period", {"true"})
      .role(KeyRole::kTimeout)
      .help("how long a check waits for its reply");
  keys.boolean("waits_a_period", &HealthCheckKeys::waits_a_period)
      .otherwise("false")
      .help("a check waits for as long as every, instead of timeout");
  keys.count("failures", &HealthCheckKeys::failures)
      .at_least(1)
      .at_most(1000)
      .otherwise("3")
      .help("failed checks in a row that eject an instance");
  keys.count("successes", &HealthCheckKeys::successes)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .help("successful checks in a row that bring it back");
  keys.ratio("fail_open_below", &HealthCheckKeys::fail_open_below)
      .otherwise("0%")
      .help("all instances get requests while a smaller share of them is healthy");
  keys.check([](const HealthCheckKeys& options, const KeyPlaces& places) {
    if (options.waits_a_period && places.given("timeout")) {
      places.error("waits_a_period",
                   "expected either timeout or waits_a_period, found both",
                   "remove one of them");
    }
  });
}

void HealthCheckKeys::check_call(const std::vector<CallReference>& checked,
                                 const KeyPlaces& places) const {
  if (!call || checked.empty()) {
    return;
  }
  const auto is_named = [this](const CallReference& one) {
    return one.component == call->component || one.component.starts_with(call->component + ".");
  };
  if (std::ranges::none_of(checked, is_named)) {
    places.error_at(call->node,
                    "expected an operation of " + quote(checked.front().component) +
                        ", found one of " + quote(call->component),
                    "a check goes to the instances of to; let their operation call other ones");
  }
}

/// The checks of one server.
class HealthChecker::Watch {
 public:
  Watch(HealthChecker& checker, Endpoint& server, Report report)
      : checker_(checker),
        server_(server),
        port_(server.host(), server.address()),
        report_(std::move(report)) {}

  /// Runs again after a restart of the checking host, which has forgotten the earlier results.
  Task<void> run() {
    Host& host = checker_.host_;
    const HealthCheckKeys& keys = checker_.keys_;
    is_up_ = true;
    contrary_ = 0;
    const std::uint64_t phase =
        checker_.phases_.below(static_cast<std::uint64_t>(keys.every.count()));
    co_await host.sleep(keys.every - Duration{static_cast<std::int64_t>(phase)});
    while (true) {
      if (keys.counted_from == HealthCheckKeys::CountedFrom::kEnd) {
        co_await check(++started_);
      } else {
        host.tasks().spawn(check(++started_));
      }
      co_await host.sleep(keys.every);
    }
  }

 private:
  Task<void> check(std::int64_t number) {
    Host& host = checker_.host_;
    const HealthCheckKeys& keys = checker_.keys_;
    const Duration timeout = keys.waits_a_period ? keys.every : keys.timeout;
    const Time end = add_checked(host.kernel().now(), timeout);
    Endpoint& called = keys.call ? server_ : port_;
    const Reply reply = co_await Call(host, called, {.operation = checker_.operation_}, end);
    if (!keys.call && !is_answer(reply.status) && server_.host().owner() != host.owner()) {
      // The failure was counted against the component, but this check is none of its operations.
      host.region().failures().add(server_.host().owner(), reply.status, -1);
    }
    if (number > newest_) {  // with a long timeout, a later check may have ended first
      newest_ = number;
      count(is_answer(reply.status));
    }
  }

  void count(bool has_succeeded) {
    contrary_ = has_succeeded == is_up_ ? 0 : contrary_ + 1;
    if (contrary_ >= (is_up_ ? checker_.keys_.failures : checker_.keys_.successes)) {
      is_up_ = has_succeeded;
      contrary_ = 0;
    }
    report_(is_up_);
  }

  HealthChecker& checker_;
  Endpoint& server_;
  LivenessPort port_;
  Report report_;
  bool is_up_ = true;
  std::int64_t contrary_ = 0;  // results in a row that contradict `is_up_`
  std::int64_t started_ = 0;   // checks
  std::int64_t newest_ = 0;    // the number of the newest check that has ended
};

HealthChecker::HealthChecker(Host& host, const HealthCheckKeys& keys, const Directory& directory)
    : host_(host),
      keys_(keys),
      operation_(directory.operations().id(keys.call ? keys.call->operation : "health check")),
      phases_(host.region().seed(), host.name(), "checks") {}

HealthChecker::~HealthChecker() = default;

void HealthChecker::watch(Endpoint& server, Report report) {
  Watch& watch = *watches_.emplace_back(std::make_unique<Watch>(*this, server, std::move(report)));
  host_.run_in_background([&watch] { return watch.run(); });
}

}  // namespace napkin::components
