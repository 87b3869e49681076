#include "models/components/clients/clients.h"

#include <algorithm>

#include <fmt/format.h>

#include "models/algorithms/hash/mix.h"
#include "models/common/calls/ring_note.h"
#include "models/components/clients/devices.h"
#include "models/components/clients/request_kind.h"
#include "models/components/clients/source.h"
#include "sim/component/population.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Clients> registration;

constexpr double kKeyMax = 0x1p63;

}  // namespace

Clients::Clients(const ComponentContext& context, const Options& options)
    : Component(context),
      options_(options),
      programs_(compile_operations(options_.on, options_.holds, {})),
      host_(add_host([&] {
        Host::Options host;
        host.name = context.name;
        host.cores.servers = Station::kUnbounded;
        host.in_data_centre = false;
        host.bandwidth_bps = 0;  // many users, each with its own card
        host.has_separate_users = !options.users.is_default;
        if (options.access || options.bandwidth) {
          host.access.emplace();
          host.access->latency = options.access.value_or(Law());
          host.access->bandwidth_bps = options.bandwidth.value_or(0);
        }
        return host;
      }())),
      choices_(random("choice")),
      keys_(random("key")),
      sizes_(random("bytes")),
      thinking_(random("think")),
      ids_(common_random("users")) {
  host_.add_listener(*this);
  devices_ = std::make_unique<Devices>(*this);
  add_endpoint(*devices_);
  if (options_.calls) {
    RequestKeys single;
    single.call = *options_.calls;
    single.bytes = options_.bytes;
    single.priority = options_.priority;
    options_.requests.push_back(single);
  }
  if (options_.arrivals && options_.arrivals->each_user) {
    options_.arrivals->constant =
        static_cast<double>(options_.users.count) / to_seconds(*options_.arrivals->each_user);
  }
  if (options.arrivals && options.arrivals->trace && !options.arrivals->trace->is_unnamed()) {
    const LoadTrace& trace = *options.arrivals->trace;
    for (const std::string& operation : trace.operations) {
      const std::optional<std::size_t> kind =
          trace.find_request(operation, options.request_names());
      NAPKIN_ASSERT(kind);  // the scenario was checked
      recorded_kinds_.push_back(*kind);
    }
  }
  if (options_.arrivals) {
    options_.arrivals->stays_from = context.load_stays_from;
    source_ = std::make_unique<Source>(*this, *options_.arrivals);
  }
}

Clients::~Clients() = default;

void Clients::connect(const Directory& directory) {
  if (population() != nullptr) {
    places_ = directory.seen_from({}).find_all(population()->name);
  }
  devices_->connect(directory);
  const auto held_by = [](const Component& clients, std::size_t) -> const Held& {
    return static_cast<const Clients&>(clients).devices_->held();
  };
  measures_ = with_held_caches(measures(), options_.holds, held_by);
  use_measures(measures_);
  for (const RequestKeys& request : options_.requests) {
    Kind& kind = kinds_.emplace_back();
    kind.keys = request;
    kind.target = directory.resolve(request.call);
    kind.recorder = &add_recorder(request.name());
    kind.recorder->set_sent();
    if (options_.population) {
      kind.recorder->set_closed_loop();
    }
    kind.may_have_ring = may_have_ring(request.call, directory);
    const Component& callee = *kind.target.component;
    const bool stays_on_device = callee.kind() == kKind && &callee.region() == &region();
    kind.caller = std::make_unique<Caller>(stays_on_device ? *callee.hosts().front() : host_,
                                           kind.target,
                                           options_.policy,
                                           random("call " + request.call.text()));
    kind.timeout = options_.timeout.with(kind.caller->client_keys());
  }
}

void Clients::start() {
  if (source_) {
    source_->schedule();
  }
  members_ = options_.population.value_or(0);
  population_ = own_part_of(members_);
  start_users(options_.ramp_up);
}

/// Starts the missing users, spread evenly over the given time.
void Clients::start_users(Duration over) {
  const std::int64_t missing = population_ - users_;
  for (std::int64_t user = 0; user < missing; ++user) {
    const double share = static_cast<double>(user) / static_cast<double>(missing);
    host_.tasks().spawn(think_and_ask(Law::to_duration(share * static_cast<double>(over.count()))));
    ++users_;
  }
}

bool Clients::varies() const {
  const auto& load = options_.arrivals;
  const bool arrivals_vary = load && (!load->curve.points.empty() || load->ramp || load->daily ||
                                      load->trace || !load->spikes.empty());
  return arrivals_vary || options_.ramp_up > Duration::zero();
}

