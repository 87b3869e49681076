#include "cli/price_arguments.h"

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>

#include "reports/files/atomic_file.h"
#include "sim/table/table_mistake.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::cli {

void add_prices_option(Command& command, std::string& file) {
  command.add("--prices", &file, "Your prices, discounts and currency (CSV)", {.type = "FILE"});
}

PriceBook read_prices(const std::string& file) {
  constexpr std::size_t kBytesMax = 4'000'000;
  if (file.empty()) {
    return {};
  }
  std::ifstream input(file, std::ios::binary);
  if (!input || std::filesystem::is_directory(file)) {
    throw reports::FileError(file, "read", input ? EISDIR : errno);
  }
  std::string text(kBytesMax + 1, '\0');  // a pipe cannot seek, so the reader gets a copy
  input.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(input.gcount()));
  if (text.size() > kBytesMax) {
    throw reports::FileError(file, "is too large for a price list");
  }
  try {
    std::istringstream table(text);
    return PriceBook::read(table, std::filesystem::path(file).filename().string());
  } catch (const TableMistake& mistake) {
    Diagnostics diagnostics;
    const auto source = std::make_shared<Source>(Source{file, "", Origin::kData});
    diagnostics.error(Mark{source, mistake.line, mistake.column}, mistake.message, mistake.hint);
    throw ScenarioError(diagnostics);
  }
}

}  // namespace napkin::cli
