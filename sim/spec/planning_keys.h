// The section `planning:` of a scenario. It changes no run; `napkin plan` and the bill read it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/places.h"
#include "sim/schema/declaration.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// A row of a growth table.
struct GrowthRow {
  std::int64_t month = 0;
  Node load;  ///< has the unit of the parameter that grows
};

void declare(Declaration<GrowthRow>& keys);

struct GrowthKeys {
  std::string of;
  std::optional<double> per_month;
  std::optional<double> per_year;
  std::vector<GrowthRow> table;
};

void declare(Declaration<GrowthKeys>& keys);

/// A month whose busiest hour has more load than usual.
struct PeakKeys {
  std::int64_t month = 0;
  double times = 1;
  bool every_year = false;
};

void declare(Declaration<PeakKeys>& keys);

/// The data of a component. A run is too short to fill a disk, so arithmetic judges these sizes.
struct DataKeys {
  std::int64_t size = 0;             ///< of one copy, today
  std::optional<std::int64_t> adds;  ///< in a month at today's load
  std::optional<std::int64_t> room;  ///< of each instance
  bool is_in_memory = false;
  double copy_bps = 0;
};

void declare(Declaration<DataKeys>& keys);

/// How often each instance of a component fails, or each zone.
struct FaultKeys {
  Duration mtbf{0};
  Duration mttr{0};
};

void declare(Declaration<FaultKeys>& keys);

struct PlanningKeys {
  std::int64_t months = 0;
  std::optional<std::string> start;
  GrowthKeys growth;
  std::vector<PeakKeys> peaks;
  double average = 1;
  double reserve = 0;
  std::optional<std::string> survive;
  std::vector<std::string> vary;
  std::int64_t step_months = 0;
  std::int64_t lead_months = 0;
  std::vector<std::pair<std::string, DataKeys>> data;
  std::vector<std::pair<std::string, FaultKeys>> faults;
  std::vector<std::string> expect;

  /// "2027-03" with a `start`, else "month 2". Month 0 is today.
  [[nodiscard]] std::string date_of(std::int64_t month) const;

  /// The same for a sentence: "March 2027".
  [[nodiscard]] std::string month_name(std::int64_t month) const;
};

void declare(Declaration<PlanningKeys>& keys);

/// The section, or its defaults. Requires: the scenario has no mistakes.
[[nodiscard]] PlanningKeys planning_keys(const ScenarioPlan& plan);

/// The values of the section that only the whole plan parses. Those that it lacks are absent.
struct PlanningPlaces {
  Place section{};  ///< absent unless it is a map
  Place growth{};
  Place growth_of{};
  std::vector<Place> loads{};  ///< of the rows of the growth table
  Place survive{};
  Place vary{};
  std::vector<Place> axes{};  ///< the items of `vary`

  /// The section stands for a value that it lacks.
  [[nodiscard]] Place or_section(const Place& value) const { return value ? value : section; }
};

/// The scenario may have mistakes.
[[nodiscard]] PlanningPlaces planning_places(const ScenarioPlan& plan);

/// True if `name` is that of the part, or of the component or group that the part is a copy of.
[[nodiscard]] bool names_part(const std::string& name, const ScenarioPlan::Part& part);

/// The objectives that the sum of a month's faults must meet: those of the section, and those of
/// the scenario that demand an availability without a window.
[[nodiscard]] std::vector<Expectation> monthly_objectives(const ScenarioPlan& plan,
                                                          Diagnostics& diagnostics);

/// Reports names in the section that refer to nothing. Requires: the parts are read.
void check_planning(const ScenarioPlan& plan, Diagnostics& diagnostics);

}  // namespace napkin
