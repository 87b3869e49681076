#pragma once

#include <optional>  // optional

#include "sim/component/profile.h"
#include "sim/net/disk.h"
#include "sim/schema/declaration.h"

namespace napkin {

/// The credits of a burstable disk, one for each access.
struct DiskCreditKeys {
  double baseline = 0;  ///< per second
  std::optional<double> burst;
  std::int64_t balance = 0;
  double start = 1;  ///< a share of `balance`
};

void declare(Declaration<DiskCreditKeys>& keys);

/// Keys of everything that has a disk.
struct DiskKeys {
  std::optional<DiskOptions> disk;
  std::optional<Law> flush;
  std::optional<DiskCreditKeys> credits;

  /// Nothing without a disk: data is durable at once.
  [[nodiscard]] std::optional<DiskOptions> options() const;

  /// Adds the resources.
  void add_to(Profile& profile) const;
};

void declare(Declaration<DiskKeys>& keys);

}  // namespace napkin
