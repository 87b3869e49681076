#include "sim/compile/plan_checks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/part_product.h"
#include "sim/scenario/library.h"
#include "sim/stats/notice.h"

namespace napkin {

namespace {

/// True if an override or an extending scenario may have shortened the run after the text at
/// `place` was written.
bool was_shortened(const ScenarioPlan& plan, const Mark& place) {
  const Origin length = plan.root.at("run").at("duration").mark().origin();
  const auto& params = plan.root.at("params").entries();
  return length == Origin::kSetting ||
         (place.origin() == Origin::kBase && length != Origin::kBase) ||
         std::ranges::any_of(params, [](const NodeEntry& param) {
           return param.value.mark().origin() == Origin::kSetting;
         });
}

/// A crashed process returns by itself, so it is not down until a later `restart`.
void warn_of_idle_restarts(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  std::set<std::string> restarted;
  for (const TimelineEntry& entry : plan.keys.timeline) {
    restarted.insert(entry.node.at("restart").text());
  }
  for (const TimelineEntry& entry : plan.keys.timeline) {
    restarted.erase(entry.node.at("kill").text());
  }
  for (const TimelineEntry& entry : plan.keys.timeline) {
    if (const NodeEntry* const crash = entry.node.find("crash");
        crash != nullptr && restarted.contains(crash->value.text())) {
      diagnostics.warn(
          *crash,
          fmt::format(
              "after crash, {} returns by itself; to keep it down until its restart, write kill",
              crash->value.text()),
          NoticeCode::kUnjudged,
          "the outage of " + crash->value.text());
    }
  }
}

}  // namespace

void check_memory(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const auto budget = static_cast<double>(plan.keys.run.budget.memory);
  double sum = 0;
  MemoryNeed largest;
  const ScenarioPlan::Part* guilty = nullptr;
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const MemoryNeed& need : part.plan.profile.memory_needs) {
      sum += need.bytes;
      if (need.bytes > largest.bytes) {
        largest = need;
        guilty = &part;
      }
    }
  }
  if (guilty == nullptr || sum <= budget) {
    return;
  }
  constexpr double kMebibyte = 1024 * 1024;
  const auto text_of = [](double bytes) {
    const double whole_mebibytes = std::ceil(std::min(bytes, 1e18) / kMebibyte) * kMebibyte;
    return format_quantity(QuantityKind::kBytes, whole_mebibytes);
  };
  const Node node = guilty->node.at(largest.key);
  diagnostics.error(node ? node : guilty->node,
                    largest.key + " of " + guilty->name + " needs about " + text_of(largest.bytes) +
                        " of memory; the budget of the run is " + text_of(budget),
                    "lower it, or raise run.budget.memory");
}

void check_region_names(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  for (const NodeEntry& entry : plan.root.at("regions").entries()) {
    if (!is_part_name(entry.key)) {
      diagnostics.error(entry,
                        "\"" + entry.key + "\" cannot be the name of a region",
                        "letters, digits, _ and -, beginning with a letter");
    }
  }
}

void check_accepted_gaps(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  if (plan.keys.accept_gaps.empty()) {
    return;
  }
  std::vector<std::string> names;
  const auto add = [&names](const Gap& gap) {
    if (!gap.risk.name.empty()) {
      add_once(names, gap.risk.name);
    }
  };
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const Product* const model : {product_of(part), library_of(part)}) {
      if (model != nullptr) {
        std::ranges::for_each(model->gaps, add);
      }
    }
  }
  std::ranges::for_each(gaps_of_kinds(), add);
  for (const NoticeCode code : codes_of_gaps()) {
    names.emplace_back(to_string(code));
  }
  for (const std::string_view name : kGapsInCode) {
    names.emplace_back(name);
  }
  const std::vector<std::string> of_scenario = names;
  for (const Node& item : plan.root.at("accept_gaps").items()) {
    // A variant may have another product, so the gaps of all products are valid.
    if (find_in(names, item.text()) == nullptr) {
      for (const Product& model : joined(products(), libraries())) {
        std::ranges::for_each(model.gaps, add);
      }
    }
    if (find_in(names, item.text()) == nullptr) {
      const std::string_view near = nearest_name(item.text(), names);
      diagnostics.error(item,
                        fmt::format("unknown gap \"{}\"", item.text()),
                        near.empty() ? fmt::format("one of: {}", fmt::join(of_scenario, ", "))
                                     : fmt::format("did you mean \"{}\"?", near));
    }
  }
}