void Clients::report_assumptions(std::vector<std::string>& assumptions) const {
  if (!places_.empty() && places_.front() != this) {
    return;
  }
  const std::string& all = places_.empty() ? name() : population()->name;
  if (options_.population) {
    assumptions.push_back(fmt::format(
        "{}: closed loop; each of the {} users waits for a reply before the next request",
        all,
        *options_.population));
  } else if (options_.arrivals) {
    assumptions.push_back(
        fmt::format("{}: open loop; requests arrive independently of earlier replies", all));
    if (const auto& trace = options_.arrivals->trace; trace && trace->spread_over > 0) {
      assumptions.push_back(
          fmt::format("{}: the recorded times are rounded to {}; the requests arrive at random "
                      "within that time",
                      all,
                      format_quantity(Duration{trace->spread_over})));
    }
  }
}

void Clients::report_slow_processes(SlowProcesses& processes) const {
  if (devices_) {
    devices_->steps().report_slow_processes(processes);
  }
  if (!options_.holds.empty()) {
    devices_->held().report_slow_processes(processes);
  }
}

void Clients::limit_jump(JumpLimit& limit) const {
  limit_jump_of_steps(name(), programs_, options_.holds, limit);
  if (!options_.holds.empty()) {
    limit.refuse("the devices of " + name() + " hold data", "leave out its holds");
  }
  if (options_.arrivals && options_.arrivals->trace) {
    limit.refuse("the arrivals of " + name() + " are recorded",
                 "write a curve instead of the trace");
  }
  if (limit.now() - limit.stretch() < options_.ramp_up) {
    limit.refuse(name() + " is still ramping up", "shorten its ramp_up");
  }
}

const LoadCourse* Clients::load_course() const {
  return source_ ? &source_->arrivals() : nullptr;
}

void Clients::follow_calendar() {
  if (source_) {
    source_->follow_calendar(region().world());
  }
}

/// Only independent arrivals can be drawn again.
bool Clients::can_rest() const {
  const std::optional<ArrivalKeys>& load = options_.arrivals;
  return !options_.population && (!load || (!load->constant && !load->every && !load->trace));
}

void Clients::rest(bool begins) {
  if (source_) {
    source_->rest(begins, region().world());
  }
}

void Clients::report_notices(Notices& notices) const {
  if (const Duration ramp = options_.ramp_up; ramp > kernel().now()) {
    notices.add(NoticeCode::kLaterPeak,
                name(),
                worded("the run ends at {end}, before all of {clients} have begun; to include "
                       "them: --set run.duration={ramp_up}",
                       {{"end", format_quantity(kernel().now())},
                        {"clients", name()},
                        {"ramp_up", format_quantity(ramp)},
                        {"until_ns", ramp.count()}}));
  }
  if (const auto& load = options_.arrivals; load && load->recorded_until() > kernel().now()) {
    notices.add(NoticeCode::kLaterPeak,
                name(),
                worded("{clients}: the run ends at {end}, but the recorded load lasts "
                       "{recorded_until}; raise run.duration",
                       {{"clients", name()},
                        {"end", format_quantity(kernel().now())},
                        {"recorded_until", format_quantity(load->recorded_until())},
                        {"until_ns", load->recorded_until().count()}}));
  }
}

std::optional<double> Clients::set(std::string_view key, double value) {
  constexpr double kValueMax = 1e12;
  if (value > kValueMax) {
    report_limit(host_, "a setting of clients is at most 1T; write a smaller value");
  }
  if (value < 0 || value > kValueMax) {
    return std::nullopt;
  }
  if (key == "population") {
    const std::int64_t before = members_;
    members_ = within_limit(host_,
                            static_cast<std::int64_t>(value),
                            kPopulationMax,
                            "a population has at most 1M users; write several clients");
    population_ = own_part_of(members_);
    if (host_.up()) {
      start_users(Duration::zero());
    }
    return static_cast<double>(before);
  }
  if (source_ == nullptr) {
    return std::nullopt;
  }
  if (key == "rate_factor") {
    return source_->set_factor(value);
  }
  return key == "rate" ? source_->set_rate(value) : std::nullopt;
}

Target& Clients::client_for(Host&, const Request& request) {
  return places_.empty() ? *this : *places_[population()->place_of(request.user)];
}

Endpoint* Clients::route(const Request&, Host&, const Endpoint*) {
  return devices_.get();
}

const Clients::Kind& Clients::kind_of(const Recording::Request& recorded) {
  return recorded_kinds_.empty() ? choose() : kinds_[recorded_kinds_[recorded.operation]];
}

