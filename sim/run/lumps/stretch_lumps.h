#pragma once

#include <map>
#include <memory>
#include <vector>

#include "sim/model/lumps/lumps.h"
#include "sim/stats/calendar.h"

namespace napkin {

/// Collects, for each jump, the lumps that its stretch was too short to show.
class StretchLumps {
 public:
  /// `model` must outlive it.
  explicit StretchLumps(const SystemModel& model) : model_(model) {}

  /// `traffic` is the steady state of the stretch, and must outlive this object. `load` is the
  /// number of requests a second in the skipped time.
  void skip(const Jump& jump, const Traffic& traffic, const SeenService& seen, double load);

  void restart() { unseen_.clear(); }

  [[nodiscard]] const std::vector<UnseenLumps>& unseen() const { return unseen_; }

 private:
  struct AtLoad {
    std::unique_ptr<Exposures> system;
    std::vector<Lump> of_work;
  };

  const SystemModel& model_;
  std::map<const Traffic*, AtLoad> known_;  // never iterated
  std::vector<UnseenLumps> unseen_;
};

}  // namespace napkin
