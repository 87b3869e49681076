#include "sim/spec/planning_keys.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/workload.h"

namespace napkin {

namespace {

constexpr std::int64_t kPlannedMonthsMax = 120;

/// Months since January of the year 0; nothing if the text is not such as 2027-01.
std::optional<std::int64_t> read_month(std::string_view text) {
  if (text.size() != 7 || text[4] != '-') {
    return std::nullopt;
  }
  const auto year = parse_number<std::uint32_t>(text.substr(0, 4));
  const auto month = parse_number<std::uint32_t>(text.substr(5));
  if (!year || !month || *month < 1 || *month > 12) {
    return std::nullopt;
  }
  return std::int64_t{*year} * 12 + *month - 1;
}

bool is_monthly(const Expectation& objective) {
  return objective.measure.function == "availability" && objective.measure.window.is_whole() &&
         (objective.comparison == Comparison::kGreater ||
          objective.comparison == Comparison::kGreaterOrEqual);
}

std::vector<std::string> operations_of_users(const ScenarioPlan& plan) {
  std::vector<std::string> names;
  for (const ScenarioPlan::Part& part : plan.parts) {
    names = joined(std::move(names), part.plan.profile.measured);
  }
  return names;
}

void check_planned_names(const ScenarioPlan& plan,
                         const Node& map,
                         const std::vector<std::string>& others,
                         Diagnostics& diagnostics) {
  std::vector<std::string> names = others;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (!part.plan.profile.instance_steps.empty()) {
      names.push_back(part.name);
    }
  }
  for (const NodeEntry& entry : map.entries()) {
    const auto has_servers = [&entry](const ScenarioPlan::Part& part) {
      return names_part(entry.key, part) && !part.plan.profile.instance_steps.empty();
    };
    if (find_in(others, entry.key) == nullptr && std::ranges::none_of(plan.parts, has_servers)) {
      diagnostics.error(entry,
                        fmt::format("there is no component {} with servers", quote(entry.key)),
                        suggestion(entry.key, names));
    }
  }
}

void check_growth(const GrowthKeys& growth, const KeyPlaces& places) {
  if (int{growth.per_month.has_value()} + int{growth.per_year.has_value()} +
          int{!growth.table.empty()} >
      1) {
    places.error(growth.per_month ? "per_month" : "per_year",
                 "expected one of per_month, per_year and table, found several",
                 "keep one of them");
  }
  std::int64_t last = 0;
  for (const GrowthRow& row : growth.table) {
    if (!row.load.is_scalar()) {
      places.error("table", "a row has no load", "for example, write {month: 6, load: 5k/s}");
    } else if (row.month <= last) {
      places.error_at(row.load, "the months of the table do not rise", "sort the rows by month");
    }
    last = row.month;
  }
}

void check_months(const PlanningKeys& keys, const KeyPlaces& places) {
  if (keys.start && !read_month(*keys.start)) {
    places.error(
        "start", "expected a month, found " + quote(*keys.start), "for example, write 2027-01");
  }
  if (!keys.growth.table.empty() && keys.growth.table.back().month < keys.months) {
    places.error_at(
        keys.growth.table.back().load,
        fmt::format("the table ends before month {}, the last of the plan", keys.months),
        fmt::format("add a row, or write months: {}", keys.growth.table.back().month));
  }
}

}  // namespace

void declare(Declaration<GrowthRow>& keys) {
  keys.about("The load of a month");
  keys.count("month", &GrowthRow::month)
      .required()
      .at_least(1)
      .at_most(kPlannedMonthsMax)
      .help("months from today");
  keys.node("load", &GrowthRow::load).help("value of the parameter that grows, such as 5k/s");
}

void declare(Declaration<GrowthKeys>& keys) {
  keys.about("How the load grows; without a rate or a table, it stays");
  keys.text("of", &GrowthKeys::of)
      .otherwise("load")
      .help("parameter or number of the workload, such as daily_users; load scales all users");
  keys.ratio("per_month", &GrowthKeys::per_month).help("growth from one month to the next");
  keys.ratio("per_year", &GrowthKeys::per_year).at_most("10000%").help("growth in twelve months");
  keys.list_of("table", &GrowthKeys::table, values::object<GrowthRow>())
      .help("loads of some months; the load grows at a constant rate between them");
  keys.check(check_growth);
}

