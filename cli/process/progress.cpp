#include "cli/process/progress.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <fmt/format.h>

#include "cli/process/notices.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"

namespace napkin::cli {

namespace {

constexpr int kBarCells = 24;
constexpr std::chrono::milliseconds kFrame{100};
constexpr std::chrono::seconds kFirstLine{30};

}  // namespace

Progress::Progress(const std::string& what, Duration simulated_total, bool wanted)
    : what_(printable(what)),
      total_(simulated_total),
      is_wanted_(wanted),
      is_terminal_(can_show_progress()),
      due_(started_ + (is_terminal_ ? Clock::duration(kFrame) : Clock::duration(kFirstLine))) {}

void Progress::advise(double share, double elapsed_seconds) {
  constexpr double kSecondsForRate = 1;
  constexpr double kSlowSeconds = 60;
  running_since_ = share > 0 ? running_since_ : elapsed_seconds;
  const double running = elapsed_seconds - running_since_;
  if (!advice_.empty() && running > kSecondsForRate && running > kSlowSeconds * share) {
    finish();
    fmt::print(stderr,
               "This run takes about {} at this load. {}\n",
               reports::rough_duration(1e9 * running / share),
               std::exchange(advice_, {}));
  }
}

void Progress::show(double simulated_seconds, std::int64_t runs) {
  const Clock::time_point now = Clock::now();
  if (!is_wanted_) {
    return;
  }
  const double share =
      std::clamp(simulated_seconds / to_seconds(total_) / static_cast<double>(runs), 0.0, 1.0);
  const double elapsed_seconds = std::chrono::duration<double>(now - started_).count();
  advise(share, elapsed_seconds);
  if (now < due_) {
    return;
  }
  const double left_seconds = share > 0 ? elapsed_seconds * (1 - share) / share : 0;
  const std::string times =
      fmt::format("{:.1f} s simulated{}",
                  simulated_seconds,
                  has_end_ ? fmt::format(", {:.0f} s left at this load", left_seconds) : "");
  const std::string facts = has_end_ ? fmt::format("{:3.0f}%  {}", 100 * share, times) : times;
  if (is_terminal_) {
    due_ = now + kFrame;
    on_screen_ = true;
    const int cells = static_cast<int>(share * kBarCells);
    show_progress(
        fmt::format("{} [{:#<{}}{:.<{}}] {}", what_, "", cells, "", kBarCells - cells, facts),
        share,
        fmt::format("{:.0f}%, {}", 100 * share, times));
  } else {
    due_ = now + (now - started_);  // after 30 s, 1 min, 2 min, ..., to keep logs short
    fmt::print(stderr, "{}: {}\n", what_, facts);
  }
  std::fflush(stderr);
}

void Progress::finish() {
  if (on_screen_) {
    erase_progress();
    on_screen_ = false;
  }
}

}  // namespace napkin::cli
