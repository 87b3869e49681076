#include "sim/model/forecast.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

std::string text_of(const Traffic::Operation& operation) {
  return operation.part->name + "." + operation.profile->name;
}

/// Finds operations that always cause themselves: a depth-first search that follows each call once
/// and detects an operation that is already on the path.
class CircleSearch {
 public:
  CircleSearch(const Traffic& traffic, Diagnostics& diagnostics)
      : operations_(traffic.operations()),
        diagnostics_(diagnostics),
        states_(operations_.size(), State::kNew) {}

  void run() {
    for (std::size_t operation = 0; operation < operations_.size(); ++operation) {
      enter(operation);
      while (!way_.empty()) {
        go_on();
      }
    }
  }

 private:
  enum class State : std::uint8_t { kNew, kOnWay, kDone, kReported };

  struct Visit {
    std::size_t operation = 0;
    std::size_t next = 0;  // of its callees
  };

  void enter(std::size_t operation) {
    if (states_[operation] == State::kNew) {
      states_[operation] = State::kOnWay;
      way_.push_back({operation});
    }
  }

  void go_on() {
    Visit& last = way_.back();
    const Traffic::Operation& operation = operations_[last.operation];
    if (last.next == operation.callees.size()) {
      State& state = states_[last.operation];
      state = state == State::kOnWay ? State::kDone : state;
      way_.pop_back();
      return;
    }
    const Traffic::Callee& callee = operation.callees[last.next++];
    const Profile::Call& call = operation.profile->calls[callee.call];
    if (!call.certain) {
      return;
    }
    if (states_[callee.operation] == State::kOnWay) {
      report(callee.operation, call.to.node);
    }
    enter(callee.operation);
  }

  /// The cycle is the end of the path, from `first` on; the call at `node` closes it.
  void report(std::size_t first, const Node& node) {
    std::string text;
    for (auto visit = std::ranges::find(way_, first, &Visit::operation); visit != way_.end();
         ++visit) {
      text += text_of(operations_[visit->operation]) + " -> ";
      states_[visit->operation] = State::kReported;
    }
    diagnostics_.error(node,
                       "endless loop of calls: " + text + text_of(operations_[first]),
                       "remove one of these calls, or put it into a branch");
  }

  const std::vector<Traffic::Operation>& operations_;
  Diagnostics& diagnostics_;
  std::vector<State> states_;  // by operation
  std::vector<Visit> way_;
};

}  // namespace

std::string in_digits(double value, int digits) {
  return value < 1000 ? fmt::format("{:.{}g}", value, digits)
                      : fmt::format("{:.0f}", round_to_digits(value, digits));
}

std::string ForecastLoad::name() const {
  if (in_order) {
    return "the log of " + part->name;
  }
  return servers->role.empty() ? part->name : "the " + servers->role + " of " + part->name;
}

std::string ForecastLoad::in_words() const {
  if (requests_per_second >= Traffic::kEndless) {
    return fmt::format("load without limit at {}: a loop of calls multiplies the requests", name());
  }
  const double available = servers->speed * static_cast<double>(cores());
  return fmt::format("load {:.3g} at {}: {} requests a second need {} cores, it has {}{}",
                     load,
                     name(),
                     in_digits(requests_per_second, 4),
                     in_digits(work_seconds_per_second, 3),
                     in_digits(available, 3),
                     in_order             ? " (a server applies one write after the other)"
                     : servers->speed < 1 ? fmt::format(" ({} vCPUs)", cores())
                                          : "");
}

std::int64_t ForecastLoad::cores() const {
  return instances * (in_order ? 1 : each);
}

