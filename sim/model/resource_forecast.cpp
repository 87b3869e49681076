#include "sim/model/resource_forecast.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/core_waits.h"
#include "sim/model/durations.h"
#include "sim/model/forecast.h"
#include "sim/model/request_mix.h"
#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

constexpr double kBitsPerByte = 8;

using Use = Profile::Use;

/// The mean time for which a request takes a unit.
struct HoldTime {
  double ns = 0;
  double queued_ns = ns;  ///< with its waits for cores
  Leeway bound{};
};

/// Turns the sums of a second into means. Balancers and the resource itself smooth the arrivals, so
/// long waits are uncertain, and leave only a bound.
void complete(ResourceForecast& sum) {
  constexpr double kWaitShareMax = 0.2;
  constexpr double kWaitPointsMax = 0.05;
  sum.load = sum.hold_ns / 1e9 / sum.capacity;
  sum.hold_ns /= sum.requests_per_second;
  sum.wait_ns /= sum.requests_per_second;
  if (sum.busy() >= 1 ||
      sum.busy() - sum.load > std::max(kWaitShareMax * sum.load, kWaitPointsMax)) {
    sum.bound |= {.may_be_more = sum.load < 1};
    sum.wait_ns = 0;
  }
}

class Forecaster {
 public:
  Forecaster(const Traffic& traffic, const KeyFlows& flows)
      : traffic_(traffic),
        plan_(traffic.plan()),
        flows_(flows),
        durations_(traffic, Durations::Unknown::kNever),
        queued_(traffic, Durations::Unknown::kNever, waits_for_cores(traffic)),
        mix_(traffic) {}

  ResourceForecasts run() && {
    for (std::size_t index = 0; index < traffic_.operations().size(); ++index) {
      const Traffic::Operation& operation = traffic_.operations()[index];
      if (operation.requests > 0 && operation.requests < Traffic::kEndless) {
        add_own(index);
        add_blocks(index);
        for (const Traffic::Callee& callee : operation.callees) {
          add_call(operation, callee);
        }
      }
    }
    for (const Traffic::Source& source : traffic_.sources()) {
      const Traffic::Operation& called = traffic_.operations()[source.callee];
      add_reply(called, source.part->region, {source.per_second});
      add_machine_cards(
          *source.part, *called.part, {source.per_second}, source.profile->bytes.mean());
      add_machine_cards(*called.part, *source.part, {source.per_second}, mix_.reply_bytes(called));
      if (!source.profile->pool) {
        add_client_pool(*source.part,
                        called,
                        {source.per_second},
                        round_trip_of(source.part->region, source.callee));
      }
    }
    for (const ScenarioPlan::Part& part : plan_.parts) {
      for (const Profile::Limit& limit : part.plan.profile.limits) {
        if (limit.use == Use::kUnknown) {
          add_once(result_.unknown, part.name + "." + limit.name);
        }
      }
    }
    add_work_limits();
    add_row_locks();
    for (auto& [key, forecast] : sums_) {
      complete(forecast);
      if (std::ranges::count(result_.unknown, forecast.name) == 0) {
        result_.known.push_back(std::move(forecast));
      }
    }
    const auto is_outside = [this](const std::string& name) {
      const ScenarioPlan::Part* const part = plan_.find_part(name.substr(0, name.rfind('.')));
      return part != nullptr && !is_in_system(*part);
    };
    std::erase_if(result_.unknown, is_outside);
    std::erase_if(result_.known, [&](const ResourceForecast& one) { return is_outside(one.name); });
    return std::move(result_);
  }

 private:
  /// Sums the demand for a resource. `key` tells resources with one name apart.
  void add(const ResourceForecast& resource,
           const std::string& key,
           Frequency rate,
           const std::optional<HoldTime>& hold) {
    if (!hold) {
      add_once(result_.unknown, resource.name);
    } else if (rate.times > 0 && hold->ns > 0) {
      ResourceForecast& sum = sums_.try_emplace(resource.name + key, resource).first->second;
      sum.requests_per_second += rate.times;
      sum.hold_ns += rate.times * hold->ns;
      sum.wait_ns += rate.times * (hold->queued_ns - hold->ns);
      sum.bound |= rate.bound | hold->bound;
    }
  }

