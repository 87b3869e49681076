#include "sim/model/resource_forecast.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/forecast.h"
#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

constexpr double kBitsPerByte = 8;

double instances_of(const ScenarioPlan::Part& part) {
  const std::vector<Profile::Servers>& servers = part.plan.profile.servers;
  return servers.empty() ? 1 : static_cast<double>(servers.front().instances);
}

class Forecaster {
 public:
  explicit Forecaster(const Traffic& traffic) : traffic_(traffic), plan_(traffic.plan()) {}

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
      add_line(
          called.part->region, source.part->region, source.per_second, called.profile->reply_bytes);
    }
    for (const ScenarioPlan::Part& part : plan_.parts) {
      for (const std::string& name : part.plan.profile.other_resources) {
        add_once(result_.unknown, part.name + "." + name);
      }
      for (const char* const key : {"disk", "disk_credits"}) {
        if (part.node.at(key)) {
          add_once(result_.unknown, part.name + "." + key);
        }
      }
    }
    add_work_limits();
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

  /// The mean time of a request without waiting; nothing if arithmetic cannot know it.
  std::optional<double> duration_of(std::size_t index) {
    const auto [known, is_new] = durations_.try_emplace(index);  // a loop of calls finds nothing
    const Traffic::Operation& operation = traffic_.operations()[index];
    if (!is_new || operation.profile->overlaps) {
      return known->second;
    }
    double time = operation.profile->delay_ns;
    for (const Profile::Work& work : operation.profile->works) {
      // The copies of a key work at the same time.
      const bool has_copies = operation.profile->shard_key != Profile::ShardKey::kNone;
      time += work.in_order
                  ? 0
                  : work.time.mean() * (has_copies ? std::min(work.times, 1.0) : work.times);
    }
    for (const Traffic::Callee& callee : operation.callees) {
      const Profile::Call& call = operation.profile->calls[callee.call];
      if (call.is_awaited && call.times > 0) {
        const std::optional<double> took = round_trip_of(callee);
        if (!took) {
          return std::nullopt;
        }
        // The calls to all shards of a store run at the same time.
        time += std::min(callee.share, 1.0) * call.times * *took;
      }
    }
    return known->second = time;
  }

  std::optional<double> round_trip_of(const Traffic::Callee& callee) {
    const std::optional<double> time = duration_of(callee.operation);
    const std::size_t region = traffic_.operations()[callee.operation].part->region;
    return time ? std::optional(*time +
                                2 * line_between(plan_, callee.region, region).latency.mean())
                : std::nullopt;
  }

  void add_card(const ScenarioPlan::Part& part, double rate, double bytes) {
    const double bandwidth = part.plan.profile.bandwidth_bps;
    if (bandwidth > 0) {
      add(part.name + ".network",
          "",
          instances_of(part),
          rate,
          1e9 * kBitsPerByte * bytes / bandwidth);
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
          load.part->plan.profile.pause_ns * static_cast<double>(load.servers->each);
      for (const Profile::Limit& limit : load.part->plan.profile.work_limits) {
        if (load.requests_per_second > 0 && load.requests_per_second < Traffic::kEndless) {
          add(load.part->name + "." + limit.name,
              " " + load.servers->role,
              limit.size * static_cast<double>(load.servers->instances),
              load.requests_per_second,
              1e9 * load.work_seconds_per_second / load.requests_per_second - paused_ns);
        }
      }
    }
  }

  void add_own(std::size_t index) {
    const Traffic::Operation& operation = traffic_.operations()[index];
    const ScenarioPlan::Part& part = *operation.part;
    const Profile& profile = part.plan.profile;
    const double instances = instances_of(part);
    if (profile.requests_max > 0) {
      add(part.name + ".requests",
          "",
          instances * static_cast<double>(profile.requests_max),
          operation.requests,
          duration_of(index));
    }
    if (profile.connections_max > 0) {
      add(part.name + ".connections",
          "",
          instances * static_cast<double>(profile.connections_max),
          operation.requests,
          duration_of(index));
    }
    for (const Profile::Limit& limit : profile.request_limits) {
      add(part.name + "." + limit.name,
          "",
          instances * limit.size,
          operation.requests,
          duration_of(index));
    }
    add(part.name + ".gc", "", instances, operation.requests, profile.pause_ns);
    if (profile.rate_max > 0) {
      add(part.name + ".limit", "", 1, operation.requests, 1e9 / profile.rate_max);
    }
    if (const double serial = operation.profile->serial_ns;
        serial > 0 && !profile.servers.empty()) {
      double work = 0;
      for (const Profile::Work& piece : operation.profile->works) {
        work += piece.times * piece.time.mean();
      }
      // Amdahl's law.
      add(part.name + ".lock",
          "",
          instances,
          operation.requests,
          serial + (work - serial) / static_cast<double>(profile.servers.front().each));
    }
    add_card(part, operation.requests, operation.profile->reply_bytes);
  }

  void add_call(const Traffic::Operation& caller, const Traffic::Callee& callee) {
    const Profile::Call& call = caller.profile->calls[callee.call];
    const Traffic::Operation& called = traffic_.operations()[callee.operation];
    const double rate = caller.requests * call.times * callee.share;
    for (const Profile::Limit& limit : call.limits) {
      const std::string key =
          limit.is_shared ? "" : fmt::format(" {} {}", caller.profile->name, callee.call);
      add(caller.part->name + "." + limit.name,
          key,
          limit.size * (limit.is_of_instance ? instances_of(*caller.part) : 1),
          rate,
          call.times > 0 ? round_trip_of(callee) : std::nullopt);
    }
    add_card(*caller.part, rate, call.bytes);
    add_line(callee.region, called.part->region, rate, call.bytes);
    add_line(called.part->region,
             callee.region,
             call.is_awaited ? rate : 0,
             called.profile->reply_bytes);
  }

  const Traffic& traffic_;
  const ScenarioPlan& plan_;
  std::map<std::size_t, std::optional<double>> durations_;  // by operation
  std::map<std::string, ResourceForecast> sums_;            // `hold_ns` is the sum for a second
  ResourceForecasts result_;
};

}  // namespace

ResourceForecasts forecast_resources(const Traffic& traffic) {
  return Forecaster(traffic).run();
}

}  // namespace napkin
