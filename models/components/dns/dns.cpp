#include "models/components/dns/dns.h"

#include <algorithm>
#include <cmath>

#include "models/common/calls/reached_by_name.h"
#include "models/common/client/callee.h"
#include "models/common/servers/life/replica_set.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Dns> registration;

/// Resolvers give up a longer chain of names.
constexpr int kAliasesMax = 8;

/// An address is healthy while a larger share of the checkers reach it, as in Amazon Route 53.
constexpr double kReachedShareMin = 0.18;

/// Callers keep their address, unless they are told to count timeouts or to leave it.
ClientKeys client_keys_of_name(const ClientKeys& written) {
  return written.over(
      {.next_server = false, .eject_for = written.timeouts.value_or(0) > 0 ? 1s : 0s});
}

}  // namespace

Dns::Dns(const ComponentContext& context, const Options& options)
    : WithClients(context, client_keys_of_name(options.client.value_or(ClientKeys{})), {}),
      options_(options),
      random_(random("answers")) {
  Host::Options host;
  host.name = name();
  host.in_data_centre = false;
  add_host(host);
}

Dns::~Dns() = default;

void Dns::connect(const Directory& directory) {
  const Directory by_full_name = directory.seen_from({});
  for (Component* const copy : by_full_name.find_all(name().substr(0, name().rfind('.')))) {
    auto* const other = dynamic_cast<Dns*>(copy);
    if (other != nullptr && other != this && region().options().is_place &&
        other->region().options().is_place) {
      other_places_.push_back(other);
    }
  }
  checker_ =
      std::make_unique<HealthChecker>(*hosts().front(), options_.check.rules(), std::nullopt);
  for (std::size_t index = 0; index < options_.destinations.size(); ++index) {
    add_addresses(index, by_full_name);
  }
  for (const std::string& operation : by_full_name.profile(name()).operation_names()) {
    const auto [entry, is_new] = records_.try_emplace(options_.having(operation));
    if (is_new) {
      fill(entry->second, entry->first, by_full_name);
    }
    record_of_[directory.operations().id(operation)] = &entry->second;
  }
}

void Dns::add_addresses(std::size_t destination, const Directory& directory) {
  const Destination& own = options_.destinations[destination];
  Component* const component = directory.find(own.component.name);
  NAPKIN_ASSERT(component != nullptr);
  if (auto* const callee = dynamic_cast<Callee*>(component)) {
    const bool evades = options_.check.fail_open_below <= 0.01;
    callee->note_caller(evades, evades);
  }
  if (own.has_check_call) {
    check_call_ = options_.check.operation(directory);
  }
  if (dynamic_cast<Dns*>(component) != nullptr && &component->region() == &region()) {
    addresses_.push_back(
        {.component = component, .destination = destination, .weight = own.weight});
  }
  const std::vector<Endpoint*>& servers = component->endpoints();
  for (Endpoint* const server : servers) {
    add_address(destination, *component, *server).weight =
        own.weight / static_cast<double>(servers.size());
  }
  if (auto* const replicas = dynamic_cast<ReplicaSet*>(component)) {
    replicas->on_membership([this, destination, component](Endpoint& server, bool is_member) {
      component->region().notify(region(), Duration::zero(), [=, this, &server] {
        on_membership(destination, *component, server, is_member);
      });
    });
  }
}

Dns::Address& Dns::add_address(std::size_t destination, Component& component, Endpoint& server) {
  const Region& there = server.host().region();  // a component may span regions
  static_cast<void>(number_of(server));
  Address& address = addresses_.emplace_back(Address{
      .component = &component,
      .server = &server,
      .destination = destination,
      .distance = &there == &region() ? 0 : region().line_to(there.id()).options.latency.mean()});
  checker_->watch(
      server,
      [this, &address](bool is_up) { on_check(address, is_up); },
      options_.destinations[destination].has_check_call ? check_call_ : std::nullopt);
  return address;
}

/// A deployment or a change of size updates the records. Resolvers keep their answers.
void Dns::on_membership(std::size_t destination,
                        Component& component,
                        Endpoint& server,
                        bool is_member) {
  const auto known = std::ranges::find_if(addresses_, [&](const Address& one) {
    return one.server == &server && one.destination == destination;
  });
  if (known == addresses_.end() ? !is_member : known->is_member == is_member) {
    return;
  }
  Address& address =
      known == addresses_.end() ? add_address(destination, component, server) : *known;
  address.is_member = is_member;
  for (auto& [destinations, record] : records_) {
    std::erase(record.addresses, &address);
    if (is_member && std::ranges::count(destinations, destination) > 0) {
      record.addresses.push_back(&address);
    }
  }
  const auto is_peer = [destination](const Address& one) {
    return one.is_member && one.destination == destination;
  };
  const auto peers = static_cast<double>(std::ranges::count_if(addresses_, is_peer));
  for (Address& one : addresses_) {
    one.weight = is_peer(one) ? options_.destinations[destination].weight / peers : one.weight;
  }
}

