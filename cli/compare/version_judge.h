// The runs and the rows of one design in `compare --base`.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "cli/compare/acceptances.h"
#include "cli/compare/change_limit.h"
#include "cli/compare/sides.h"
#include "planning/cost/bill.h"
#include "reports/planning/gate_report.h"

namespace napkin::cli {

/// A design with everything that can change its results.
struct DesignVersion {
  std::string file;
  LoadedScenario scenario;
  std::string content;
  SideVariant variant{};
};

class VersionJudge {
 public:
  /// All arguments must outlive it.
  VersionJudge(const CompareArguments& arguments,
               const std::vector<ChangeLimit>& limits,
               Acceptances& acceptances);

  /// Throws ScenarioError.
  [[nodiscard]] DesignVersion read(const std::filesystem::path& file,
                                   const SideVariant& variant = {}) const;

  /// These fill in `design`, and return the exit status of their runs. They throw ScenarioError,
  /// ScriptError, and std::invalid_argument for a wrong limit.
  int check_alone(const DesignVersion& version, reports::GatedDesign& design) const;
  int compare(const DesignVersion& written_before,
              const DesignVersion& after,
              reports::GatedDesign& design) const;

 private:
  struct Pair;

  [[nodiscard]] ScenarioArguments arguments_of(const std::filesystem::path& file) const;
  [[nodiscard]] std::optional<DesignVersion> try_variant(
      const DesignVersion& version, const std::optional<SideVariant>& variant) const;
  [[nodiscard]] planning::Bill bill_of(const DesignVersion& version, const RunResult& run) const;
  [[nodiscard]] double cost_of(const planning::Bill& bill) const;
  [[nodiscard]] RunResult run_alone(const DesignVersion& version,
                                    reports::GatedDesign& design) const;
  [[nodiscard]] std::vector<reports::GateRow> rows_of(const Pair& pair, const Sides& sides) const;
  int compare_pair(Pair& pair, reports::GatedDesign& design) const;

  const CompareArguments& arguments_;
  const std::vector<ChangeLimit>& limits_;
  Acceptances& acceptances_;
  PriceBook prices_;
};

}  // namespace napkin::cli
