#include "import/formats/yaml_documents.h"

#include <cstddef>
#include <cstdint>
#include <fstream>
#include <memory>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/configs/config_words.h"
#include "import/formats/input_file.h"
#include "sim/base/encoding.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/loader.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kManifestBytesMax = std::size_t{16} << 20U;
constexpr std::size_t kDocumentsMax = 2000;

/// A part of a file between two separators.
struct DocumentText {
  std::string text{};
  std::uint32_t lines_before = 0;
};

/// Turns the positions in a document into those in its file.
class DocumentInFile {
 public:
  DocumentInFile(std::shared_ptr<const Source> file, std::uint32_t lines_before)
      : file_(std::move(file)), lines_before_(lines_before) {}

  [[nodiscard]] Mark of(const Mark& mark) const {
    return {file_, mark.line == 0 ? 0 : mark.line + lines_before_, mark.column};
  }

  [[nodiscard]] Node of(const Node& node) const {
    if (node.is_list()) {
      return Node::list(collected(node.items(), [this](const Node& item) { return of(item); }),
                        of(node.mark()));
    }
    if (node.is_map()) {
      const auto moved = [this](const NodeEntry& entry) {
        return NodeEntry{entry.key, of(entry.mark), of(entry.value)};
      };
      return Node::map(collected(node.entries(), moved), of(node.mark()));
    }
    const ScalarLook look{.quoted = node.quoted(),
                          .length = static_cast<std::uint32_t>(node.length())};
    return node ? Node::scalar(node.text(), of(node.mark()), look) : node;
  }

 private:
  std::shared_ptr<const Source> file_;
  std::uint32_t lines_before_;
};

/// In Compose, `!reset` removes the value of an earlier file, and `!override` replaces it.
void remove_compose_tags(std::string& line) {
  constexpr std::string_view kOverride = " !override";
  if (const std::size_t at = line.find(": !reset"); at != line.npos) {
    const std::size_t value = line.find_first_not_of(' ', at + 8);
    const bool is_empty =
        value != line.npos && (line.substr(value, 2) == "{}" || line.substr(value, 2) == "[]");
    line.replace(at,
                 (is_empty ? value + 2 : std::min(line.find_first_of(",}", at), line.size())) - at,
                 ": null");
  }
  if (const std::size_t at = line.find(kOverride); at != line.npos) {
    line.replace(at, kOverride.size(), kOverride.size(), ' ');
  }
}

void refuse_template(const std::filesystem::path& file,
                     std::string_view line,
                     std::uint32_t number) {
  const std::string_view action = line.substr(std::min(line.find("{{"), line.size()));
  const std::filesystem::path folder = file.parent_path();
  const auto has = [action](std::string_view part) { return action.find(part) != action.npos; };
  if (file.filename() == "Chart.yaml" ||
      (!trimmed(line).starts_with('#') &&
       (has(" .Values.") || has("{.Values.") || has(".Release.Name") || has(" include \"")))) {
    const std::string chart =
        (folder.filename() == "templates" ? folder.parent_path() : folder).string();
    refuse_at({file, number},
              "this Helm chart is not rendered",
              fmt::format("pass the output of: helm template {}",
                          shell_word(chart.empty() ? "." : chart)));
  }
}

/// Messages quote the lines of a file, so stars take the place of its passwords.
void hide_secrets(std::string& line) {
  for (std::size_t at = line.find_first_of(":="); at != line.npos;
       at = line.find_first_of(":=", at + 1)) {
    constexpr std::size_t kNameBytesMax = 64;
    const std::string_view before = std::string_view(line).substr(at - std::min(at, kNameBytesMax),
                                                                  std::min(at, kNameBytesMax));
    const bool is_login = line.compare(at, 3, "://") == 0;
    if (!is_login && !names_secret(before.substr(before.find_last_of(" ,{[") + 1))) {
      continue;
    }
    const std::size_t begin =
        std::min(line.find_first_not_of(is_login ? ":/" : ":= ", at), line.size());
    const std::size_t space = std::min(line.find(' ', begin), line.size());
    const std::size_t end =
        is_login ? begin + std::string_view(line).substr(begin, space - begin).rfind('@') + 1
                 : space;
    line.replace(begin, end - begin, end - begin, '*');
    at = std::max(end, at + 1) - 1;
  }
}

Node parse_document(const std::string& name, std::string text, Diagnostics& diagnostics) {
  text += "#";  // the parser would take a final newline for the end of an open quote
  return load_text(std::make_shared<const Source>(Source{.name = name, .text = std::move(text)}),
                   diagnostics,
                   {.file_bytes_max = kManifestBytesMax,
                    .depth_max = 64,
                    .nodes_max = 1'000'000,
                    .scalar_bytes_max = std::size_t{1} << 20U,
                    .key_bytes_max = 1024,
                    .allows_any_bytes_in_comments = true});
}

Node load_document(const std::shared_ptr<const Source>& file, const DocumentText& document) {
  Diagnostics diagnostics;
  const Node root = parse_document(file->name, document.text, diagnostics);
  if (!diagnostics.empty()) {
    // Messages also name lines in their text, so empty lines stand for the earlier documents.
    Diagnostics in_file;
    parse_document(file->name, std::string(document.lines_before, '\n') + document.text, in_file);
    Diagnostics hidden;
    for (Diagnostic mistake : in_file.sorted()) {
      mistake.mark.source = file;
      hidden.add(std::move(mistake));
    }
    throw ScenarioError(hidden);
  }
  return DocumentInFile(file, document.lines_before).of(root);
}

}  // namespace

std::vector<Node> read_yaml_documents(const std::filesystem::path& file) {
  std::ifstream input = open_input(file);
  const auto source = std::make_shared<Source>(Source{.name = file.string(), .text = ""});
  std::vector<DocumentText> documents;
  try {
    TextLines lines(input);
    DocumentText next;
    bool has_content = false;
    std::string line;
    for (bool has_line = true; has_line;) {
      has_line = lines.next(line);
      std::string shown = has_line ? line : "";
      hide_secrets(shown);
      source->text.append(shown).append("\n");
      if (source->text.size() > kManifestBytesMax || documents.size() > kDocumentsMax) {
        refuse_at({file}, "the file is too large", "at most 16MiB and 2000 documents");
      }
      refuse_template(file, line, lines.number());
      remove_compose_tags(line);
      if (!has_line || line.starts_with("---") || line == "...") {
        if (std::exchange(has_content, false)) {
          documents.push_back(std::move(next));
        }
        next = {.lines_before = static_cast<std::uint32_t>(lines.number()) - 1};
        // A document in braces may begin on the line of its separator.
        line = has_line && trimmed(std::string_view(line).substr(3)).starts_with('{')
                   ? "   " + line.substr(3)
                   : "";
      }
      next.text.append(line).append("\n");
      has_content |= !trimmed(line).empty() && !trimmed(line).starts_with('#');
    }
  } catch (const TableMistake& mistake) {
    refuse_at({file, mistake.line},
              mistake.message,
              mistake.hint == kSaveAsUtf8 ? kSaveAsUtf8 : "expected YAML or JSON");
  }
  return collected(documents,
                   [&source](const DocumentText& one) { return load_document(source, one); });
}

std::string origin_of(const Mark& mark) {
  return fmt::format("{}:{}", std::filesystem::path(mark.file()).filename().string(), mark.line);
}

}  // namespace napkin::traced
