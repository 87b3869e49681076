#pragma once

#include <utility>

#include "sim/component/resource.h"

namespace napkin::components {

/// Carries a warning about a call into the result. It limits nothing.
class CallWarning final : public HostResource {
 public:
  explicit CallWarning(Notice warning) : warning_(std::move(warning)) {}

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  void report_notices(Notices& notices) const override { notices.add(warning_); }

 private:
  Notice warning_;
};

}  // namespace napkin::components