  /// `group` is an index of `Profile::servers`.
  [[nodiscard]] ResourceForecast resource_of(const ScenarioPlan::Part& part,
                                             const Profile::Limit& limit,
                                             std::size_t group = 0) const {
    const Frequency instances =
        limit.is_of_instance ? traffic_.instances(part, group) : Frequency{1};
    return {.name = part.name + "." + limit.name,
            .capacity = limit.size * instances.times,
            .part = &part,
            .resource = limit.name,
            .bound = instances.bound.opposite(),
            .rejects = limit.use == Use::kFixed || (limit.node && limit.key.empty())};
  }

  /// Nothing if arithmetic cannot know it.
  [[nodiscard]] std::optional<HoldTime> round_trip_of(std::size_t region,
                                                      std::size_t operation) const {
    return durations_.is_exact(operation)
               ? std::optional(HoldTime{durations_.round_trip(region, operation),
                                        queued_.round_trip(region, operation),
                                        durations_.bound(operation)})
               : std::nullopt;
  }

  /// `way` is kBytes or kBytesIn.
  void add_card(Use way,
                const ScenarioPlan::Part& part,
                Frequency rate,
                double bytes,
                std::size_t group = 0) {
    for (const Profile::Limit& limit : part.plan.profile.limits) {
      if (limit.use == way) {
        add(resource_of(part, limit, group),
            group == 0 ? "" : " " + part.plan.profile.servers[group].role,
            rate,
            HoldTime{limit.each * bytes});
      }
    }
  }

  /// Messages within one machine do not use its card.
  void add_machine_cards(const ScenarioPlan::Part& from,
                         const ScenarioPlan::Part& to,
                         Frequency rate,
                         double bytes) {
    for (const auto& [way, own, other] :
         {std::tuple(Use::kBytes, &from, &to), {Use::kBytesIn, &to, &from}}) {
      for (const std::size_t index : own->machines) {
        const ScenarioPlan::Part& machine = plan_.parts[index];
        const double inside = std::ranges::count(other->machines, index) > 0
                                  ? 1 / traffic_.instances(machine).times
                                  : 0;
        add_card(way,
                 machine,
                 {rate.times * share_in(*own, machine.region) * (1 - inside), rate.bound},
                 bytes);
      }
    }
  }

  /// Only a run shows which copy of a store in several regions answers.
  void add_reply(const Traffic::Operation& called, std::size_t to, Frequency rate) {
    if (called.part->spread.empty() || called.part->plan.profile.data_keys.empty()) {
      add_line(called.part->region, to, rate, mix_.reply_bytes(called));
    }
  }

  void add_line(std::size_t from, std::size_t to, Frequency rate, double bytes) {
    const double bandwidth = from == to ? 0 : line_between(plan_, from, to).bandwidth_bps;
    if (bandwidth > 0) {
      add({line_name(plan_, from, to)}, "", rate, HoldTime{1e9 * kBitsPerByte * bytes / bandwidth});
    }
  }

  void add_work_limits() {
    for (const ForecastLoad& load : forecast_loads(traffic_)) {
      const double paused_ns = load.part->plan.profile.pause_ns() * static_cast<double>(load.each);
      for (const Profile::Limit& limit : load.part->plan.profile.limits) {
        if (limit.use == Use::kWork && load.requests_per_second > 0 &&
            load.requests_per_second < Traffic::kEndless) {
          const auto group =
              static_cast<std::size_t>(load.servers - load.part->plan.profile.servers.data());
          add(resource_of(*load.part, limit, group),
              " " + load.servers->role,
              {load.requests_per_second, load.work_bound},
              HoldTime{1e9 * load.work_seconds_per_second / load.requests_per_second - paused_ns});
        }
      }
    }
  }

  /// The requests with the most popular key.
  [[nodiscard]] Frequency of_hottest_key(Frequency rate, const KeyMix& keys) const {
    constexpr double kFew = 0.01;
    return {rate.times * traffic_.key_space().hottest_share(keys),
            rate.bound | Leeway{.may_be_more = keys.shares.back() > kFew}};
  }

  /// Requests per second, by operation and constant key.
  using KeyRates = std::map<std::pair<std::size_t, double>, double>;

  [[nodiscard]] KeyRates first_constant_keys() const {
    KeyRates rates;
    for (const Traffic::Source& source : traffic_.sources()) {
      if (source.profile->constant_key) {
        rates[{source.callee, *source.profile->constant_key}] += source.per_second;
      }
    }
    for (const Traffic::Operation& caller : traffic_.operations()) {
      for (const Traffic::Callee& callee : caller.callees) {
        if (const Profile::Call& call = caller.profile->calls[callee.call]; call.constant_key) {
          rates[{callee.operation, *call.constant_key}] += caller.requests * callee.calls;
        }
      }
    }
    return rates;
  }

