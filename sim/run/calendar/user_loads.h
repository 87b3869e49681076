#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"

namespace napkin {

/// The loads of all components that send requests on their own, by the date.
class UserLoads {
 public:
  /// The components must outlive it.
  explicit UserLoads(const std::vector<std::unique_ptr<Component>>& components);

  /// The mean requests per second. It is above 0, so a ratio of two means is defined without a
  /// load.
  [[nodiscard]] double mean(Time since, Time until) const;

  /// The requests that were sent in this time, relative to the expected ones. It is 1 if chance
  /// does not explain their difference.
  [[nodiscard]] double luck(double sent, Time since, Time until) const;

  /// The date at which a load next changes at once; kTimeMax if none does.
  [[nodiscard]] Time next_step_after(Time date) const;

  /// Ends the jump where a load differs from its mean in the stretch by this share.
  void limit_jump(double change_max, JumpLimit& limit) const;

 private:
  std::vector<const LoadCourse*> courses_;
};

}  // namespace napkin
