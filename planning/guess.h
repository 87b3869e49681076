// What a search knows before it has confirmed an answer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "planning/input_name.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// The findings of a search on its way. Loads are in the user's spelling, such as "970/s".
namespace so_far {

/// The first part that is full. `state` is such as "without web[0]", and may be empty.
struct FullAt {
  std::string state;
  std::string part;
  std::string load;

  friend bool operator==(const FullAt&, const FullAt&) = default;
};

struct Busiest {
  std::string state;
  std::string part;
  double busy = 0;

  friend bool operator==(const Busiest&, const Busiest&) = default;
};

/// The loads between which the largest one lies. At least one of them is known.
struct Bracket {
  std::optional<std::string> holds{};
  std::optional<std::string> fails{};
  bool is_miss = true;  ///< else `fails` is only not confirmed

  friend bool operator==(const Bracket&, const Bracket&) = default;
};

/// The objectives hold at a load, but only a burst shows whether the system recovers there.
struct Burst {
  std::string holds;
  std::optional<std::string> recovers{};
  std::optional<std::string> collapses{};  ///< nothing before the first test

  friend bool operator==(const Burst&, const Burst&) = default;
};

struct Loss {
  std::string parts;
  Verdict verdict = Verdict::kInconclusive;

  friend bool operator==(const Loss&, const Loss&) = default;
};

struct TestedFleet {
  std::vector<std::string> fleet;  ///< empty for that of the scenario
  std::vector<std::string> load;
  Verdict verdict = Verdict::kInconclusive;

  friend bool operator==(const TestedFleet&, const TestedFleet&) = default;
};

/// Runs have refuted each fleet that arithmetic proposes.
struct NoFleet {
  std::vector<std::string> largest;

  friend bool operator==(const NoFleet&, const NoFleet&) = default;
};

/// The input that is nearest to turning the verdict. With a factor below 1, it has to be better.
struct Margin {
  InputName input;
  double factor = 1;

  friend bool operator==(const Margin&, const Margin&) = default;
};

using Finding = std::variant<FullAt, Busiest, Bracket, Burst, Loss, TestedFleet, NoFleet, Margin>;

/// The runs on which a finding rests.
enum class Runs : std::uint8_t {
  kUnnamed,
  kFirstRun,
  kShortRuns,
  kFurtherTests,
  kAllSoFar,
  kWholeRun,
  kWholeRuns,
  kBursts,
  kFirstTrials,
  kLowerLoad,
  kFullLoad,
};

}  // namespace so_far

/// An answer on the way to the confirmed one: a fleet that is probably enough, or a finding.
struct Guess {
  std::vector<std::string> settings{};  ///< empty for the fleet of the scenario
  double dollars = 0;                   ///< a month, for machines and storage
  bool has_run = false;       ///< it has passed its first tests; else only arithmetic speaks for it
  bool is_confirmed = false;  ///< it is enough, but the search goes on for a cheaper one
  std::optional<so_far::Finding> finding{};  ///< nothing for a fleet
  so_far::Runs runs = so_far::Runs::kUnnamed;
  std::uint64_t events = 0;  ///< of the search until then
};

}  // namespace napkin::planning