namespace {

/// Adds the loads of the components to those of their machines.
void add_to_machines(const ScenarioPlan& plan, std::vector<ForecastLoad>& loads) {
  for (ForecastLoad& machine : loads) {
    for (const ForecastLoad& load : loads) {
      for (const std::size_t index : load.part->machines) {
        if (&plan.parts[index] == machine.part) {
          const double share = share_in(*load.part, machine.part->region);
          machine.bound |= load.work_bound;
          machine.requests_per_second += share * load.requests_per_second;
          machine.work_seconds_per_second += share * load.work_seconds_per_second;
        }
      }
    }
  }
}

/// The requests and the work of a group of servers. With `in_order`, only sequential work counts.
ForecastLoad load_of(const Traffic& traffic,
                     const ScenarioPlan::Part& part,
                     std::size_t servers,
                     bool in_order) {
  ForecastLoad load{
      .part = &part, .servers = &part.plan.profile.servers[servers], .in_order = in_order};
  double work_ns = 0;
  double batched_ns = 0;
  double squares = 0;
  for (const Traffic::Operation& operation : traffic.operations_of(part)) {
    bool is_concerned = !in_order;
    load.work_bound |= {.may_be_more = operation.requests > 0 && operation.profile->may_do_more};
    for (std::size_t number = 0; number < operation.works.size(); ++number) {
      const Profile::Work& work = operation.profile->works[number];
      const double pieces = operation.requests * operation.works[number].times;
      if (work.servers == servers) {
        load.work_bound |=
            operation.bound | (operation.requests > 0 ? operation.works[number].bound : Leeway{});
      }
      if (work.servers == servers && pieces > 0 && (work.in_order || !in_order)) {
        work_ns += pieces * work.time.mean();
        batched_ns += work.is_batched ? pieces * work.time.mean() : 0;
        squares += pieces * (work.time.variance() + work.time.mean() * work.time.mean());
        is_concerned = true;
      }
    }
    load.requests_per_second += is_concerned ? operation.requests : 0;
  }
  load.work_seconds_per_second = work_ns / 1e9;
  load.remaining_ns = work_ns > 0 ? squares / (2 * work_ns) : 0;
  const Frequency instances = traffic.instances(part, servers);
  load.instances = static_cast<std::int64_t>(instances.times);
  const FleetSize* const size = traffic.given_size(part);
  load.each = size != nullptr && size->cores > 0 ? size->cores : load.servers->each;
  load.bound = load.work_bound | instances.bound.opposite();
  // Batches grow with the queue, so they take only a part of the time that other work leaves idle.
  constexpr double kIdleShareOfBatches = 0.6;  // measured on brokers with six partitions
  const double idle_ns =
      1e9 * load.servers->speed * static_cast<double>(load.cores()) - (work_ns - batched_ns);
  load.work_seconds_per_second -=
      (batched_ns - std::clamp(kIdleShareOfBatches * idle_ns, 0.0, batched_ns)) / 1e9;
  return load;
}

void set_load(ForecastLoad& load) {
  load.load =
      load.work_seconds_per_second / (load.servers->speed * static_cast<double>(load.cores()));
}

std::vector<ForecastLoad> loads_of(const Traffic& traffic, bool in_order) {
  std::vector<ForecastLoad> loads;
  for (const ScenarioPlan::Part& part : traffic.plan().parts) {
    for (std::size_t index = 0; index < part.plan.profile.servers.size(); ++index) {
      loads.push_back(load_of(traffic, part, index, in_order));
    }
  }
  std::erase_if(
      loads, [](const ForecastLoad& one) { return one.cores() == 0 || !is_in_system(*one.part); });
  return loads;
}

}  // namespace

std::vector<ForecastLoad> forecast_loads(const Traffic& traffic) {
  std::vector<ForecastLoad> loads = loads_of(traffic, false);
  add_to_machines(traffic.plan(), loads);
  for (ForecastLoad& load : loads) {
    if (const double pause_ns = load.part->plan.profile.pause_ns(); pause_ns > 0) {  // of all cores
      load.work_seconds_per_second +=
          load.requests_per_second * pause_ns / 1e9 * static_cast<double>(load.each);
    }
  }
  std::ranges::for_each(loads, set_load);
  return loads;
}

std::vector<ForecastLoad> forecast_logs(const Traffic& traffic) {
  std::vector<ForecastLoad> loads = loads_of(traffic, true);
  std::erase_if(loads, [](const ForecastLoad& one) {
    return one.work_seconds_per_second <= 0 || one.each == 1;
  });
  std::ranges::for_each(loads, set_load);
  return loads;
}

void check_circles(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const Traffic traffic = Traffic::graph_of(plan);
  CircleSearch(traffic, diagnostics).run();
}

}  // namespace napkin
