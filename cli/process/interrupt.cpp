#include "cli/process/interrupt.h"

#include <atomic>
#include <csignal>

#include <unistd.h>

#include "cli/process/exit_status.h"

namespace napkin::cli {

namespace {

// Global, because signal handlers belong to the program and not to an object.
std::atomic<int> received = 0;
std::atomic<int> at_once = 0;  // the number of AtOnce objects
std::atomic<bool> has_results = false;

/// After a signal, the time in which a command must have saved its results.
constexpr unsigned kSavingSecondsMax = 35;

void end_now(int /*signal*/) {
  _exit(Interrupt::exit_status());
}

void on_signal(int signal) {
  if (received.exchange(signal) != 0 || (at_once.load() > 0 && !has_results.load())) {
    end_now(signal);
  }
  std::signal(SIGALRM, end_now);
  alarm(kSavingSecondsMax);
}

}  // namespace

void Interrupt::install() {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    std::signal(signal, on_signal);
  }
  // Ignore SIGPIPE, so that a closed pipe is reported as a write error.
  std::signal(SIGPIPE, SIG_IGN);
}

Interrupt::AtOnce::AtOnce() {
  ++at_once;
}

Interrupt::AtOnce::~AtOnce() {
  --at_once;
}

void Interrupt::keep_results() {
  has_results = true;
}

bool Interrupt::keeps_results() {
  return has_results.load();
}

int Interrupt::signal() {
  return received.load();
}

int Interrupt::exit_status() {
  return received.load() == SIGINT ? kInterrupted : kTerminated;
}

}  // namespace napkin::cli
