// A server that acknowledges a write before a second copy has it can lose this write. A run often
// loses none: the simulated copy leaves with the reply, and arrives even if its sender dies. So
// such a run does not prove that no write is lost.
#pragma once

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "sim/kernel/time.h"
#include "sim/stats/notice.h"

namespace napkin::components {

/// The loss of a server that may have had the only copy of some acknowledged writes.
struct UnsafeWrites {
  std::string because;    ///< a clause after the name of the component
  std::string remedy;     ///< see Risk
  double per_second = 0;  ///< the writes that the server acknowledged
  Time since{0};          ///< on the calendar; an earlier window is not at risk
};

/// Assumes that the writes of the last 10 ms may be lost, and at least one.
inline void note_unsafe_writes(const std::string& component,
                               UnsafeWrites writes,
                               Notices& notices) {
  constexpr double kUnsentSeconds = 0.01;
  const double count = std::max(std::ceil(writes.per_second * kUnsentSeconds), 1.0);
  Wording wording = worded(
      "{store} {because}, so the same fault can lose about {writes:.0f} of them in a real system",
      {{"store", component},
       {"because", std::move(writes.because)},
       {"writes", count},
       {"since_seconds", to_seconds(writes.since)}});
  notices.add_gap(NoticeCode::kBestCaseLog,
                  "lost(" + component + ")",
                  std::move(wording),
                  {.worsens = {"lost"},
                   .component = component,
                   .amount = count,
                   .remedy = std::move(writes.remedy)});
}

}  // namespace napkin::components
