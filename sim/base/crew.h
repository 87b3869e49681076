#pragma once

#include <atomic>      // atomic
#include <cstddef>     // size_t
#include <cstdint>     // uint32_t
#include <functional>  // function
#include <thread>      // jthread
#include <vector>      // vector

namespace napkin {

/// Threads that do short jobs together, again and again. A job begins within microseconds, because
/// the threads wait for it.
///
///     Crew crew(2);
///     crew.run([&](std::size_t member) { parts[member].advance(); });
class Crew {
 public:
  /// Requires: size >= 1. The calling thread is one of them. The crew is smaller if the operating
  /// system refuses a thread.
  explicit Crew(std::size_t size);
  ~Crew();
  Crew(const Crew&) = delete;
  Crew& operator=(const Crew&) = delete;

  [[nodiscard]] std::size_t size() const { return helpers_.size() + 1; }

  /// Calls `job` on each thread with its number, and waits until all have returned. The calling
  /// thread has the number 0. Requires: `job` does not throw.
  void run(const std::function<void(std::size_t member)>& job);

 private:
  void begin(const std::function<void(std::size_t)>* job);
  void help(std::size_t member);

  // The operating system can wait for a change of 32 bits directly.
  std::atomic<std::uint32_t> jobs_ = 0;                    // begun so far
  std::atomic<std::uint32_t> busy_ = 0;                    // helpers that do the present job
  const std::function<void(std::size_t)>* job_ = nullptr;  // null: the helpers leave
  std::vector<std::jthread> helpers_;
};

}  // namespace napkin