  /// Follows the keys that calls pass on. The busiest row stands for its store.
  void add_row_locks() {
    constexpr int kCallsDeep = 32;
    KeyRates locked;
    KeyRates rates = traffic_.is_finite() ? first_constant_keys() : KeyRates();
    std::map<std::string, double> busiest;
    for (int depth = 0; depth < kCallsDeep; ++depth) {
      for (const auto& [row, rate] : std::exchange(rates, {})) {
        const Traffic::Operation& operation = traffic_.operations()[row.first];
        double& most = busiest[operation.part->name];
        most = std::max(most, locked[row] += operation.profile->locks_row ? rate : 0);
        for (const Traffic::Callee& callee : operation.callees) {
          if (const Profile::Call& call = operation.profile->calls[callee.call]; call.passes_key) {
            rates[{callee.operation, row.second}] += rate * callee.calls;
          }
        }
      }
    }
    for (const auto& [name, rate] : busiest) {
      const ScenarioPlan::Part& part = *plan_.find_part(name);
      if (const auto* const lock =
              find_in(part.plan.profile.limits, Use::kNamedRow, &Profile::Limit::use)) {
        add_named_row(resource_of(part, *lock), rate, lock->each);
      }
    }
  }

  /// The row competes with the most popular stated one, which may be the same.
  void add_named_row(const ResourceForecast& lock, double rate, double hold_ns) {
    constexpr double kRounding = 1.001;
    std::erase_if(sums_, [&](const auto& sum) {
      return sum.second.name == lock.name && sum.second.requests_per_second <= kRounding * rate;
    });
    const auto is_same = [&lock](const auto& sum) { return sum.second.name == lock.name; };
    if (std::ranges::none_of(sums_, is_same)) {
      add(lock, "", {rate}, HoldTime{hold_ns});
    }
  }

  /// The time for which a request takes a unit of a limit of its component.
  [[nodiscard]] std::optional<HoldTime> hold_of(const Profile::Limit& limit,
                                                std::size_t index) const {
    const Traffic::Operation& operation = traffic_.operations()[index];
    const std::vector<Profile::Servers>& servers = operation.part->plan.profile.servers;
    const double serial = operation.profile->serial_ns;
    if (limit.use == Use::kRequest) {
      return durations_.is_exact(index) ? std::optional(HoldTime{durations_.mean_duration(index),
                                                                 queued_.mean_duration(index),
                                                                 durations_.bound(index)})
                                        : std::nullopt;
    }
    if (limit.use == Use::kSerialWork && serial > 0 && !servers.empty()) {
      double work = 0;
      for (const Profile::Work& piece : operation.profile->works) {
        work += piece.times * piece.time.mean();
      }
      // Amdahl's law
      return HoldTime{serial + (work - serial) / static_cast<double>(servers.front().each)};
    }
    return HoldTime{limit.use == Use::kFixed || limit.use == Use::kPause ? limit.each : 0};
  }

  /// Any write to a stated row locks it, so only a lock that may matter gets a forecast.
  void add_hottest_row(const Profile::Limit& limit, std::size_t index) {
    constexpr double kIdleLock = 0.001;
    const Traffic::Operation& operation = traffic_.operations()[index];
    const KeyMix& keys = flows_.keys(operation);
    Frequency hottest = of_hottest_key({operation.requests, operation.bound}, keys);
    if (limit.use == Use::kNamedRow) {
      const auto rows = static_cast<double>(operation.profile->stated_rows);
      hottest.times = operation.requests * traffic_.key_space().hottest_share(keys, rows);
      if (hottest.times * limit.each / 1e9 < kIdleLock) {
        return;
      }
    }
    const double wait_ns = queued_.mean_duration(index) - durations_.mean_duration(index);
    add(resource_of(*operation.part, limit),
        " " + operation.profile->name,
        hottest,
        hottest.times > 0
            ? std::optional(HoldTime{limit.each, limit.each + wait_ns, durations_.bound(index)})
            : std::nullopt);
  }