void declare(Declaration<PeakKeys>& keys) {
  keys.about("A month with a higher peak than usual, such as that of a campaign");
  keys.count("month", &PeakKeys::month)
      .required()
      .at_most(kPlannedMonthsMax)
      .help("months from today");
  keys.number("times", &PeakKeys::times)
      .required()
      .at_least(1)
      .at_most(1000)
      .help("the peak as a multiple of the load of this month");
  keys.boolean("every_year", &PeakKeys::every_year)
      .otherwise("false")
      .help("the peak returns after twelve months");
}

void declare(Declaration<DataKeys>& keys) {
  keys.about("The data of a component");
  keys.bytes("size", &DataKeys::size).required().help("all data today, without its copies");
  keys.bytes("adds", &DataKeys::adds)
      .help("new data in a month at today's load; default: the size is proportional to the load");
  keys.bytes("room", &DataKeys::room)
      .more_than("0B")
      .help("space for it on each instance; default: no limit, or the memory of the component");
  keys.boolean("in_memory", &DataKeys::is_in_memory)
      .otherwise("false")
      .help("true for the hot data of a cache: it needs no disk and no resharding");
  keys.bandwidth("copy", &DataKeys::copy_bps)
      .more_than("0bps")
      .otherwise("20MB/s")
      .acts_unless("in_memory", {"true"})
      .help("rate at which a resharding copies it");
}

void declare(Declaration<FaultKeys>& keys) {
  keys.about("The faults of each instance of a component, or of each zone or region");
  keys.duration("mtbf", &FaultKeys::mtbf)
      .required()
      .help("mean time until the next fault; 0s: it never fails");
  keys.duration("mttr", &FaultKeys::mttr)
      .at_least("1s")
      .otherwise("15min")
      .help("time until it runs again");
}

void declare(Declaration<PlanningKeys>& keys) {
  keys.about("Growth and conditions, from which napkin plan FILE calculates what to buy and when");
  keys.count("months", &PlanningKeys::months)
      .at_least(1)
      .at_most(kPlannedMonthsMax)
      .otherwise("12")
      .help("length of the plan; month 0 is today, and has the load of the scenario");
  keys.text("start", &PlanningKeys::start).help("date of month 0, such as 2027-01");
  keys.object("growth", &PlanningKeys::growth).help("how the load grows");
  keys.list_of("peaks", &PlanningKeys::peaks, values::object<PeakKeys>())
      .help("months with a higher peak than usual");
  keys.ratio("average", &PlanningKeys::average)
      .more_than("0%")
      .otherwise("100%")
      .help("mean load of a month as a share of the scenario's load; for data sent and failures");
  keys.ratio("reserve", &PlanningKeys::reserve)
      .at_most("1000%")
      .otherwise("0%")
      .help("the system must carry this much more load and data than expected");
  keys.text("survive", &PlanningKeys::survive)
      .help("what may fail at that load, such as any 1 of web, zone");
  keys.list_of("vary", &PlanningKeys::vary, values::text())
      .help("what the plan may change, as for --vary: web.replicas=6..30");
  keys.count("step_months", &PlanningKeys::step_months)
      .at_least(1)
      .at_most(kPlannedMonthsMax)
      .otherwise("6")
      .help("a purchase is enough for at least this many months");
  keys.count("lead_months", &PlanningKeys::lead_months)
      .at_most(kPlannedMonthsMax)
      .otherwise("0")
      .help("a purchase must be ordered this many months before it is needed");
  keys.map_of("data", &PlanningKeys::data, values::object<DataKeys>())
      .help("by component, the data on its disks or in its memory");
  keys.map_of("faults", &PlanningKeys::faults, values::object<FaultKeys>())
      .help(
          "by component, zone or region; default: each instance fails once a year for 15min, each "
          "zone once in two years for 1h, and a region never");
  keys.list_of("expect", &PlanningKeys::expect, values::text())
      .help("objectives for a month with its faults, such as availability(buy) > 99.95%");
  keys.check(check_months);
}

