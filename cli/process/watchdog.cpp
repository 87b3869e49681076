#include "cli/process/watchdog.h"

#include <cstdio>
#include <utility>

#include <unistd.h>

#include "cli/process/interrupt.h"

namespace napkin::cli {

namespace {

constexpr Duration kPeriod = 5ms;
constexpr Duration kSavingMax = 30s;

// Global, because any watchdog may end the program.
std::mutex ending;
Watchdog::LastWords::Save last_words;

[[noreturn]] void end_program(const Watchdog::Reason& reason) {
  const std::lock_guard lock(ending);
  std::fprintf(stderr, "%s\n", reason.text.c_str());
  const int status = last_words ? last_words(reason) : reason.status;
  _exit(Interrupt::signal() != 0 ? Interrupt::exit_status() : status);
}

}  // namespace

Watchdog::LastWords::LastWords(Save save) {
  const std::lock_guard lock(ending);
  last_words = std::move(save);
}

Watchdog::LastWords::~LastWords() {
  const std::lock_guard lock(ending);
  last_words = nullptr;
}

Watchdog::Watchdog(const Machine& machine, Options options)
    : machine_(machine),
      options_(std::move(options)),
      thread_([this](const std::stop_token& stop) { watch(stop); }) {}

void Watchdog::watch(const std::stop_token& stop) {
  std::optional<Duration> alarmed_at;
  std::unique_lock lock(mutex_);
  while (!wake_.wait_for(lock, stop, kPeriod, [&stop] { return stop.stop_requested(); })) {
    const MachineUse use = machine_.use();
    const bool is_interrupted = Interrupt::signal() != 0;
    const std::optional<Reason> reason = options_.find_reason(use);
    if (!reason && !is_interrupted) {
      continue;
    }
    alarm_.store(true);
    if (!alarmed_at) {
      alarmed_at = use.wall;
    }
    const Duration grace =
        is_noticed_.load() || Interrupt::keeps_results() ? kSavingMax : options_.grace;
    if ((reason && reason->is_urgent) || use.wall - *alarmed_at >= grace) {
      end_program(reason.value_or(Reason{"napkin: interrupted.", Interrupt::exit_status()}));
    }
  }
}

}  // namespace napkin::cli
