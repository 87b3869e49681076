#include "models/components/dns.h"

#include <algorithm>

#include "models/common/client/callee.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Dns> registration;

}  // namespace

void declare(Declaration<Dns::Options>& keys) {
  using Options = Dns::Options;
  keys.about(
      "A name with an address in several places. Each user's resolver keeps an answer for the time "
      "to live, and the user calls that place");
  keys.list_of("to", &Options::to, values::call_reference())
      .required()
      .at_least(1)
      .help("the same operation in each place, such as [site.east.get, site.west.get]");
  keys.choice<Dns::Answer>(
          "answer",
          &Options::answer,
          {{"nearest", Dns::Answer::kNearest}, {"weighted", Dns::Answer::kWeighted}})
      .otherwise("nearest")
      .help(
          "which address resolvers get: one in the place with the lowest latency, or in a random "
          "place "
          "by weight");
  keys.list_of("weights", &Options::weights, values::count<std::int64_t>().at_most("1M"))
      .help("with weighted: weight of each place, in order; default: 1");
  keys.duration("ttl", &Options::ttl)
      .more_than("0s")
      .otherwise("60s")
      .help("how long a resolver keeps an answer");
  keys.count("resolvers", &Options::resolvers)
      .at_least(1)
      .at_most(100000)
      .otherwise("100")
      .help("resolvers, such as those of internet providers; each serves a share of the users");
  keys.object("check", &Options::check).otherwise("{}").help("health checks of each address");
  keys.check([](const Options& options, const KeyPlaces& places) {
    if (!options.weights.empty() && options.weights.size() != options.to.size()) {
      places.error("weights", "expected one weight for each place in to");
    }
    for (const CallReference& reference : options.to) {
      if (reference.operation != options.to.front().operation) {
        places.error("to", "expected the same operation in each place");
      }
    }
    options.check.check_call(options.to, places);
  });
}

Profile Dns::profile(const Options& options) {
  Profile profile;
  if (options.to.empty()) {
    return profile;  // the scenario has a mistake
  }
  Profile::Operation& operation = profile.operations.emplace_back();
  operation.name = options.to.front().operation;
  operation.forwards_reply = true;
  const double share = 1 / static_cast<double>(options.to.size());
  for (const CallReference& place : options.to) {
    operation.calls.push_back({.to = place, .times = share, .certain = false});
    if (const std::optional<CallReference>& call = options.check.call) {
      profile.sources.push_back({.to = {place.component, call->operation, call->node},
                                 .per_second = 1 / to_seconds(options.check.every)});
    }
  }
  return profile;
}

Dns::Dns(const ComponentContext& context, const Options& options)
    : Component(context),
      options_(options),
      random_(random("answers")),
      resolvers_(static_cast<std::size_t>(options.resolvers)) {
  Host::Options host;
  host.name = name();
  add_host(host);
}

Dns::~Dns() = default;

void Dns::connect(const Directory& directory) {
  for (std::size_t place = 0; place < options_.to.size(); ++place) {
    const CallTarget target = directory.resolve(options_.to[place]);
    const Region& there = target.component->region();
    const double distance =
        &there == &region() ? 0 : region().line_to(there.id()).options.latency.mean();
    const double weight =
        options_.weights.empty() ? 1 : static_cast<double>(options_.weights[place]);
    if (auto* const callee = dynamic_cast<Callee*>(target.component)) {
      const bool evades = options_.check.fail_open_below <= 0.01;
      callee->note_caller(evades, evades);
    }
    const std::vector<Endpoint*>& servers = target.component->endpoints();
    for (Endpoint* const server : servers) {
      addresses_.push_back({.server = server,
                            .distance = distance,
                            .weight = weight / static_cast<double>(servers.size())});
    }
  }
  checker_ = std::make_unique<HealthChecker>(
      *hosts().front(), options_.check.rules(), options_.check.operation(directory));
  for (Address& address : addresses_) {
    checker_->watch(*address.server, [this, &address](bool is_up) { on_check(address, is_up); });
  }
}

void Dns::on_check(Address& address, bool is_up) {
  if (address.is_up == is_up) {
    return;
  }
  const bool failed_open = fails_open();
  address.is_up = is_up;
  record_decision(
      region(), is_up ? DecisionType::kReturned : DecisionType::kEjected, address.server->host());
  if (!failed_open && fails_open()) {
    record_decision(region(), DecisionType::kFailedOpen, *hosts().front());
  }
}

/// If no address passes its checks, the checks are probably at fault.
bool Dns::fails_open() const {
  const auto up = static_cast<double>(std::ranges::count_if(addresses_, &Address::is_up));
  return up == 0 || up / static_cast<double>(addresses_.size()) < options_.check.fail_open_below;
}

/// The answer of the name server: an address that passes its checks, or any if it fails open.
Dns::Address& Dns::choose() {
  const bool takes_all = fails_open();
  std::vector<Address*> known;
  for (Address& address : addresses_) {
    if (address.is_up || takes_all) {
      known.push_back(&address);
    }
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

Endpoint* Dns::route(const Request& request, Host& caller, const Endpoint*) {
  if (&caller.region() != &region()) {
    has_distant_callers_ = true;
    return nullptr;
  }
  if (addresses_.empty()) {
    return nullptr;
  }
  Resolver& resolver = resolvers_[request.user % resolvers_.size()];
  const Time now = kernel().now();
  if (now >= resolver.expires) {
    // Other callers have asked before the start of the run, so the first answer expires earlier.
    const double left = resolver.answer == nullptr ? random_.uniform() : 1;
    resolver.answer = &choose();
    resolver.expires =
        add_checked(now, Law::to_duration(left * static_cast<double>(options_.ttl.count())));
    ++lookups_;
  }
  return resolver.answer->server;
}

void Dns::report_warnings(std::vector<std::string>& warnings) const {
  if (addresses_.empty()) {
    warnings.push_back(name() + " has no address, so all calls fail; name servers in its key to");
  }
  if (has_distant_callers_) {
    warnings.push_back(name() +
                       " has callers in other regions, which get no answer; list these "
                       "regions in its key regions");
  }
}

void declare(Measures<Dns>& measures) {
  measures.total("lookups", "lookups", [](const Dns& dns) { return Reading(dns.lookups_); })
      .of_run()
      .help("questions of resolvers whose answer had expired");
}

}  // namespace napkin::components
