#include "cli/process/progress.h"

#include <algorithm>
#include <cstdio>
#include <mutex>
#include <utility>

#include <fmt/format.h>

#include "cli/process/notices.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"

namespace napkin::cli {

namespace {

using Clock = std::chrono::steady_clock;

constexpr int kBarCells = 20;
constexpr std::size_t kColumns = 79;
constexpr std::chrono::milliseconds kFrame{100};
constexpr std::chrono::seconds kFirstFrame{1};
constexpr std::chrono::seconds kBetweenAnswers{10};
constexpr std::chrono::seconds kFirstLine{30};

/// The one line of the program.
struct Line {
  std::mutex mutex;
  Clock::time_point started = Clock::now();
  Clock::time_point last = started;  // of the latest output
  bool is_on_screen = false;
  bool has_search = false;
  bool keeps_steps = false;
  std::string answer;
  std::string work;
  std::string logged;  // the latest answer in the log

  [[nodiscard]] std::string age() const {
    return fmt::format("{:.0f}s", std::chrono::duration<double>(Clock::now() - started).count());
  }

  /// True if a terminal may get a new frame, or a log a new line.
  bool take_turn(bool is_news) {
    const Clock::time_point now = Clock::now();
    const Clock::duration pause =
        can_show_progress() ? std::max<Clock::duration>(kFrame, started + kFirstFrame - last)
        : is_news           ? kBetweenAnswers
                            : std::max<Clock::duration>(kFirstLine, last - started);
    const bool is_due = now - last >= (has_page() ? kFrame : pause);
    last = is_due ? now : last;
    return is_due;
  }

  void print(const std::string& text, double share, const std::string& details) {
    if (can_show_progress()) {
      is_on_screen = true;
      show_progress(shorten_to_width(text, kColumns), share, details);
    } else {
      fmt::print(stderr, "{}\n", text);
    }
    std::fflush(stderr);
  }

  void erase() {
    if (std::exchange(is_on_screen, false)) {
      erase_progress();
    }
  }

  void show_search() {
    if (!take_turn(answer != logged)) {
      return;
    }
    logged = answer;
    const std::string time = " (" + age() + ")";
    const std::string so_far = answer.empty() ? "" : "So far: " + answer + ".";
    const std::string whole = so_far.empty() && work.empty()   ? "Searching"
                              : so_far.empty() || work.empty() ? so_far + work
                                                               : so_far + " " + work;
    const std::string text =
        so_far.empty() || columns_of(whole + time) <= kColumns ? whole : so_far;
    print((can_show_progress() ? shorten_to_width(text, kColumns - time.size()) : whole) + time,
          0,
          text);
  }

  void tell(std::string& slot, const std::string& text) {
    const std::lock_guard lock(mutex);
    if (!has_search) {
      return;
    }
    work.clear();
    slot = printable(text);
    if (keeps_steps) {
      erase();
      fmt::print(
          stderr, "{}\n", wrap((&slot == &answer ? "So far: " : "") + slot + ".", kColumns, 2));
    } else {
      show_search();
    }
  }
};

Line the_line;

}  // namespace

SearchProgress::SearchProgress(bool wanted, bool keeps_steps) {
  const std::lock_guard lock(the_line.mutex);
  the_line.has_search = wanted;
  the_line.keeps_steps = keeps_steps;
}

SearchProgress::~SearchProgress() {
  finish();
}

void SearchProgress::tell_answer(const std::string& answer) {
  the_line.tell(the_line.answer, answer);
}

void SearchProgress::tell_work(const std::string& work) {
  the_line.tell(the_line.work, work);
}

void SearchProgress::finish() {
  const std::lock_guard lock(the_line.mutex);
  the_line.has_search = false;
  the_line.erase();
}

Progress::Progress(const std::string& what, Duration simulated_total, bool wanted)
    : what_(printable(what)), total_(simulated_total), is_wanted_(wanted) {}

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
  // Further runs have moved the end.
  has_end_ = has_end_ && share >= share_;
  share_ = share;
  const std::lock_guard lock(the_line.mutex);
  if (the_line.has_search) {
    the_line.show_search();
    return;
  }
  if (!the_line.take_turn(false)) {
    return;
  }
  const std::string simulated = fmt::format("{:.1f} s simulated", simulated_seconds);
  if (!has_end_) {
    the_line.print(fmt::format("{}: {} ({})", what_, simulated, the_line.age()), share, simulated);
    return;
  }
  const double left_seconds = share > 0 ? elapsed_seconds * (1 - share) / share : 0;
  const std::string facts = fmt::format(
      "{:.0f}%, {}{}",
      100 * share,
      simulated,
      left_seconds >= 1 ? fmt::format(", {:.0f} s left at this load", left_seconds) : "");
  const int cells = static_cast<int>(share * kBarCells);
  the_line.print(can_show_progress()
                     ? fmt::format("[{:#<{}}{:.<{}}] {}", "", cells, "", kBarCells - cells, facts)
                     : what_ + ": " + facts,
                 share,
                 facts);
}

void Progress::finish() {
  const std::lock_guard lock(the_line.mutex);
  if (!the_line.has_search) {
    the_line.erase();
  }
}

}  // namespace napkin::cli