void Dns::fill(Record& record,
               const std::vector<std::size_t>& destinations,
               const Directory& directory) {
  record.resolvers.resize(static_cast<std::size_t>(options_.resolvers));
  for (Address& address : addresses_) {
    if (std::ranges::count(destinations, address.destination) > 0) {
      record.addresses.push_back(&address);
      record.has_aliases = record.has_aliases || address.server == nullptr;
    }
  }
  const ReachedByName::Name own{
      .server = this,
      .targets = collected(destinations,
                           [&](std::size_t index) {
                             return directory.find(options_.destinations[index].component.name);
                           }),
      .shares = options_.shares_of(destinations)};
  const auto keeping =
      collected(own.targets, [](Component* one) { return dynamic_cast<ReachedByName*>(one); });
  record.keeps_connections = std::ranges::count(keeping, nullptr) == 0;
  for (ReachedByName* const target :
       record.keeps_connections ? keeping : std::vector<ReachedByName*>()) {
    target->reach_by(own);
  }
}

void Dns::on_check(Address& address, bool is_up) {
  if (other_places_.empty()) {
    set_health(address, is_up);
    return;
  }
  const Endpoint& server = *address.server;
  count_vote(server, *this, is_up);
  if (std::exchange(address.is_reached, is_up) != is_up) {
    for (Dns* const other : other_places_) {
      region().notify(other->region(), Duration::zero(), [=, this, &server] {
        other->count_vote(server, *this, is_up);
      });
    }
  }
}

void Dns::count_vote(const Endpoint& server, const Dns& checker, bool is_up) {
  std::set<const Dns*>& missing = missed_by_[&server];
  if (is_up) {
    missing.erase(&checker);
  } else {
    missing.insert(&checker);
  }
  const double reached =
      1 - static_cast<double>(missing.size()) / static_cast<double>(other_places_.size() + 1);
  for (Address& address : addresses_) {
    if (address.server == &server) {
      set_health(address, reached > kReachedShareMin);
    }
  }
}

void Dns::set_health(Address& address, bool is_up) {
  if (address.is_up == is_up || !address.is_member) {
    return;
  }
  const std::ptrdiff_t open_before = open_records();
  address.is_up = is_up;
  record_decision(
      region(), is_up ? DecisionType::kReturned : DecisionType::kEjected, address.server->host());
  if (open_records() > open_before) {
    record_decision(region(), DecisionType::kFailedOpen, *hosts().front());
  }
}

std::ptrdiff_t Dns::open_records() const {
  return std::ranges::count_if(records_,
                               [this](const auto& one) { return fails_open(one.second); });
}

/// If no address passes its checks, the checks are probably at fault.
bool Dns::fails_open(const Record& record) const {
  const auto up = static_cast<double>(std::ranges::count_if(record.addresses, &Address::is_up));
  return up == 0 ||
         up / static_cast<double>(record.addresses.size()) < options_.check.fail_open_below;
}

/// The answer of the name server: an address that passes its checks, or any if it fails open.
Dns::Address& Dns::choose(const Record& record) {
  std::vector<Address*> known = record.addresses;
  for (Address* const one : known) {
    if (one->server == nullptr) {
      one->is_up = static_cast<Dns*>(one->component)->has_healthy_address(kAliasesMax);
    }
  }
  if (!fails_open(record)) {
    std::erase_if(known, [](const Address* one) { return !one->is_up; });
  }
  if (options_.answer == Answer::kNearest) {
    const double nearest = (*std::ranges::min_element(known, {}, &Address::distance))->distance;
    std::erase_if(known, [nearest](const Address* one) { return one->distance > nearest; });
  }
  double weights = 0;
  for (const Address* const one : known) {
    weights += one->weight;
  }
  double rest = random_.uniform() * weights;
  auto chosen = known.begin();
  while (rest >= (*chosen)->weight && *chosen != known.back()) {
    rest -= (*chosen)->weight;
    ++chosen;
  }
  return **chosen;
}

