#pragma once

#include <map>
#include <string>
#include <vector>

#include "import/calibration/load_test.h"
#include "import/traces/samples.h"
#include "sim/table/request_record.h"

namespace napkin::traced {

/// Cuts single requests into periods of constant load.
class LoadPeriods {
 public:
  /// The requests of one second.
  struct Second {
    double requests = 0;
    double failures = 0;
    Samples latencies{};  ///< of the successful ones
    std::map<std::string, double> labels{};
  };

  void add(const RequestRecord& record);

  /// Adds a sentence to `notes` if many requests or failures are in no period.
  [[nodiscard]] std::vector<LoadStep> steps(std::vector<std::string>& notes) const;

 private:
  std::map<std::int64_t, Second> seconds_;
};

}  // namespace napkin::traced
