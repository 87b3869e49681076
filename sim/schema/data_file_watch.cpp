#include "sim/schema/data_file_watch.h"

#include <string>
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
  if (watch_of_thread == nullptr) {
    return;
  }
  // A file may be larger than the memory. Each piece is followed by its number.
  constexpr std::size_t kPieceBytes = std::size_t{1} << 16U;
  const std::unique_ptr<std::istream> input = open_file(file);
  std::string piece(kPieceBytes, '\0');
  for (std::size_t number = 0; *input; ++number) {
    input->read(piece.data(), static_cast<std::streamsize>(piece.size()));
    watch_of_thread->see_(piece.substr(0, static_cast<std::size_t>(input->gcount())) + " " +
                          std::to_string(number));
  }
}

void DataFileWatch::note_import(const Node& root) {
  if (watch_of_thread != nullptr) {
    watch_of_thread->see_(yaml_text(root));
  }
}

}  // namespace napkin