/// Null if the answer has expired while the name server is down.
Dns::Address* Dns::look_up(Record& record, std::uint64_t user) {
  Resolver& resolver = record.resolvers[user % record.resolvers.size()];
  const Time now = kernel().now();
  if (const Host& server = *hosts().front();
      now >= resolver.expires && (!server.up() || server.paused())) {
    // Other callers may have asked before the server went down.
    if (resolver.answer == nullptr) {
      resolver.answer = &choose(record);
      resolver.expires = add_checked(
          answered_at_,
          Law::to_duration(random_.uniform() * static_cast<double>(options_.ttl.count())));
    }
    return now < resolver.expires ? resolver.answer : nullptr;
  }
  if (now >= resolver.expires) {
    answered_at_ = now;
    // Other callers have asked before the start of the run, so the first answer expires earlier.
    const double left = resolver.answer == nullptr ? random_.uniform() : 1;
    resolver.answer = &choose(record);
    resolver.expires =
        add_checked(now, Law::to_duration(left * static_cast<double>(options_.ttl.count())));
    ++lookups_;
  }
  return resolver.answer;
}

std::pair<Dns::Record*, Dns::Address*> Dns::resolve(const Request& request) {
  Dns* name = this;
  for (int aliases = 0; aliases <= kAliasesMax; ++aliases) {
    const auto found = name->record_of_.find(request.operation);
    if (found == name->record_of_.end() || found->second->addresses.empty()) {
      return {};
    }
    Address* const answer = name->look_up(*found->second, request.user);
    if (answer == nullptr) {
      return {};
    }
    if (answer->server != nullptr) {
      return {found->second, answer};
    }
    name = static_cast<Dns*>(answer->component);
  }
  has_loop_ = true;
  return {};
}

std::size_t Dns::number_of(Endpoint& server) {
  const auto [entry, is_new] = numbers_.try_emplace(&server, servers_.size());
  if (is_new) {
    servers_.push_back(&server);
  }
  return entry->second;
}

bool Dns::has_healthy_address(int aliases_left) const {
  return std::ranges::any_of(addresses_, [aliases_left](const Address& one) {
    return one.server != nullptr
               ? one.is_up && one.is_member
               : aliases_left > 0 &&
                     static_cast<Dns*>(one.component)->has_healthy_address(aliases_left - 1);
  });
}

/// The calls fail once the answers of a dead name server have expired.
void Dns::report_slow_processes(SlowProcesses& processes) const {
  Time last{0};
  for (const auto& [name, record] : records_) {
    for (const Resolver& resolver : record.resolvers) {
      last = std::max(last, resolver.expires);
    }
  }
  if (!hosts().front()->up()) {
    processes.add({.type = PhaseType::kAnswersExpire,
                   .next_phase = last,
                   .harm_least = last > processes.now() ? 1.0 : 0.0,
                   .is_likely_harmless = last <= processes.now()});
  }
}

/// Each resolver keeps its random answer for a time to live, so the shares of the addresses wander.
/// A stretch needs enough of these times to have their means.
void Dns::limit_jump(JumpLimit& limit) const {
  constexpr double kError = 0.03;
  for (const auto& [operation, record] : records_) {
    double nearest = HUGE_VAL;
    for (const Address* const one : record.addresses) {
      nearest = std::min(nearest, one->distance);
    }
    const auto choices = std::ranges::count_if(record.addresses, [&](const Address* one) {
      return options_.answer != Answer::kNearest || one->distance <= nearest;
    });
    const double variance =
        static_cast<double>(choices - 1) / static_cast<double>(options_.resolvers);
    limit.need(
        Law::to_duration(static_cast<double>(options_.ttl.count()) * variance / (kError * kError)),
        "the answers of " + name() + " change slowly",
        "give it more resolvers or a shorter ttl");
  }
}

void Dns::report_notices(Notices& notices) const {
  if (has_loop_) {
    notices.add(NoticeCode::kUnreachable,
                name(),
                name() + " leads to names that lead to each other, so calls fail");
  }
  if (addresses_.empty()) {
    notices.add(NoticeCode::kUnreachable,
                name(),
                name() + " has no address, so all calls fail; name servers in its key to");
  }
  if (has_distant_callers_) {
    notices.add(NoticeCode::kUnreachable,
                name(),
                name() +
                    " has callers in other regions, which get no answer; call the name without "
                    "a region");
  }
}

/// Answers that change often within a run are part of its interval.
std::string Dns::lasting_draw() const {
  constexpr std::int64_t kChangesMin = 16;
  return addresses_.size() > 1 && options_.ttl > kernel().now() / kChangesMin
             ? "the cached answers of DNS"
             : "";
}

void declare(Measures<Dns>& measures) {
  measures.total("lookups", "lookups", [](const Dns& dns) { return Reading(dns.lookups_); })
      .of_run()
      .help("questions of resolvers whose answer had expired");
}

}  // namespace napkin::components
