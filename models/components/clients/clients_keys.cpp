#include <algorithm>

#include "models/components/clients/clients.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

constexpr std::int64_t kPriorityMax = 65535;

/// Every operation of the trace must be among the requests.
void check_trace(const Clients::Options& options, const KeyPlaces& places) {
  if (!options.arrivals || !options.arrivals->trace) {
    return;
  }
  const std::vector<std::string> names = options.request_names();
  const LoadTrace& trace = *options.arrivals->trace;
  for (const std::string& operation : trace.operations) {
    if (!trace.is_unnamed() && !names.empty() && !trace.find_request(operation, names)) {
      const bool is_near = !trace.has_labels && !nearest_name(operation, names).empty();
      places.error_at(
          trace.node,
          "the trace contains " + quote(operation) + ", which these clients do not send",
          is_near ? suggestion(operation, names)
                  : "write {file: …, operations: {" + quote(operation) + ": " + names.front() +
                        "}}; * matches any text");
      return;
    }
  }
}

}  // namespace

std::vector<std::string> Clients::Options::request_names() const {
  std::vector<std::string> names = collected(requests, &RequestKeys::name);
  if (calls) {
    names.push_back(calls->operation);
  }
  return names;
}

void declare(Declaration<RequestKeys>& keys) {
  keys.about("A kind of request that users send");
  keys.key("call", &RequestKeys::call, values::call_reference())
      .required()
      .help("operation to call, such as api.send");
  keys.ratio("share", &RequestKeys::share)
      .otherwise("100%")
      .help("share of these users' requests")
      .given()
      .lumps(Lumping::kShare);
  keys.text("as", &RequestKeys::as).help("name in the results; default: the name of the operation");
  keys.law("key", &RequestKeys::key, QuantityKind::kCount)
      .scales_as(Scaling::kKeyRange)
      .help("key of the request; default: the key of the clients")
      .given()
      .lumps(Lumping::kSteady);
  keys.law("bytes", &RequestKeys::bytes, QuantityKind::kBytes)
      .otherwise("200B")
      .help("size of the request")
      .given()
      .lumps(Lumping::kSize);
  keys.count("priority", &RequestKeys::priority)
      .at_most(kPriorityMax)
      .otherwise("0")
      .help("for queues by priority; larger is more urgent")
      .design();
}

namespace {

/// Declares the structures and operations on each user's device.
void declare_devices(Declaration<Clients::Options>& keys) {
  using Options = Clients::Options;
  keys.map_of("holds", &Options::holds, held_value())
      .help("structures on each user's device, for the steps of on");
  keys.map_of("on", &Options::on, values::list_of(values::object<Step>()))
      .at_least(1)
      .help("operations that run on the device of the user");
}

void check_shares(const Clients::Options& options, const KeyPlaces& places) {
  double shares = 0;
  for (const RequestKeys& request : options.requests) {
    shares += request.share;
  }
  const bool drawn =
      !options.arrivals || !options.arrivals->trace || options.arrivals->trace->is_unnamed();
  if (drawn && !options.requests.empty() && (shares < 1 - 1e-9 || shares > 1 + 1e-9)) {
    places.error("requests", "the shares of the requests do not add up to 100%");
  }
}

void declare_closed_loop(Declaration<Clients::Options>& keys) {
  using Options = Clients::Options;
  keys.count("population", &Options::population)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(Clients::kPopulationMax)
      .help("closed loop: number of users; each waits for its reply")
      .given()
      .less()
      .lumps(Lumping::kSteady);
  keys.law("think_time", &Options::think)
      .acts_with("population")
      .help("closed loop: time between a reply and the next request")
      .given()
      .more()
      .lumps(Lumping::kTimer);
  keys.duration("ramp_up", &Options::ramp_up)
      .otherwise("0s")
      .acts_with("population")
      .help("closed loop: time over which the users start, evenly spaced")
      .design();
}

void declare_user_network(Declaration<Clients::Options>& keys) {
  using Options = Clients::Options;
  keys.law("access", &Options::access)
      .help("one-way latency of the users' network, such as mobile")
      .given()
      .lumps(Lumping::kSteady);
  keys.bandwidth("bandwidth", &Options::bandwidth)
      .more_than("0bps")
      .help("of each user's device, each way; default: unlimited")
      .given()
      .more();
}

void declare_request_keys(Declaration<Clients::Options>& keys) {
  using Options = Clients::Options;
  keys.law("key", &Options::key, QuantityKind::kCount)
      .scales_as(Scaling::kKeyRange)
      .help("key of the request; default: the user id")
      .given()
      .lumps(Lumping::kSteady);
  keys.ratio("new_keys", &Options::new_keys)
      .help(
          "share of the requests whose key is requested for the first time, so no cache has it; "
          "default: none, and a doubt if the verdict depends on that")
      .given()
      .lumps(Lumping::kSteady);
}

}  // namespace

void declare(Declaration<Clients::Options>& keys) {
  using Options = Clients::Options;
  keys.about("Users of the system and their requests");
  keys.key("calls", &Options::calls, values::call_reference())
      .help("operation to call, if there is only one");
  keys.list_of("requests", &Options::requests, values::object<RequestKeys>())
      .at_least(1)
      .help("kinds of requests, with their shares");
  keys.object("arrivals", &Options::arrivals)
      .help("open loop: requests arrive independently of earlier replies");
  declare_request_keys(keys);
  declare_closed_loop(keys);
  keys.key("users", &Options::users, user_count_value())
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .otherwise("1M")
      .help(
          "number of user ids; each request has a random one; if it is written, each user has "
          "their "
          "own breaker, retry budget and throttle")
      .given()
      .lumps(Lumping::kSteady);
  keys.law("bytes", &Options::bytes, QuantityKind::kBytes)
      .otherwise("200B")
      .acts_with("calls")
      .help("with calls: size of the request")
      .given()
      .lumps(Lumping::kSize);
  keys.count("priority", &Options::priority)
      .at_most(kPriorityMax)
      .otherwise("0")
      .acts_with("calls")
      .help("with calls: priority of the request; larger is more urgent")
      .design();
  declare_user_network(keys);
  declare_devices(keys);
  declare_timeout(keys, &Options::timeout);
  keys.include(&Options::policy);
  keys.included("timeout")
      .setting()
      .more("timeouts", "users wait longer")
      .weakens()
      .less("fault", "slow answers count as failures")
      .usual("10ms", "");
  keys.included("limit").scales_as(Scaling::kAmount);  // all users share it
  keys.check([](const Options& options, const KeyPlaces& places) {
    check_operations(options.on, options.holds, {}, {}, places);
    options.policy.refuse_cancelling(places);
    const bool is_only_called = !options.on.empty() && !options.calls && options.requests.empty();
    if (is_only_called && !options.arrivals && !options.population) {
      return;
    }
    if (options.arrivals.has_value() == options.population.has_value()) {
      places.error("arrivals",
                   "expected either arrivals or population",
                   "give one of arrivals and population");
    }
    if (options.calls.has_value() == !options.requests.empty()) {
      places.error("calls", "expected either calls or requests", "give one of calls and requests");
    }
    check_trace(options, places);
    check_shares(options, places);
  });
}

void declare(Measures<Clients>& measures) {
  measures
      .ratio("attempts",
             [](const Clients& clients) {
               const Caller::Counts calls = clients.calls();
               return Reading(calls.attempts, calls.requests);
             })
      .unit(QuantityKind::kNumber, "per request")
      .of_run(1)
      .help("messages sent for each request: one, and one for each retry");
}

}  // namespace napkin::components
