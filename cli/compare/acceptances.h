// The file napkin.accepted, whose new lines accept rows of a comparison.
#pragma once

#include <string>
#include <vector>

#include "cli/compare/base_commit.h"
#include "reports/planning/gate_report.h"

namespace napkin::cli {

class Acceptances {
 public:
  /// `base` must outlive it. Throws UsageError for a line without a change or a reason.
  explicit Acceptances(BaseCommit& base);

  /// Marks the rows that the new lines accept.
  void apply(reports::GatedDesign& design);

  /// Accepts each row of a judged design that has not passed, and adds their lines to the file.
  /// Returns their number. Throws FileError.
  std::size_t add(reports::GateReport& report, const std::string& reason);

  /// Sentences about the new lines that have accepted nothing.
  [[nodiscard]] std::vector<std::string> notes() const;

 private:
  BaseCommit& base_;
  std::vector<std::string> removed_;  // lines that only the base has
  std::vector<std::string> lines_;    // the new ones: "designs/shop.yaml: cost # the sale"
  std::vector<std::string> used_;     // the changes of those that have accepted a row
};

}  // namespace napkin::cli
