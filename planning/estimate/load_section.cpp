// The section "Load" of an estimate: the steady state as lines and notes.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/estimate/estimate.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/states.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {
namespace {

void add_load_lines(const Traffic& traffic,
                    const ResourceForecast& load,
                    std::vector<EstimateLine>& lines) {
  const auto add =
      [&](const char* name, double value, const char* unit, std::string formula, Leeway bound) {
        lines.push_back({load.name,
                         name,
                         value,
                         unit,
                         std::move(formula),
                         load.part == nullptr ? "" : load.part->name,
                         load.resource,
                         bound});
      };
  const std::string work = fmt::format("{} × {}",
                                       amount(load.requests_per_second, "1/s"),
                                       reports::duration(load.hold_ns + load.wait_ns));
  add("busy",
      load.busy(),
      "ratio",
      fmt::format(
          "{} / {}{}", work, reports::with_prefix(load.capacity), load.servers ? " cores" : ""),
      load.bound);
  if (!load.servers || load.servers->in_order) {
    return;  // more cores do not help
  }
  add("cores needed",
      std::ceil(load.servers->work_seconds_per_second / kAdvisedUse - 1e-9),
      "",
      fmt::format("{} / {}", work, reports::percent(kAdvisedUse)),
      load.servers->work_bound);
  if (const Control* const scaler = autoscaler_of(traffic.plan(), load.servers->part->name)) {
    const Frequency size = traffic.instances(*load.servers->part);
    add("instances",
        size.times,
        "",
        fmt::format("by {}, from {:.0f} to {:.0f}", scaler->name, scaler->from, scaler->to),
        size.bound);
  }
}

/// Each hit ratio follows the other lines of its component.
void add_hit_ratios(const Traffic& traffic, EstimateSection& section) {
  std::vector<std::string> unknown;
  for (const Traffic::Cache& cache : traffic.caches()) {
    if (!cache.is_known() || cache.reads <= 0) {
      unknown.push_back(cache.name());
      continue;
    }
    const char* const basis = cache.profile->hit_ratio ? ", as stated"
                              : cache.has_default_keys ? ", with the default keys"
                              : cache.is_full          ? "; it is full"
                                                       : "";
    const auto later = std::ranges::find_if(section.lines, [&](const EstimateLine& line) {
      return (line.resource != "cores" && !line.resource.empty()) ||
             traffic.plan().find_part(line.component) > cache.part;
    });
    const bool is_sure = cache.has_exact_reads;
    section.lines.insert(later,
                         {cache.name(),
                          "hit ratio",
                          1 - cache.miss_share,
                          "ratio",
                          fmt::format("{} of {} miss{}",
                                      amount(cache.reads * cache.miss_share, "1/s"),
                                      amount(cache.reads, "1/s"),
                                      basis),
                          cache.part->name,
                          "",
                          is_sure ? cache.bound.opposite() : Leeway{true, true}});
  }
  if (!unknown.empty()) {
    section.notes.push_back(
        fmt::format("Only a run shows the misses of {}.", fmt::join(unknown, ", ")));
  }
}

double rate_of(const Traffic& traffic) {
  double rate = 0;
  for (const Traffic::Source& source : traffic.sources()) {
    rate += source.per_second;
  }
  return rate;
}

/// "rows is full at 920/s, 2 times this load", and the resource after it.
std::string limits_text(const Traffic& traffic, std::size_t count = 2) {
  const double rate = rate_of(traffic);
  std::string text;
  for (const auto& [resource, times] : first_full(traffic, count)) {
    text += fmt::format("{}{} is full at {}, {} times this load{}.",
                        text.empty() ? "" : " Then ",
                        resource.name,
                        amount(reports::two_digits(rate * times), "1/s"),
                        reports::with_prefix(reports::two_digits(times)),
                        !resource.bound.may_be_more  ? ""
                        : resource.bound.may_be_less ? ", or earlier or later"
                                                     : ", or earlier");
  }
  return text;
}

/// The first limit after the planned changes, and during the fault that lowers it most.
std::vector<std::string> timeline_notes(const Traffic& traffic) {
  const std::vector<TimelineEntry>& timeline = traffic.plan().keys.timeline;
  if (timeline.empty()) {
    return {};
  }
  const SystemModel model(traffic.plan());
  std::vector<std::string> notes;
  const std::string usual = limits_text(traffic, 1);
  const auto add = [&](const SystemState& state) {
    if (const std::string limit = limits_text(traffic.with_sizes(state.sizes), 1);
        limit != usual && !limit.empty()) {
      std::string& note = notes.emplace_back(state.name + ", " + limit);
      note.front() = static_cast<char>(note.front() - 'a' + 'A');
    }
  };
  add(state_after_timeline(model));
  if (const std::optional<FullInState> worst = first_full_in(traffic, states_of_faults(model))) {
    add(worst->state);
  }
  return notes;
}

/// Notes on traffic that the loads omit.
std::string missing_load(const Traffic& traffic) {
  std::vector<std::string> closed;
  std::vector<std::string> changing;
  for (const Traffic::Source& source : traffic.sources()) {
    if (source.per_second <= 0) {
      const std::optional<LoadShape>& load = source.part->plan.profile.load;
      add_once(load && !load->is_closed ? changing : closed, source.part->name);
    }
  }
  std::string text;
  if (!closed.empty()) {
    text = fmt::format(
        "The load of {} is not included: these users wait for replies before they send more. ",
        fmt::join(closed, ", "));
  }
  if (!changing.empty()) {
    text += fmt::format(
        "The load of {} is not included: it has no constant rate. napkin plan runs its peak. ",
        fmt::join(changing, ", "));
  }
  if (!traffic.is_finite()) {
    text += "A loop of calls multiplies requests; the components that get them are left out. ";
  }
  const bool is_lower_bound = std::ranges::any_of(traffic.operations(), [](const auto& operation) {
    return operation.requests > 0 &&
           (operation.profile->may_do_more ||
            std::ranges::any_of(operation.callees, [](const Traffic::Callee& one) {
              return one.frequency.bound.may_be_more;
            }));
  });
  return text + (is_lower_bound
                     ? "Some loads are lower bounds: conditions, formulas and reconnects "
                       "are known only after a run (--run)."
                     : "");
}

/// Empty if arithmetic knows all algorithms of the system.
std::string unknown_policies_text(const ScenarioPlan& plan) {
  std::vector<std::string> keys;
  const SystemModel model(plan);
  for (const ComponentModel& component : model.components()) {
    for (const std::string& key : component.unknown_policies) {
      add_once(keys, key);
    }
  }
  for (const Control& control : plan.controls) {
    if (control.script) {
      add_once(keys, model.find(control.name)->key + ".script");
    }
  }
  return keys.empty()
             ? ""
             : fmt::format(
                   "Arithmetic cannot know the algorithm of {}. These figures assume evenly "
                   "loaded servers, the hits of LRU, limiters that pass all requests, and the "
                   "written sizes. Only a run shows the real ones (--run).",
                   fmt::join(keys, ", "));
}

}  // namespace