std::string PlanningKeys::date_of(std::int64_t month) const {
  const std::optional<std::int64_t> first = read_month(start.value_or(""));
  return first ? fmt::format("{:04}-{:02}", (*first + month) / 12, (*first + month) % 12 + 1)
               : fmt::format("month {}", month);
}

std::string PlanningKeys::month_name(std::int64_t month) const {
  static constexpr std::string_view kNames[] = {"January",
                                                "February",
                                                "March",
                                                "April",
                                                "May",
                                                "June",
                                                "July",
                                                "August",
                                                "September",
                                                "October",
                                                "November",
                                                "December"};
  const std::optional<std::int64_t> first = read_month(start.value_or(""));
  return first ? fmt::format("{} {}", kNames[(*first + month) % 12], (*first + month) / 12)
               : date_of(month);
}

PlanningPlaces planning_places(const ScenarioPlan& plan) {
  const Node section = plan.root.at("planning");
  const Node growth = section.at("growth");
  const Node table = growth.at("table");
  const Node vary = section.at("vary");
  return {
      .section = section.is_map() ? section : Node(),
      .growth = growth,
      .growth_of = growth.at("of"),
      .loads = collected(table.items(), [](const Node& row) -> Place { return row.at("load"); }),
      .survive = section.at("survive"),
      .vary = vary,
      .axes = {vary.items().begin(), vary.items().end()}};
}

PlanningKeys planning_keys(const ScenarioPlan& plan) {
  Diagnostics known;
  const Workload workload = Workload::read(plan.root.at("workload"), known);
  const WorkloadNames names(workload);
  const Node section = plan.root.at("planning");
  return declaration_of<PlanningKeys>().read(section ? section : Node::map({}, plan.root.mark()),
                                             {known, &names});
}

bool names_part(const std::string& name, const ScenarioPlan::Part& part) {
  return part.name == name || part.name.starts_with(name + ".") ||
         part.name.starts_with(name + "[");
}

std::vector<Expectation> monthly_objectives(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const std::vector<std::string> operations = operations_of_users(plan);
  std::vector<Expectation> objectives = plan.expectations;
  std::erase_if(objectives, [&operations](const Expectation& one) {
    return !is_monthly(one) || find_in(operations, one.measure.target.text()) == nullptr;
  });
  for (const Node& node : plan.root.at("planning").at("expect").items()) {
    const std::optional<Expectation> objective = read_expectation(node, diagnostics);
    if (!objective) {
      continue;
    }
    const std::string operation = objective->measure.target.text();
    if (!is_monthly(*objective)) {
      diagnostics.error(node,
                        "expected a lower limit for the availability of a whole month",
                        "move this objective to the list expect of the scenario");
    } else if (find_in(operations, operation) == nullptr) {
      diagnostics.error(
          node, "users have no operation " + quote(operation), suggestion(operation, operations));
    } else {
      objectives.push_back(*objective);
    }
  }
  return objectives;
}

void check_planning(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const Node section = plan.root.at("planning");
  check_planned_names(plan, section.at("data"), {}, diagnostics);
  check_planned_names(plan, section.at("faults"), {"zone", "region"}, diagnostics);
  static_cast<void>(monthly_objectives(plan, diagnostics));
  const std::vector<Node>& peaks = section.at("peaks").items();
  const PlanningKeys keys = peaks.empty() ? PlanningKeys() : planning_keys(plan);
  for (std::size_t index = 0; index < keys.peaks.size(); ++index) {
    if (keys.peaks[index].month > keys.months) {
      diagnostics.warn(
          *peaks[index].find("month"),
          fmt::format("this peak has no effect, because the plan ends with month {}", keys.months));
    }
  }
}

}  // namespace napkin
