#include "sim/model/resource_forecast.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/durations.h"
#include "sim/model/forecast.h"
#include "sim/model/request_mix.h"
#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

constexpr double kBitsPerByte = 8;

using Use = Profile::Use;

double instances_of(const ScenarioPlan::Part& part, std::size_t group = 0) {
  const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
  return servers.empty() ? 1 : static_cast<double>(servers[group].instances);
}

class Forecaster {
 public:
  explicit Forecaster(const Traffic& traffic)
      : traffic_(traffic),
        plan_(traffic.plan()),
        durations_(traffic, Durations::Unknown::kNever),
        mix_(traffic) {}

  ResourceForecasts run() && {
    for (std::size_t index = 0; index < traffic_.operations().size(); ++index) {
      const Traffic::Operation& operation = traffic_.operations()[index];
      if (operation.requests > 0 && operation.requests < Traffic::kEndless) {
        add_own(index);
        for (const Traffic::Callee& callee : operation.callees) {
          add_call(operation, callee);
        }
      }
    }
    for (const Traffic::Source& source : traffic_.sources()) {
      const Traffic::Operation& called = traffic_.operations()[source.callee];
      add_reply(called, source.part->region, source.per_second);
      if (!source.profile->pool) {
        name_client_pool(*source.part, *called.part);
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
      forecast.load = forecast.hold_ns / 1e9 / forecast.capacity;
      forecast.hold_ns /= forecast.requests_per_second;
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
  void add(const std::string& name,
           const std::string& key,
           double capacity,
           double rate,
           std::optional<double> hold_ns) {
    if (!hold_ns) {
      add_once(result_.unknown, name);
    } else if (rate > 0 && *hold_ns > 0) {
      ResourceForecast& sum =
          sums_.try_emplace(name + key, ResourceForecast{.name = name, .capacity = capacity})
              .first->second;
      sum.requests_per_second += rate;
      sum.hold_ns += rate * *hold_ns;
    }
  }

  /// Nothing if arithmetic cannot know it.
  [[nodiscard]] std::optional<double> round_trip_of(const Traffic::Callee& callee) const {
    return durations_.is_exact(callee.operation)
               ? std::optional(durations_.round_trip(callee.region, callee.operation))
               : std::nullopt;
  }

  void add_limit(const ScenarioPlan::Part& part,
                 const Profile::Limit& limit,
                 const std::string& key,
                 double rate,
                 std::optional<double> hold_ns) {
    const double capacity = limit.size * (limit.is_of_instance ? instances_of(part) : 1);
    add(part.name + "." + limit.name, key, capacity, rate, hold_ns);
  }

  /// `group` is an index of `Profile::servers`.
  void add_card(const ScenarioPlan::Part& part, double rate, double bytes, std::size_t group = 0) {
    for (const Profile::Limit& limit : part.plan.profile.limits) {
      add(part.name + "." + limit.name,
          group == 0 ? "" : " " + part.plan.profile.servers[group].role,
          instances_of(part, group),
          rate,
          limit.use == Use::kBytes ? limit.each * bytes : 0);
    }
  }

  /// Only a run shows which copy of a store in several regions answers.
  void add_reply(const Traffic::Operation& called, std::size_t to, double rate) {
    if (called.part->spread.empty() || called.part->plan.profile.data_keys.empty()) {
      add_line(called.part->region, to, rate, mix_.reply_bytes(called));
    }
  }

  void add_line(std::size_t from, std::size_t to, double rate, double bytes) {
    const double bandwidth = from == to ? 0 : line_between(plan_, from, to).bandwidth_bps;
    if (bandwidth > 0) {
      add(fmt::format("links.{}_to_{}.network", plan_.regions[from].name, plan_.regions[to].name),
          "",
          1,
          rate,
          1e9 * kBitsPerByte * bytes / bandwidth);
    }
  }

  void add_work_limits() {
    for (const ForecastLoad& load : forecast_loads(traffic_)) {
      const double paused_ns =
          load.part->plan.profile.pause_ns() * static_cast<double>(load.servers->each);
      for (const Profile::Limit& limit : load.part->plan.profile.limits) {
        if (limit.use == Use::kWork && load.requests_per_second > 0 &&
            load.requests_per_second < Traffic::kEndless) {
          add(load.part->name + "." + limit.name,
              " " + load.servers->role,
              limit.size * static_cast<double>(load.servers->instances),
              load.requests_per_second,
              1e9 * load.work_seconds_per_second / load.requests_per_second - paused_ns);
        }
      }
    }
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
          rates[{callee.operation, *call.constant_key}] +=
              caller.requests * call.times * callee.share;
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
            rates[{callee.operation, row.second}] += rate * call.times * callee.share;
          }
        }
      }
    }
    for (const auto& [name, rate] : busiest) {
      const ScenarioPlan::Part& part = *plan_.find_part(name);
      if (const auto* const lock =
              find_in(part.plan.profile.limits, Use::kNamedRow, &Profile::Limit::use)) {
        add_limit(part, *lock, "", rate, lock->each);
      }
    }
  }

  /// The time for which a request takes a unit of a limit of its component.
  [[nodiscard]] std::optional<double> hold_of(const Profile::Limit& limit,
                                              std::size_t index) const {
    const Traffic::Operation& operation = traffic_.operations()[index];
    const std::vector<Profile::Servers>& servers = operation.part->plan.profile.servers;
    const double serial = operation.profile->serial_ns;
    if (limit.use == Use::kRequest) {
      return durations_.is_exact(index) ? std::optional(durations_.mean_duration(index))
                                        : std::nullopt;
    }
    if (limit.use == Use::kSerialWork && serial > 0 && !servers.empty()) {
      double work = 0;
      for (const Profile::Work& piece : operation.profile->works) {
        work += piece.times * piece.time.mean();
      }
      return serial + (work - serial) / static_cast<double>(servers.front().each);  // Amdahl's law
    }
    return limit.use == Use::kFixed || limit.use == Use::kPause ? limit.each : 0;
  }

  void add_own(std::size_t index) {
    const Traffic::Operation& operation = traffic_.operations()[index];
    for (const Profile::Limit& limit : operation.part->plan.profile.limits) {
      add_limit(*operation.part, limit, "", operation.requests, hold_of(limit, index));
    }
    const std::vector<Profile::Work>& works = operation.profile->works;
    add_card(*operation.part,
             operation.requests,
             mix_.reply_bytes(operation),
             works.empty() ? 0 : works.front().servers);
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
    add_card(part, operation.requests * copies, bytes);
    for (std::size_t to = 0; part.plan.profile.servers.size() > 1 && to < plan_.regions.size();
         ++to) {
      add_line(part.region, to, operation.requests * (copies + 1) * share_in(part, to), bytes);
    }
  }

  /// The section `client` of the callee may give the caller a pool, which no profile has. Users do
  /// not share that of a product.
  void name_client_pool(const ScenarioPlan::Part& caller, const ScenarioPlan::Part& callee) {
    const Node client = callee.node.at("client");
    const Node pool = client.at("connections");
    if (!pool || pool.is_null() || pool.at("multiplex").text() == "true" ||
        (caller.plan.profile.load && !client.at("like") &&
         pool.mark().origin() == Origin::kProduct)) {
      return;
    }
    const std::string name =
        pool.at("name") ? pool.at("name").text() : "connections_" + callee.name;
    add_once(result_.unknown, caller.name + "." + name);
  }

  void add_call(const Traffic::Operation& caller, const Traffic::Callee& callee) {
    const Profile::Call& call = caller.profile->calls[callee.call];
    const Traffic::Operation& called = traffic_.operations()[callee.operation];
    const double rate = caller.requests * call.times * callee.share;
    for (const Profile::Limit& limit : call.limits) {
      const std::string key =
          limit.is_shared ? "" : fmt::format(" {} {}", caller.profile->name, callee.call);
      const bool is_known = call.times > 0 && limit.use != Use::kUnknown;
      add_limit(*caller.part, limit, key, rate, is_known ? round_trip_of(callee) : std::nullopt);
    }
    if (!call.pool) {
      name_client_pool(*caller.part, *called.part);
    }
    const double bytes = mix_.request_bytes(caller, callee);
    add_card(*caller.part, rate, bytes);
    add_line(callee.region, called.part->region, rate, bytes);
    add_reply(called, callee.region, call.is_awaited ? rate : 0);
  }

  const Traffic& traffic_;
  const ScenarioPlan& plan_;
  Durations durations_;
  RequestMix mix_;
  std::map<std::string, ResourceForecast> sums_;  // `hold_ns` is the sum for a second
  ResourceForecasts result_;
};

}  // namespace

ResourceForecasts forecast_resources(const Traffic& traffic) {
  return Forecaster(traffic).run();
}

}  // namespace napkin