EstimateSection load_section(const Traffic& traffic) {
  const ResourceForecasts loads = steady_loads(traffic);
  EstimateSection section{"Load", {}, {unknown_policies_text(traffic.plan())}};
  section.notes = joined(joined(section.notes, timeline_notes(traffic)), {missing_load(traffic)});
  section.load = rate_of(traffic);
  for (const auto& [resource, times] : first_full(traffic, 2)) {
    section.limits.push_back({resource.name, section.load * times, resource.bound});
  }
  for (const ResourceForecast& load : loads.known) {
    if (load.is_worth_telling()) {
      add_load_lines(traffic, load, section.lines);
    }
  }
  add_hit_ratios(traffic, section);
  if (!loads.unknown.empty()) {
    section.notes.push_back(
        fmt::format("Only a run shows the load of {}, which may be full earlier.",
                    fmt::join(loads.unknown, ", ")));
  }
  std::erase(section.notes, "");
  section.caveats = section.notes;
  const bool has_fault =
      !std::ranges::all_of(traffic.plan().keys.timeline,
                           [](const TimelineEntry& one) { return one.kind->traits.is_planned; });
  section.notes.insert(section.notes.begin(), limits_text(traffic));
  section.notes.emplace_back(
      has_fault ? "The table is that of the healthy system; napkin check runs the faults." : "");
  std::erase(section.notes, "");
  return section;
}

}  // namespace napkin::planning
