// The keys of a name, and the components that they lead to.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "models/components/dns/dns.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

/// A name does not know which server has a key.
std::vector<std::string> operations_without_keys(const Profile& profile) {
  std::vector<std::string> names;
  for (const Profile::Operation& operation : profile.operations) {
    if (operation.shard_key == Profile::ShardKey::kNone) {
      names.push_back(operation.name);
    }
  }
  return names;
}

/// The destinations of an entry of `to`: a component, or one of its operations.
std::vector<Dns::Destination> destinations_of(const PartReference& entry,
                                              const HealthCheckKeys& check,
                                              const Neighbours& others) {
  std::vector<Neighbour> found = others.find_all(entry.name);
  const std::size_t dot = found.empty() ? entry.name.rfind('.') : std::string::npos;
  const std::string component = entry.name.substr(0, dot);
  const std::string operation = dot == std::string::npos ? "" : entry.name.substr(dot + 1);
  if (dot != std::string::npos) {
    found = others.find_all(component);
    if (const Neighbour* const near = find_in(found, 0.0, &Neighbour::distance)) {
      found = {*near};  // as for every other call
    }
  }
  if (found.empty()) {  // the check of all calls reports it
    return {{.component = {component, entry.node}, .operations = {operation}}};
  }
  return collected(found, [&](const Neighbour& other) {
    Dns::Destination destination{
        .component = {other.name, entry.node},
        .operations =
            operation.empty() ? operations_without_keys(*other.profile) : std::vector{operation},
        .weight = 1 / static_cast<double>(found.size()),
        .distance = other.distance,
        .has_check_call =
            check.call && other.profile->find_operation(check.call->operation) != nullptr};
    if (destination.operations.empty()) {
      others.diagnostics.error(
          entry.node,
          fmt::format("{} has no operation that any of its servers can answer", quote(entry.name)),
          "name a balancer or a service in front of it");
    }
    return destination;
  });
}

void check_call(const Dns::Options& options, const Neighbours& others) {
  const CallReference& call = *options.check.call;
  const std::vector<Neighbour> named = others.find_all(call.component);
  const auto is_checked = [&named](const Dns::Destination& one) {
    return one.has_check_call && find_in(named, one.component.name, &Neighbour::name) != nullptr;
  };
  if (std::ranges::none_of(options.destinations, is_checked)) {
    others.diagnostics.error(
        call.node,
        fmt::format("expected an operation of {}, found {}",
                    quote(options.destinations.front().component.name),
                    quote(call.text())),
        "a check goes to the instances of to; let their operation call other ones");
  }
}

}  // namespace

void declare(Declaration<Dns::Options>& keys) {
  using Options = Dns::Options;
  keys.about(
      "A name with addresses in several regions. Each user's resolver keeps an answer for the time "
      "to live, and the user calls that address");
  keys.list_of("to", &Options::to, values::part_reference())
      .required()
      .at_least(1)
      .help(
          "components with all their regions and operations, such as [front, push]; or single "
          "ones, such as [site.east.get, site.west.get]");
  keys.choice<Dns::Answer>(
          "answer",
          &Options::answer,
          {{"nearest", Dns::Answer::kNearest}, {"weighted", Dns::Answer::kWeighted}})
      .otherwise("nearest")
      .help("which address resolvers get: one with the lowest latency, or a random one by weight")
      .setting();
  keys.list_of("weights", &Options::weights, values::count<std::int64_t>().at_most("1M"))
      .help("with weighted: weight of each entry of to, in order; default: 1")
      .lumps(Lumping::kSteady);
  keys.duration("ttl", &Options::ttl)
      .more_than("0s")
      .otherwise("60s")
      .help("how long a resolver keeps an answer")
      .setting()
      .less("fault", "there are more lookups")
      .more("", "a dead address is used for longer")
      .usual("1s", "1d");
  keys.count("resolvers", &Options::resolvers)
      .at_least(1)
      .at_most(100000)
      .otherwise("100")
      .help("resolvers, such as those of internet providers; each serves a share of the users")
      .given()
      .lumps(Lumping::kSteady);
  keys.object("check", &Options::check).otherwise("{}").help("health checks of each address");
  keys.key("client", &Options::client, client_value())
      .help(
          "what callers do if their address fails; by default they keep it; with next_server or "
          "eject_for, they use the nearest other one");
  keys.check([](const Options& options, const KeyPlaces& places) {
    check_client(options.client, {}, places);
    if (!options.weights.empty() && options.weights.size() != options.to.size()) {
      places.error("weights", "expected one weight for each entry of to");
    }
  });
}

Dns::Options Dns::completed(Options options, const Neighbours& others) {
  for (std::size_t entry = 0; entry < options.to.size(); ++entry) {
    for (Destination& found : destinations_of(options.to[entry], options.check, others)) {
      found.weight *=
          entry < options.weights.size() ? static_cast<double>(options.weights[entry]) : 1;
      // Several operations of one component have the same addresses.
      const auto same = std::ranges::find_if(options.destinations, [&found](const auto& one) {
        return one.component.name == found.component.name && one.weight == found.weight;
      });
      if (same == options.destinations.end()) {
        options.destinations.push_back(std::move(found));
      } else {
        same->operations = joined(std::move(same->operations), found.operations);
      }
    }
  }
  if (options.check.call && !options.destinations.empty()) {
    check_call(options, others);
  }
  return options;
}

std::vector<std::size_t> Dns::Options::having(const std::string& operation) const {
  std::vector<std::size_t> indices;
  for (std::size_t index = 0; index < destinations.size(); ++index) {
    if (std::ranges::count(destinations[index].operations, operation) > 0) {
      indices.push_back(index);
    }
  }
  return indices;
}

std::vector<double> Dns::Options::shares_of(const std::vector<std::size_t>& indices) const {
  double nearest = HUGE_VAL;
  for (const std::size_t index : indices) {
    nearest = std::min(nearest, destinations[index].distance);
  }
  std::vector<double> shares = collected(indices, [&](std::size_t index) {
    constexpr double kLeast = 1e-9;  // a destination with the weight 0 is the last resort
    const Destination& one = destinations[index];
    return answer == Answer::kNearest && one.distance > nearest ? 0 : std::max(one.weight, kLeast);
  });
  const double sum = std::accumulate(shares.begin(), shares.end(), 0.0);
  for (double& share : shares) {
    share /= sum;
  }
  return shares;
}

Profile Dns::profile(const Options& options) {
  Profile profile;
  profile.spreads_users = true;
  profile.charges = {.monthly_item = "dns.zone", .left_out = "DNS queries and health checks"};
  std::vector<std::string> names;
  for (const Destination& destination : options.destinations) {
    for (const std::string& name : destination.operations) {
      add_once(names, name);
    }
    if (destination.has_check_call) {
      const CallReference& call = *options.check.call;
      profile.sources.push_back({.to = {destination.component.name, call.operation, call.node},
                                 .per_second = 1 / to_seconds(options.check.every)});
    }
  }
  for (const std::string& name : names) {
    Profile::Operation& operation = profile.operations.emplace_back();
    operation.name = name;
    operation.forwards_reply = true;
    const std::vector<std::size_t> indices = options.having(name);
    const std::vector<double> shares = options.shares_of(indices);
    for (std::size_t turn = 0; turn < indices.size(); ++turn) {
      const PartReference& to = options.destinations[indices[turn]].component;
      operation.calls.push_back(
          {.to = {to.name, name, to.node}, .times = shares[turn], .certain = false});
    }
  }
  return profile;
}

}  // namespace napkin::components
