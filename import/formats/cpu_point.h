#pragma once

namespace napkin::traced {

/// The CPU time of a component at one load.
struct CpuPoint {
  double load = 0;        ///< requests of users per second
  double busy = 0;        ///< cores of all replicas
  bool is_share = false;  ///< `busy` is a share of these cores
  double weight = 1;
};

}  // namespace napkin::traced
