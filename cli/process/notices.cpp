#include "cli/process/notices.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>
#include <unistd.h>

#include "reports/files/json.h"
#include "sim/base/printable.h"

namespace napkin::cli {

namespace {

void send_notice(const reports::Json& notice) {
  fmt::print(stderr, "\x1e{}\n", notice.compact());
}

}  // namespace

bool has_page() {
  static const bool kHasPage = std::getenv("NAPKIN_NOTICES") != nullptr;
  return kHasPage;
}

bool can_show_progress() {
  return has_page() || isatty(STDERR_FILENO) != 0;
}

void show_progress(const std::string& line, double share, const std::string& details) {
  if (has_page()) {
    send_notice(reports::Json::Object{{"share", share}, {"details", details}});
  } else {
    fmt::print(stderr, "\r\x1b[K{}", line);
  }
}

void show_count(const std::string& subject,
                std::size_t done,
                std::size_t all,
                const std::string& things) {
  const std::string count = fmt::format("{} of {} {}", done, all, things);
  show_progress(subject.empty() ? count : printable(subject) + ": " + count,
                static_cast<double>(done) / static_cast<double>(std::max<std::size_t>(all, 1)),
                count);
}

void erase_progress() {
  std::fputs(has_page() ? "" : "\r\x1b[K", stderr);
}

void note_refusal(const std::string& reason) {
  if (has_page()) {
    send_notice(reports::Json::Object{{"refusal", reason}});
  }
}

}  // namespace napkin::cli