void check_held_names(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const PartIndex index = plan.part_index();
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Node holds = part.node.at("holds");
    for (const NodeEntry& entry : holds.entries()) {
      if (index.resolve(entry.key, plan.scope_of(part))) {
        diagnostics.error(entry,
                          "there is also a component \"" + entry.key + "\"",
                          "choose another name for what " + part.name + " holds");
      }
    }
  }
}

void check_line(const LinkKeys& link, const Node& node, Diagnostics& diagnostics) {
  constexpr double kLatencyMin = 10e3;
  if (link.line.latency && link.line.latency->mean() < kLatencyMin) {
    const Node latency = node.at("latency");
    diagnostics.error(latency ? latency : node,
                      "expected a latency of at least 10us between regions",
                      "write 10us or more, or make them zones of one region");
  }
  if (link.between.size() == 2 && link.between[0] == link.between[1]) {
    diagnostics.error(node, "between: expected two different regions", "");
  }
}

void check_pools(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  using Place = std::pair<std::uint32_t, std::uint32_t>;
  for (const ScenarioPlan::Part& part : plan.parts) {
    std::map<std::pair<std::string, double>, Place> first;
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      for (const Profile::Call& call : operation.calls) {
        for (const Profile::Limit& limit : call.limits) {
          if (limit.is_shared || limit.use == Profile::Use::kUnknown ||
              !limit.name.starts_with("connections_")) {
            continue;
          }
          const Place place{limit.node.mark().line, limit.node.mark().column};
          if (first.try_emplace({limit.name, limit.size}, place).first->second != place) {
            diagnostics.warn({"connections", limit.node.mark(), limit.node},
                             "this step has a pool of its own, beside an equal one of an earlier "
                             "step; give both the same name to share one, or different names");
          }
        }
      }
    }
  }
}

void check_repetitions(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Node regions = part.node.at("regions");
    std::set<std::string> seen;
    for (const Node& region : regions.items()) {
      if (!seen.emplace(region.text()).second) {
        diagnostics.error(
            region,
            fmt::format("expected each region once, found {} twice", region.text()),
            "remove this one; for more instances in a region, write a map of their numbers");
      }
    }
  }
}

void check_times(ScenarioPlan& plan, Diagnostics& diagnostics) {
  warn_of_idle_restarts(plan, diagnostics);
  const Duration end = plan.keys.run.duration;
  const auto report = [&](Diagnostic diagnostic) {
    if (was_shortened(plan, diagnostic.mark)) {
      plan.warnings.push_back(std::move(diagnostic));
    } else {
      diagnostics.add(std::move(diagnostic));
    }
  };
  for (const TimelineEntry& entry : plan.keys.timeline) {
    const std::optional<Duration> first = entry.when.at ? entry.when.at : entry.when.every;
    if (first && *first >= end && entry.verb) {
      const Node node = entry.node.at(entry.when.at ? "at" : "every");
      report({node.mark(),
              node.length(),
              fmt::format("this never happens: the run ends at {}, before {} at {}",
                          format_quantity(end),
                          entry.describe(),
                          format_quantity(*first)),
              "make run.duration longer",
              NoticeCode::kEventNotReached,
              entry.verb->target()});
    }
  }
  const auto check = [&](const TimeWindow& window, const Mark& mark, std::size_t length) {
    const Time last = std::max(window.start.value_or(Time{0}), window.end.value_or(Time{0}));
    if (last > end || (window.start && *window.start >= end)) {
      report(
          {mark,
           length,
           fmt::format("the window reaches beyond the end of the run at {}", format_quantity(end)),
           "make run.duration longer, or move the window"});
    }
  };
  for (const Expectation& expectation : plan.expectations) {
    check(expectation.measure.window, expectation.mark, expectation.text.size());
  }
  for (const Claim& claim : plan.claims) {
    if (const Node node = claim.node.at("measure")) {
      check(claim.measure.window, node.mark(), node.length());
    }
  }
}

}  // namespace napkin
