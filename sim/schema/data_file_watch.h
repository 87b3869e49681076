#pragma once

#include <filesystem>
#include <functional>
#include <string_view>

#include "sim/yaml/node.h"

namespace napkin {

/// While this object exists, it sees the content of each data file and each imported file that
/// this thread reads for a scenario. At most one object may exist on a thread.
class DataFileWatch {
 public:
  explicit DataFileWatch(std::function<void(std::string_view content)> see);
  ~DataFileWatch();
  DataFileWatch(const DataFileWatch&) = delete;
  DataFileWatch& operator=(const DataFileWatch&) = delete;

  /// Called by the reader of data files.
  static void note(const std::filesystem::path& file);

  /// Called with the tree of an imported file. Its comments and its layout are left out.
  static void note_import(const Node& root);

 private:
  std::function<void(std::string_view)> see_;
};

}  // namespace napkin
