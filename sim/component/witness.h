#pragma once

#include <optional>

#include "sim/stats/cause_queries.h"

namespace napkin {

/// A component that judges answers.
class Witness {
 public:
  /// The read that got the first wrong answer. Nothing if that was no traced read.
  [[nodiscard]] virtual std::optional<Victim> first_victim() const = 0;

 protected:
  ~Witness() = default;
};

}  // namespace napkin
