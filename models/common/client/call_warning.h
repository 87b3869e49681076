#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/resource.h"

namespace napkin::components {

/// Carries a warning about a call into the result. It limits nothing.
class CallWarning final : public HostResource {
 public:
  explicit CallWarning(std::string warning) : warning_(std::move(warning)) {}

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  void report_warnings(std::vector<std::string>& warnings) const override {
    add_once(warnings, warning_);
  }

 private:
  std::string warning_;
};

}  // namespace napkin::components