const Clients::Kind& Clients::choose() {
  if (kinds_.size() == 1) {
    return kinds_.front();
  }
  double rest = choices_.uniform();
  std::size_t index = 0;
  while (index + 1 < kinds_.size() && rest >= kinds_[index].keys.share) {
    rest -= kinds_[index].keys.share;
    ++index;
  }
  return kinds_[index];
}

/// The same stream in all places.
RandomStream Clients::common_random(std::string_view purpose) const {
  return {region().seed(), population() == nullptr ? name() : population()->name, purpose};
}

bool Clients::lives_here(std::uint64_t user) const {
  return places_.empty() || places_[population()->place_of(user)] == this;
}

/// The members of a closed loop live where the first user ids do.
std::int64_t Clients::own_part_of(std::int64_t members) const {
  std::int64_t own = places_.empty() ? members : 0;
  for (std::int64_t member = 0; !places_.empty() && member < members; ++member) {
    own += lives_here(static_cast<std::uint64_t>(member % options_.users.count)) ? 1 : 0;
  }
  return own;
}

/// A user of any place.
std::uint64_t Clients::next_user() {
  const auto users = static_cast<std::uint64_t>(options_.users.count);
  return options_.arrivals && options_.arrivals->each_user ? turns_++ % users : ids_.below(users);
}

Request Clients::draw(const Kind& kind, std::optional<std::uint64_t> user) {
  Request request;
  const double bytes = std::clamp(kind.keys.bytes.sample(sizes_), 0.0, kKeyMax);
  request.bytes = message_bytes(host_, static_cast<std::uint64_t>(bytes));
  request.priority = static_cast<std::uint16_t>(kind.keys.priority);
  const auto users = static_cast<std::uint64_t>(options_.users.count);
  const bool takes_turns = options_.arrivals && options_.arrivals->each_user;
  if (user) {
    request.user = *user;
  } else {
    do {
      request.user = takes_turns ? asked_ % users : keys_.below(users);
    } while (!lives_here(request.user));
  }
  const std::optional<Law>& law = kind.keys.key ? kind.keys.key : options_.key;
  request.key =
      law ? static_cast<std::uint64_t>(std::clamp(law->sample(keys_), 0.0, kKeyMax)) : request.user;
  if (const double share = options_.new_share(law); share > 0 && keys_.chance(share)) {
    request.key = kFirstNewKey + keys_.below(kFirstNewKey);
  }
  request.value = algorithms::mix64(++asked_, keys_.next());
  request.intended = kernel().now();
  return request;
}

/// One request, from its intended start to its reply.
Task<void> Clients::ask(const Kind& kind, Request request) {
  OperationRecorder& recorder = *kind.recorder;
  Asking asking(recorder, request.intended);
  request.trace = recorder.open_trace();
  Reply reply;
  if (!kind.watchers.empty()) [[unlikely]] {
    reply = co_await call_watched(kind, request);
  } else if (kind.caller->is_plain()) {
    reply = co_await kind.caller->attempt(request, kind.timeout);
  } else {
    reply = co_await kind.caller->call(request, kind.timeout);
  }
  asking.end(reply.status);
  if (reply.status == Status::kTimeout) {
    // After a deadline, the waits of the servers end now, too. The trace needs their times.
    co_await host_.sleep(Duration::zero());
  }
  recorder.close_trace(request.trace, kind.target.operation, reply.status, request.intended);
}

/// One user of the closed loop. It ends when there are more users than wanted.
Task<void> Clients::think_and_ask(Duration start) {
  if (start > Duration::zero()) {
    co_await host_.sleep(start);
  }
  while (users_ <= population_) {
    if (options_.think) {
      const Duration pause = options_.think->sample_duration(thinking_);
      co_await host_.sleep(pause);
    }
    const Kind& kind = choose();
    const Request request = draw(kind, std::nullopt);
    co_await ask(kind, request);
    if (!options_.think && kernel().now() == request.intended) {
      co_await host_.sleep(Duration::zero());  // rejected at once: let other processes run
    }
  }
  --users_;
}

void Clients::restart_statistics() {
  Component::restart_statistics();
  for (const Kind& kind : kinds_) {
    kind.caller->restart_statistics();
  }
  devices_->restart_counts();
}

Caller::Counts Clients::calls() const {
  Caller::Counts sum;
  for (const Kind& kind : kinds_) {
    sum += kind.caller->counts();
  }
  return sum;
}

}  // namespace napkin::components
