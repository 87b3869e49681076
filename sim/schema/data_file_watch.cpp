#include "sim/schema/data_file_watch.h"

#include <sstream>
#include <utility>

#include "sim/yaml/files.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

// It only observes, so it cannot influence a run.
thread_local constinit const DataFileWatch* watch_of_thread = nullptr;

}  // namespace

DataFileWatch::DataFileWatch(std::function<void(std::string_view)> see) : see_(std::move(see)) {
  watch_of_thread = this;
}

DataFileWatch::~DataFileWatch() {
  watch_of_thread = nullptr;
}

void DataFileWatch::note(const std::filesystem::path& file) {
  if (watch_of_thread != nullptr) {
    std::ostringstream content;
    content << open_file(file)->rdbuf();
    watch_of_thread->see_(content.view());
  }
}

void DataFileWatch::note_import(const Node& root) {
  if (watch_of_thread != nullptr) {
    watch_of_thread->see_(yaml_text(root));
  }
}

}  // namespace napkin
