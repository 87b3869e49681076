#pragma once

#include <cstdint>   // int64_t, uint64_t
#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "sim/component/machine_keys.h"
#include "sim/measure/claim.h"
#include "sim/random/law.h"
#include "sim/schema/declaration.h"
#include "sim/spec/budget.h"
#include "sim/spec/timeline_entry.h"

namespace napkin {

/// Classes of distance between regions, which set the default latency.
enum class LineDistance : std::uint8_t { kSameCity, kNational, kInternational };

/// Permanent faults of a line. The timeline adds temporary ones.
struct LineKeys {
  std::optional<Law> latency;
  std::optional<double> bandwidth;
  double loss = 0;
  double packet_loss = 0;
  double duplicate = 0;
  double reorder = 0;
  Duration reorder_delay{0};
};

void declare(Declaration<LineKeys>& keys);

/// An entry of `regions`.
struct RegionKeys {
  std::int64_t zones = 1;
  LineKeys same_machine;
  LineKeys same_zone;
  LineKeys between_zones;
};

void declare(Declaration<RegionKeys>& keys);

/// An entry of `links`: a line between two regions.
struct LinkKeys {
  std::vector<std::string> between;
  LineDistance distance = LineDistance::kNational;
  LineKeys line;
};

void declare(Declaration<LinkKeys>& keys);

/// An entry of `places`: where some of the users live.
struct PlaceKeys {
  std::optional<double> share;
  std::vector<std::pair<std::string, Law>> latency;  ///< by region
};

void declare(Declaration<PlaceKeys>& keys);

/// The length of the warm-up: a time, or `auto` to detect it.
struct WarmUpKey {
  Duration length{0};
  bool automatic = false;
};

/// `run`.
struct RunKeys {
  std::uint64_t seed = 1;
  Duration duration{0};
  WarmUpKey warm_up;
  std::uint32_t replications = 1;
  Node until;  ///< read by the plan
  std::uint32_t replications_max = 0;
  bool trace = true;
  std::optional<bool> skip_quiet;  ///< without a value, the command decides
  BudgetKeys budget;
};

void declare(Declaration<RunKeys>& keys);

/// An entry of `groups`: components with short names for each other.
struct GroupKeys {
  std::optional<std::string> from;     ///< a file with the components; read by the loader
  Node with;                           ///< its parameters; read by the loader
  std::optional<std::int64_t> copies;  ///< cell[0], cell[1], ...
  std::vector<std::string> regions;    ///< or one in each of these: cell.east, cell.west
  Node components;
};

void declare(Declaration<GroupKeys>& keys);

/// The top level of a scenario. Values that other parts parse are kept as nodes.
struct ScenarioKeys {
  std::int64_t version = 1;
  std::optional<std::string> extends;  ///< followed by the loader
  std::string name;
  std::string about;
  Node params;    ///< read by the loader
  Node workload;  ///< read by the loader
  std::vector<std::pair<std::string, RegionKeys>> regions;
  std::vector<std::pair<std::string, PlaceKeys>> places;
  std::vector<LinkKeys> links;
  std::vector<std::pair<std::string, MachineKeys>> machines;
  std::vector<std::pair<std::string, GroupKeys>> groups;
  Node components;
  RunKeys run;
  std::vector<TimelineEntry> timeline;
  Node expect;  ///< read by read_expectations
  std::vector<std::string> accept_gaps;
  std::vector<Claim> claims;
  std::optional<std::string> cases;  ///< read by read_cases
};

void declare(Declaration<ScenarioKeys>& keys);

/// The keys of every component besides those of its kind. part_reader.cpp reads them.
struct PartKeys {
  std::optional<std::string> like;
  std::optional<std::string> region;
  Node regions;
  std::optional<std::string> machine;
  std::optional<std::string> belongs_to;
};

void declare(Declaration<PartKeys>& keys);

}  // namespace napkin
