#include "cli/learn/workplace_page.h"

#include <cstdlib>
#include <filesystem>
#include <system_error>

namespace napkin::cli {

std::string workplace_page() {
  // The launcher of the npm package sets this path, in the notation of the user's system.
  if (const char* const named = std::getenv("NAPKIN_PAGE"); named != nullptr) {
    return named;
  }
  std::error_code error;
  const std::filesystem::path program = std::filesystem::read_symlink("/proc/self/exe", error);
  const std::filesystem::path page =
      program.parent_path().parent_path() / "share/napkin/napkin.html";
  return !error && std::filesystem::exists(page, error) ? page.string() : "";
}

}  // namespace napkin::cli