  void add_own(std::size_t index) {
    const Traffic::Operation& operation = traffic_.operations()[index];
    const Frequency rate{operation.requests, operation.bound};
    for (const Profile::Limit& limit : operation.part->plan.profile.limits) {
      if ((limit.use == Use::kAnyRow || limit.use == Use::kNamedRow) &&
          operation.profile->locks_row) {
        add_hottest_row(limit, index);
      } else {
        const double share = limit.saves_for > Duration{0} ? operation.saved_share : 1;
        add(resource_of(*operation.part, limit),
            "",
            {share * rate.times, rate.bound},
            hold_of(limit, index));
      }
    }
    const std::vector<Profile::Work>& works = operation.profile->works;
    const std::size_t group = works.empty() ? 0 : works.front().servers;
    add_card(Use::kBytes, *operation.part, rate, mix_.reply_bytes(operation), group);
    add_card(Use::kBytesIn, *operation.part, rate, mix_.request_bytes(operation), group);
    if (operation.profile->copies_sent > 0) {
      add_copies(operation);
    }
  }

  /// Primaries send the copies from their region to that of each replica. The other stores spread
  /// this work over all instances, and only a run shows their lines.
  void add_copies(const Traffic::Operation& operation) {
    const ScenarioPlan::Part& part = *operation.part;
    const double copies = operation.profile->copies_sent;
    const double bytes = std::max(mix_.request_bytes(operation), operation.profile->copy_bytes);
    const Frequency rate{operation.requests * copies, operation.bound};
    add_card(Use::kBytes, part, rate, bytes);
    add_card(Use::kBytesIn, part, rate, bytes, part.plan.profile.servers.size() > 1 ? 1 : 0);
    for (std::size_t to = 0; part.plan.profile.servers.size() > 1 && to < plan_.regions.size();
         ++to) {
      add_line(part.region,
               to,
               {operation.requests * (copies + 1) * share_in(part, to), operation.bound},
               bytes);
    }
  }

  void add_blocks(std::size_t index) {
    const Traffic::Operation& operation = traffic_.operations()[index];
    for (const Profile::Block& block : operation.profile->blocks) {
      const Profile::Limit& limit =
          *find_in(operation.part->plan.profile.limits, block.limit, &Profile::Limit::name);
      const auto [entries, keys] = flows_.flow(operation, block.entry);
      Frequency rate{operation.requests * entries.times, operation.bound | entries.bound};
      rate = limit.use == Use::kBlockOfKey ? of_hottest_key(rate, keys) : rate;
      std::optional<HoldTime> hold;
      if (rate.times > 0 && durations_.is_exact(index)) {
        hold = HoldTime{durations_.time_in(index, block.lane) / entries.times,
                        queued_.time_in(index, block.lane) / entries.times,
                        durations_.bound(index)};
      }
      if (rate.times > 0 || rate.bound.may_be_more) {
        add(resource_of(*operation.part, limit), "", rate, hold);
      }
    }
  }

  /// With a pool for each shard or server, a mean one stands for those with the same role.
  void add_limit(const ResourceForecast& resource,
                 std::string use,
                 Profile::PoolScope scope,
                 const Traffic::Operation& called,
                 Frequency rate,
                 const std::optional<HoldTime>& hold) {
    const Profile& store = called.part->plan.profile;
    if (scope != Profile::PoolScope::kComponent && !store.instance_steps.empty() &&
        store.instance_steps.front().name == "shard") {
      const std::vector<Profile::Work>& works = called.profile->works;
      const std::size_t role =
          scope == Profile::PoolScope::kServer && !works.empty() ? works.front().servers : 0;
      rate.times /= static_cast<double>(store.servers[role].instances);
      use += store.servers[role].role;
    }
    add(resource, use, rate, hold);
  }

  /// The section `client` of the callee may give the caller a pool. Users do not share that of a
  /// product.
  void add_client_pool(const ScenarioPlan::Part& caller,
                       const Traffic::Operation& called,
                       Frequency rate,
                       const std::optional<HoldTime>& hold) {
    const ScenarioPlan::Part& callee = *called.part;
    std::optional<Profile::Limit> pool = callee.plan.profile.caller_pool;
    if (pool && !(caller.plan.profile.load && !callee.node.at("client").at("like") &&
                  pool->node.mark().origin() == Origin::kProduct)) {
      pool->name += pool->is_shared ? "" : "_" + callee.name;
      add_limit(resource_of(caller, *pool), "", pool->scope, called, rate, hold);
    }
  }

