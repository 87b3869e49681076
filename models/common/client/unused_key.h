#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/resource.h"

namespace napkin::components {

/// Carries the warning about a key of a call into the result. It limits nothing.
class UnusedKey final : public HostResource {
 public:
  explicit UnusedKey(std::string warning) : warning_(std::move(warning)) {}

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  void report_warnings(std::vector<std::string>& warnings) const override {
    add_once(warnings, warning_);
  }

 private:
  std::string warning_;
};

}  // namespace napkin::components
