// The load, calls and settings of clients, as far as they are known without a run.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "models/components/clients/clients.h"
#include "models/components/clients/devices.h"
#include "models/components/clients/request_kind.h"
#include "sim/component/constant_keys.h"
#include "sim/random/laws.h"

namespace napkin::components {

namespace {

/// The mean rate of the open loop. Peaks and changing rates do not count.
double mean_rate(const Clients::Options& options) {
  const ArrivalKeys& arrivals = *options.arrivals;
  if (arrivals.each_user) {
    return static_cast<double>(options.users.count) / to_seconds(*arrivals.each_user);
  }
  return arrivals.times * (arrivals.every
                               ? 1e9 / arrivals.every->mean()
                               : arrivals.poisson.value_or(arrivals.constant.value_or(0)));
}

bool is_regular(const ArrivalKeys& arrivals) {
  return arrivals.constant || arrivals.each_user ||
         (arrivals.every && arrivals.every->variance() == 0);
}

Law with_new_keys(const Law& keys, double share) {
  constexpr auto kFirst = static_cast<double>(Clients::kFirstNewKey);
  return share > 0 ? laws::mixture({keys, laws::uniform(kFirst, 2 * kFirst)}, {1 - share, share})
                   : keys;
}

std::vector<SettingInfo> settings_of(const Clients::Options& options) {
  if (options.population) {
    return {{"population", QuantityKind::kCount}};
  }
  if (!options.arrivals || options.arrivals->trace) {
    return {};
  }
  std::vector<SettingInfo> settings = {{"rate_factor", QuantityKind::kNumber}};
  if (options.arrivals->poisson || options.arrivals->constant) {
    settings.push_back({"rate", QuantityKind::kRate});
  }
  return settings;
}

std::optional<LoadShape> load_of(const Clients::Options& options) {
  if (options.population) {
    const auto users = static_cast<double>(*options.population);
    return LoadShape{.is_closed = true,
                     .scale_key = "population",
                     .scale = make_quantity(QuantityKind::kCount, users)};
  }
  if (!options.arrivals) {
    return std::nullopt;
  }
  LoadShape load = shape_of(*options.arrivals);
  for (const RequestKeys& request : options.requests) {
    load.mix.push_back(
        {request.name(), "requests[" + std::to_string(load.mix.size()) + "].share", request.share});
  }
  return load;
}

}  // namespace

Profile Clients::profile(const Options& options) {
  constexpr double kUserBytes = 2048;  // a waiting process
  Profile profile;
  profile.memory_needs = {
      {"population", static_cast<double>(options.population.value_or(0)) * kUserBytes}};
  add_operations(options.on, options.holds, {}, 1, profile);
  if (std::ranges::find(options.on, "deliver", &OnKeys::value_type::first) == options.on.end()) {
    profile.operations.push_back({.name = "deliver"});
  }
  const double rate = options.arrivals ? mean_rate(options) : 0;
  const bool is_poisson = options.arrivals && options.arrivals->poisson &&
                          options.arrivals->spikes.empty() && options.policy.is_single_try();
  const bool is_silent =
      options.arrivals && (options.arrivals->poisson || options.arrivals->constant) && rate == 0;
  const bool is_recorded = options.arrivals && options.arrivals->trace;
  const Law user_ids = laws::uniform(0, static_cast<double>(options.users.count));
  const auto add = [&](const CallReference& to,
                       const std::string& name,
                       double share,
                       const Law& bytes,
                       const std::optional<Law>& key) {
    profile.sources.push_back(
        {to,
         rate * share,
         is_poisson,
         pool_of(options.policy, to.component),
         share,
         bytes,
         is_silent || share == 0 ? std::nullopt : constant_of(key),
         is_recorded ? std::nullopt
                     : std::optional(with_new_keys(key.value_or(user_ids), options.new_share(key))),
         is_recorded ? std::nullopt : std::optional(user_ids),
         !key,
         options.think.value_or(Law()).mean(),
         options.arrivals && is_regular(*options.arrivals) && share == 1,
         options.new_keys.has_value(),
         (options.arrivals ? options.arrivals->every : options.think).value_or(Law()),
         options.arrivals && is_regular(*options.arrivals)});
    profile.measured.push_back(name);
    for (Profile::Limit& limit : limits_of(options.policy, to.component)) {
      limit.use = Profile::Use::kUnknown;
      profile.limits.push_back(std::move(limit));
    }
  };
  if (options.calls) {
    add(*options.calls, options.calls->operation, 1, options.bytes, options.key);
  }
  for (const RequestKeys& request : options.requests) {
    add(request.call,
        request.name(),
        request.share,
        request.bytes,
        request.key ? request.key : options.key);
  }
  for (const Profile::Operation& operation : profile.operations) {
    profile.measured.push_back(operation.name);
  }
  profile.separate_users = options.users.is_default ? 0 : options.users.count;
  profile.settings = settings_of(options);
  profile.load = load_of(options);
  return profile;
}

}  // namespace napkin::components
