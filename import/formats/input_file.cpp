#include "import/formats/input_file.h"

#include <algorithm>
#include <istream>
#include <memory>
#include <streambuf>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

/// Lets TextLines read a pipe: a seek to the start does nothing.
class UnseekingBuffer final : public std::streambuf {
 public:
  explicit UnseekingBuffer(std::streambuf& source) : source_(source) {}

 protected:
  std::streamsize xsgetn(char* bytes, std::streamsize count) override {
    return source_.sgetn(bytes, count);
  }

  pos_type seekpos(pos_type position, std::ios_base::openmode) override { return position; }

 private:
  std::streambuf& source_;
};

}  // namespace

Node whole_file(const std::filesystem::path& file) {
  return Node::scalar("",
                      {std::make_shared<const Source>(
                          Source{.name = file.string(), .text = "", .origin = Origin::kData})});
}

void refuse_at(const FilePlace& place, std::string message, std::string hint) {
  const std::shared_ptr<const Source> source = whole_file(place.file).mark().source;
  Diagnostics diagnostics;
  diagnostics.error(Mark{source, place.line, place.column}, std::move(message), std::move(hint));
  throw ScenarioError(diagnostics);
}

std::ifstream open_input(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream || std::filesystem::is_directory(file)) {
    refuse_at({file}, "the file does not exist, or cannot be read");
  }
  return stream;
}

std::optional<std::uint32_t> read_json_file(const std::filesystem::path& file,
                                            std::string_view expected,
                                            const JsonTaker& take) {
  std::ifstream opened = open_input(file);
  UnseekingBuffer bytes(*opened.rdbuf());
  std::istream input(&bytes);
  try {
    return read_json(input, expected, take);
  } catch (const JsonMistake& mistake) {
    refuse_at({file, mistake.line, mistake.column}, mistake.message, mistake.hint);
  } catch (const TableMistake& mistake) {
    refuse_at({file}, mistake.message, "expected " + std::string(expected));
  }
}

std::vector<std::filesystem::path> files_below(const std::string& path,
                                               const std::string& extensions) {
  if (!std::filesystem::is_directory(path)) {
    return {};
  }
  std::vector<std::filesystem::path> below;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(path)) {
    const std::filesystem::path name = lower_case(entry.path().filename().string());
    const std::string extension =
        (name.extension() == ".gz" ? name.stem() : name).extension().string();
    if (entry.is_regular_file() && !name.string().starts_with('.') && !extension.empty() &&
        is_among(extension, extensions)) {
      below.push_back(entry.path());
    }
  }
  std::ranges::sort(below);
  return below;
}

std::vector<std::filesystem::path> files_of(const std::vector<std::string>& paths,
                                            const std::string& extensions) {
  std::vector<std::filesystem::path> files;
  for (const std::string& path : paths) {
    if (!std::filesystem::is_directory(path)) {
      files.emplace_back(path);
      continue;
    }
    const std::vector<std::filesystem::path> below = files_below(path, extensions);
    if (below.empty()) {
      refuse_at({path}, "the folder has no file that ends with one of " + extensions);
    }
    files = joined(std::move(files), below);
  }
  return files;
}

}  // namespace napkin::traced
