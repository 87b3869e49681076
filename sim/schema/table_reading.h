#pragma once

#include <atomic>

namespace napkin {

/// Exists while a table is read. The program reads its scenarios within a limit of time, and a
/// table with millions of rows needs a higher one.
class TableReading {
 public:
  TableReading() { ++count(); }

  ~TableReading() { --count(); }

  TableReading(const TableReading&) = delete;
  TableReading& operator=(const TableReading&) = delete;

  /// True if any thread reads a table. May be called on any thread.
  [[nodiscard]] static bool is_in_progress() { return count().load() > 0; }

 private:
  static std::atomic<int>& count() {
    static constinit std::atomic<int> objects = 0;
    return objects;
  }
};

}  // namespace napkin
