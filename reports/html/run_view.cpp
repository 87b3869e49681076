#include "reports/html/run_view.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "reports/answer.h"
#include "reports/terminal/over_time.h"
#include "sim/measure/result_queries.h"
#include "sim/stats/event_match.h"
#include "sim/stats/fullness.h"

namespace napkin::reports::html {

namespace {

std::vector<Server> servers_of(const RunResult& result) {
  std::vector<Server> servers;
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      const ResourceResult* const resource = instance.busiest_resource();
      if (resource == nullptr) {
        continue;
      }
      const double level = level_of(result, *resource);
      const bool is_overloaded =
          std::ranges::any_of(result.overloads, [&instance](const Overload& overload) {
            return instance.address.starts_with(overload.address);
          });
      servers.push_back({&component, &instance, resource, level, is_overloaded});
    }
  }
  std::ranges::sort(servers, {}, [](const Server& server) {
    return std::tuple(!server.is_overloaded, -server.level, server.component, server.instance);
  });
  return servers;
}

/// Replaces the verb of a timeline event by the state of its target.
std::string state_text(const RunResult& result, const TimelineEvent& event) {
  return event.verb.state.empty()
             ? event.text
             : place_name(result, event.target).append(" ").append(event.verb.state);
}

void add_events(RunView& view) {
  const RunResult& result = *view.result;
  for (const TimelineEvent& event : result.timeline) {
    // The settings of a controller, and other lasting ones, would shade all later faults.
    const bool is_mark = event.target.empty()
                             ? std::ranges::any_of(result.timeline, &TimelineEvent::is_fault)
                             : event.verb.is_planned && !event.verb.is_moment && !event.until &&
                                   event.since.count() > 0;
    const auto until = is_mark ? event.since : end_of(result, event);
    const std::string state = state_text(result, event);
    if (!event.happened || event.since >= result.duration) {
      continue;
    }
    if (event.since.count() == 0 && until >= result.duration) {
      view.conditions.push_back(state);
    } else {
      view.bands.push_back({event.since, std::min(until, result.duration), state});
    }
  }
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos;
       at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
}

}  // namespace

RunView view_of(const RunResult& result) {
  RunView view{.result = &result,
               .operation = operation_in_question(result),
               .traced = nullptr,
               .windows = {},
               .servers = servers_of(result),
               .bands = {},
               .conditions = {},
               .graph = call_graph_of(result)};
  add_events(view);
  if (view.operation != nullptr) {
    view.windows = complete_windows(result, *view.operation);
  }
  const auto is_traced = [](const OperationResult& one) { return !one.time_spent.empty(); };
  const auto first = std::ranges::find_if(result.operations, is_traced);
  if (view.operation != nullptr && is_traced(*view.operation)) {
    view.traced = view.operation;
  } else if (first != result.operations.end()) {
    view.traced = &*first;
  }
  return view;
}

std::string place_name(const RunResult& result, const std::string& address) {
  std::string name = address;
  for (const ComponentResult& component : result.components) {
    if (!address.starts_with(component.name)) {
      continue;
    }
    if (component.instances.size() == 1 && component.instances.front().address == address) {
      return component.name;
    }
    const bool has_shards = std::ranges::any_of(component.instances, [](const auto& instance) {
      return instance.address.find(".shard[1]") != std::string::npos;
    });
    if (!has_shards) {
      replace_all(name, ".shard[0]", "");
    }
  }
  replace_all(name, "].", " ");
  replace_all(name, "]", "");
  replace_all(name, "[", " ");
  replace_all(name, ".", " ");
  return name;
}

std::string with_place_names(const RunView& view, std::string text) {
  const RunResult& result = *view.result;
  for (const Overload& overload : result.overloads) {
    replace_all(text, overload.address, place_name(result, overload.address));
    if (overload.cause && overload.cause->target.find('.') != std::string::npos) {
      const std::string& address = overload.cause->target;
      replace_all(text, address, place_name(result, address));
    }
  }
  if (const std::optional<BusiestInstance> busiest = busiest_instance(result)) {
    const std::string& address = busiest->instance->address;
    replace_all(text, address, place_name(result, address));
  }
  return text;
}

const char* heat_of(double level) {
  return is_full(level) ? "full" : level >= kAdvisedUse ? "warm" : "calm";
}

}  // namespace napkin::reports::html
