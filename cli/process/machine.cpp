#include "cli/process/machine.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <limits>
#include <string>

#include <sys/resource.h>
#include <unistd.h>

#include "cli/process/deadline.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();

/// The most resident memory that the program has had.
std::int64_t peak_resident_bytes() {
#ifdef __APPLE__
  constexpr std::int64_t kUnit = 1;
#else
  constexpr std::int64_t kUnit = 1024;
#endif
  rusage usage{};
  return getrusage(RUSAGE_SELF, &usage) == 0 ? usage.ru_maxrss * kUnit : 0;
}

/// Resident memory of the program in pages; 0 if there is no /proc.
long resident_pages() {
  std::FILE* const file = std::fopen("/proc/self/statm", "r");
  if (file == nullptr) {
    return 0;
  }
  long total = 0;
  long resident = 0;
  const int read = std::fscanf(file, "%ld %ld", &total, &resident);
  std::fclose(file);
  return read == 2 ? resident : 0;
}

/// Reads a limit: a number of bytes, or a word such as "max" for no limit.
std::int64_t limit_in(const fs::path& file) {
  std::ifstream stream(file);
  std::int64_t bytes = 0;
  return stream >> bytes && bytes > 0 ? bytes : kUnlimited;
}

/// The lowest limit of a control group and its parents.
std::int64_t limit_of_group(const fs::path& hierarchy, std::string path) {
  std::int64_t limit = kUnlimited;
  while (true) {
    const fs::path group = hierarchy.string() + path;
    for (const char* const file : {"memory.max", "memory.high", "memory.limit_in_bytes"}) {
      limit = std::min(limit, limit_in(group / file));
    }
    if (path.empty()) {
      return limit;
    }
    path.resize(path.rfind('/') == std::string::npos ? 0 : path.rfind('/'));
  }
}

/// The memory limit of the container, from control groups version 1 and 2.
std::int64_t container_limit() {
  std::int64_t limit = kUnlimited;
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    // "0::/path", or "5:memory:/path".
    const std::size_t second_colon = line.find(':', line.find(':') + 1);
    const std::string path = second_colon == std::string::npos ? "" : line.substr(second_colon + 1);
    for (const char* const hierarchy : {"/sys/fs/cgroup", "/sys/fs/cgroup/memory"}) {
      limit = std::min(limit, limit_of_group(hierarchy, path));
    }
  }
  return limit;
}

/// The limit set by `ulimit -v`.
std::int64_t process_limit() {
  rlimit limit{};
  const bool is_limited = getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
  return is_limited ? static_cast<std::int64_t>(limit.rlim_cur) : kUnlimited;
}

std::int64_t installed_bytes() {
  const std::int64_t pages = sysconf(_SC_PHYS_PAGES);
  const std::int64_t page_bytes = sysconf(_SC_PAGESIZE);
  return pages > 0 && page_bytes > 0 ? pages * page_bytes : kUnlimited;
}

}  // namespace

Duration Machine::age() const {
  return std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - started_);
}

MachineUse Machine::use() const {
  static const std::int64_t kPageBytes = sysconf(_SC_PAGESIZE);
  const std::int64_t resident = resident_pages() * kPageBytes;
  return {.wall = Deadline::elapsed().value_or(age()),
          .memory_bytes = resident > 0 ? resident : peak_resident_bytes()};
}

std::int64_t Machine::memory_bytes_max() {
  // A search loads thousands of variants, and each of them asks.
  static const std::int64_t kLimit =
      std::min({installed_bytes(), container_limit(), process_limit()});
  return kLimit / 10 * 9;
}

}  // namespace napkin::cli
