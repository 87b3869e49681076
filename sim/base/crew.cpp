#include "sim/base/crew.h"

#include <exception>

namespace napkin {

namespace {

/// Waits until `value` is no longer `old`, and returns the new value. Waking a thread takes longer
/// than most of these waits, so the thread first polls for about 0.1 ms. It must not yield instead:
/// on a busy machine it would lose a whole time slice for each job.
std::uint32_t next_value(const std::atomic<std::uint32_t>& value, std::uint32_t old) {
  constexpr int kPolls = 250'000;
  for (int poll = 0; poll < kPolls && value == old; ++poll) {
  }
  value.wait(old);
  return value;
}

}  // namespace

Crew::Crew(std::size_t size) {
  try {
    for (std::size_t member = 1; member < size; ++member) {
      helpers_.emplace_back([this, member] { help(member); });
    }
  } catch (const std::exception&) {
    return;  // no thread or no memory is left; the others do the work
  }
}

Crew::~Crew() {
  begin(nullptr);
}

void Crew::run(const std::function<void(std::size_t)>& job) {
  begin(&job);
  job(0);
  for (std::uint32_t busy = busy_; busy > 0;) {
    busy = next_value(busy_, busy);
  }
}

void Crew::begin(const std::function<void(std::size_t)>* job) {
  job_ = job;
  busy_ = static_cast<std::uint32_t>(helpers_.size());
  ++jobs_;
  jobs_.notify_all();
}

void Crew::help(std::size_t member) {
  for (std::uint32_t jobs = 0;;) {
    jobs = next_value(jobs_, jobs);
    if (job_ == nullptr) {
      return;
    }
    (*job_)(member);
    if (--busy_ == 0) {
      busy_.notify_all();
    }
  }
}

}  // namespace napkin