  /// Instances that share whole partitions are full when the one with the most of them is. If only
  /// a run shows the size of an autoscaled fleet, its workers are full at its largest one.
  [[nodiscard]] Frequency useful_instances(const Profile::Call& call,
                                           const ScenarioPlan::Part& callee) const {
    Frequency instances = traffic_.instances(callee);
    if (const Control* const scaler = autoscaler_of(plan_, callee.name);
        scaler != nullptr && instances.bound.may_be_more) {
      instances = {scaler->to, {.may_be_less = true}};
    }
    const auto* const partitions = find_in(call.limits, Use::kCallOfKey, &Profile::Limit::use);
    if (partitions != nullptr && partitions->size > instances.times) {
      instances.times = partitions->size / std::ceil(partitions->size / instances.times);
    }
    return instances;
  }

  void add_call(const Traffic::Operation& caller, const Traffic::Callee& callee) {
    const Profile::Call& call = caller.profile->calls[callee.call];
    const Traffic::Operation& called = traffic_.operations()[callee.operation];
    const Frequency rate{caller.requests * callee.calls, caller.bound | callee.frequency.bound};
    const std::optional<HoldTime> hold = rate.times == 0 && callee.frequency.bound.may_be_more
                                             ? std::nullopt
                                             : round_trip_of(callee.region, callee.operation);
    for (const Profile::Limit& limit : call.limits) {
      ResourceForecast resource = resource_of(*caller.part, limit);
      if (const Profile& fleet = called.part->plan.profile; limit.grows_with(fleet)) {
        const Frequency instances = useful_instances(call, *called.part);
        resource.capacity *= limit.size_for(fleet, instances.times) / limit.size;
        resource.bound |= instances.bound.opposite();
        resource.fleet = called.part;
      }
      Frequency own = rate;
      // Only a run shows which other keys share the unit of a popular one.
      constexpr double kUneven = 0.1;
      if (const Frequency hottest = of_hottest_key(rate, flows_.keys(caller));
          limit.use == Use::kCallOfKey &&
          hottest.times * (resource.capacity - 1) > kUneven * rate.times) {
        own = {std::max(hottest.times, rate.times / resource.capacity),
               rate.bound | Leeway{.may_be_more = true}};
        resource.capacity = 1;
      }
      add_limit(resource,
                limit.is_shared ? "" : fmt::format(" {} {}", caller.profile->name, callee.call),
                limit.scope,
                called,
                own,
                limit.use == Use::kUnknown ? std::nullopt : hold);
    }
    if (!call.pool && call.is_awaited &&
        find_in(call.limits, true, &Profile::Limit::is_shared) == nullptr) {
      add_client_pool(*caller.part, called, rate, hold);
    }
    const double bytes = mix_.request_bytes(caller, callee);
    add_card(Use::kBytes, *caller.part, rate, bytes);
    add_card(Use::kBytesIn,
             *caller.part,
             call.is_awaited ? rate : Frequency{},
             mix_.reply_bytes(called));
    add_machine_cards(*caller.part, *called.part, rate, bytes);
    add_machine_cards(
        *called.part, *caller.part, call.is_awaited ? rate : Frequency{}, mix_.reply_bytes(called));
    add_line(callee.region, called.part->region, rate, bytes);
    add_reply(called, callee.region, call.is_awaited ? rate : Frequency{});
  }

  const Traffic& traffic_;
  const ScenarioPlan& plan_;
  const KeyFlows& flows_;
  Durations durations_;
  Durations queued_;
  RequestMix mix_;
  std::map<std::string, ResourceForecast> sums_;  // the times are sums for a second
  ResourceForecasts result_;
};

}  // namespace

bool ResourceForecast::is_worth_telling() const {
  constexpr double kIdle = 0.01;
  return (servers || load >= kIdle) && requests_per_second < Traffic::kEndless;
}

std::string ResourceForecast::in_words() const {
  return servers ? servers->in_words()
                 : fmt::format("load {:.3g} at {}: {} requests a second need {} at once, it has {}",
                               load,
                               name,
                               in_digits(requests_per_second, 4),
                               in_digits(load * capacity, 3),
                               in_digits(capacity, 3));
}

std::string line_name(const ScenarioPlan& plan, std::size_t from, std::size_t to) {
  return fmt::format("links.{}_to_{}.network", plan.regions[from].name, plan.regions[to].name);
}

ResourceForecasts forecast_resources(const Traffic& traffic, const KeyFlows& flows) {
  return Forecaster(traffic, flows).run();
}

}  // namespace napkin
