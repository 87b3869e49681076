#include "sim/yaml/loader.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <yaml-cpp/anchor.h>
#include <yaml-cpp/emitterstyle.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/yaml/files.h"
#include "sim/yaml/text_checks.h"
#include "sim/yaml/tree_builder.h"

namespace napkin {
namespace {

// Messages of the parser, and a clearer message and hint for each.
struct Translation {
  std::string_view parser;
  std::string_view message;
  std::string_view hint;
};

constexpr std::array kTranslations = {
    Translation{"illegal map value",
                "unexpected \":\"",
                "check the indentation, or quote a value that holds \": \""},
    Translation{"illegal map key", "unexpected key", "check the indentation"},
    Translation{"illegal block entry", "unexpected list item (-)", "check the indentation"},
    Translation{"illegal tab when looking for indentation",
                "a tab in the indentation",
                "indent with spaces"},
    Translation{"end of map not found",
                "this line belongs to no map or list",
                "check the indentation and the colon after each key"},
    Translation{
        "end of sequence not found", "this line belongs to no list", "check the indentation"},
    Translation{"end of map flow not found", "a { is not closed", "close it with }"},
    Translation{"end of sequence flow not found", "a [ is not closed", "close it with ]"},
    Translation{"illegal flow end", "a closing bracket without an opening one", ""},
    Translation{"illegal EOF in scalar", "a quotation mark is not closed", ""},
    Translation{"unknown escape character",
                "an unknown escape in double quotes",
                "use single quotes, or write \\\\ for a backslash"},
    Translation{"illegal document indicator", "a second document starts within a value", ""},
    Translation{"unknown token", "a character that cannot start a value", "quote the value"},
    Translation{"referenced anchor",
                "this alias (*) has no anchor (&) above it",
                "write &name before the value to repeat, or quote a text that starts with *"},
    Translation{"alias", "an alias is a * and a name", "quote a text that starts with *"},
    Translation{"anchor", "an anchor is one & and a name", "quote a text that starts with &"},
    Translation{"tag", "tags (!) are not supported", "remove the tag"},
    Translation{"directive", "directives (%) are not supported", "remove the line"},
    Translation{"YAML version", "directives (%) are not supported", "remove the line"},
};

std::uint32_t one_based(int position) {
  return position < 0 ? 1U : static_cast<std::uint32_t>(position) + 1U;
}

// Passes parser events to the builder, and rejects YAML features that scenarios may not use.
class Events final : public YAML::EventHandler {
 public:
  // `text` is the part of the source that the parser receives.
  Events(std::shared_ptr<const Source> source,
         std::string_view text,
         Diagnostics& diagnostics,
         TreeBuilder& builder)
      : source_(std::move(source)), text_(text), diagnostics_(diagnostics), builder_(builder) {}

  void OnDocumentStart(const YAML::Mark& mark) override {
    ++documents_;
    if (documents_ > 1) {
      const Mark at = located(mark);
      const bool separated = source_->text.find("\n---") != std::string::npos;
      throw LimitReached{{at,
                          1,
                          separated ? "a second document" : "text after the end of the scenario",
                          separated ? "a scenario has one document; remove the --- line"
                                    : "check the indentation"},
                         false};
    }
  }

  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    builder_.add_scalar(null_text(mark), located(mark), {}, anchor);
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    builder_.add_alias(anchor, located(mark));
  }

  void OnScalar(const YAML::Mark& mark,
                const std::string& tag,
                YAML::anchor_t anchor,
                const std::string& value) override {
    refuse_tag(mark, tag);
    const bool quoted = tag == "!";
    const std::size_t length = value.size() + (quoted ? 2 : 0);
    builder_.add_scalar(
        value, located(mark), {quoted, false, static_cast<std::uint32_t>(length)}, anchor);
  }

  void OnSequenceStart(const YAML::Mark& mark,
                       const std::string& tag,
                       YAML::anchor_t anchor,
                       YAML::EmitterStyle::value style) override {
    refuse_tag(mark, tag == "!" ? "!!" : tag);
    builder_.open(Node::Kind::kList, located(mark), style == YAML::EmitterStyle::Flow, anchor);
  }

  void OnSequenceEnd() override { builder_.close(); }

  void OnMapStart(const YAML::Mark& mark,
                  const std::string& tag,
                  YAML::anchor_t anchor,
                  YAML::EmitterStyle::value style) override {
    refuse_tag(mark, tag == "!" ? "!!" : tag);
    builder_.open(Node::Kind::kMap, located(mark), style == YAML::EmitterStyle::Flow, anchor);
  }

  void OnMapEnd() override { builder_.close(); }

 private:
  [[nodiscard]] Mark located(const YAML::Mark& mark) const {
    return {source_, one_based(mark.line), one_based(mark.column)};
  }

  // The parser reports `~` and `null` in the same way as an empty value.
  [[nodiscard]] std::string null_text(const YAML::Mark& mark) const {
    const auto position = static_cast<std::size_t>(std::max(mark.pos, 0));
    const std::string_view rest = text_.substr(std::min(position, text_.size()));
    for (const std::string_view word : {"~", "null", "Null", "NULL"}) {
      if (rest.starts_with(word)) {
        return std::string(word == "~" ? word : "null");
      }
    }
    return {};
  }

  void refuse_tag(const YAML::Mark& mark, std::string_view tag) {
    if (!tag.empty() && tag != "?" && tag != "!") {
      diagnostics_.error(located(mark), "tags (!) are not supported", "remove the tag");
    }
  }

  std::shared_ptr<const Source> source_;
  std::string_view text_;
  Diagnostics& diagnostics_;
  TreeBuilder& builder_;
  int documents_ = 0;
};

bool is_indented_with_tab(std::string_view line) {
  return line.substr(0, line.find_first_not_of(" \t")).find('\t') != std::string_view::npos;
}

/// Reports what a copy from a web page leaves in this line. Returns whether there is such a cause.
bool report_copied_text(const Mark& mark, Diagnostics& diagnostics) {
  constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
  const std::string_view line = line_of(*mark.source, mark.line);
  if (line.starts_with("```")) {
    diagnostics.error(Mark{mark.source, mark.line, 1}, "a fence of Markdown", "remove the line");
    return true;
  }
  const std::size_t at = line.find(kNoBreakSpace);
  const bool is_syntax = at != line.npos && (at == line.find_first_not_of(' ') ||
                                             line[at - 1] == ':' || line[at - 1] == '-');
  if (is_syntax) {
    diagnostics.error(Mark{mark.source, mark.line, static_cast<std::uint32_t>(at + 1)},
                      "a no-break space",
                      "write an ordinary space");
  }
  return is_syntax;
}

void report(const YAML::Exception& error,
            const std::shared_ptr<const Source>& source,
            Diagnostics& diagnostics) {
  const Mark mark{source, one_based(error.mark.line), one_based(error.mark.column)};
  if (is_indented_with_tab(line_of(*source, mark.line))) {
    diagnostics.error(mark, "a tab in the indentation", "indent with spaces");
    return;
  }
  // The parser may notice the mistake only in the next line.
  if ((mark.line > 1 && report_copied_text({source, mark.line - 1, 1}, diagnostics)) ||
      report_copied_text(mark, diagnostics)) {
    return;
  }
  const std::optional<WordAt> address = unquoted_address(source);
  if (address && address->mark.line <= mark.line) {
    diagnostics.add({address->mark,
                     address->text.size(),
                     "an address with brackets needs quotes",
                     fmt::format("write \"{}\"", address->text)});
    return;
  }
  if (const std::optional<WordAt> key = key_without_colon(source, mark.line)) {
    diagnostics.add({key->mark,
                     key->text.size(),
                     fmt::format("{} has no colon", quote(key->text)),
                     fmt::format("write {}:", key->text)});
    return;
  }
  for (const Translation& known : kTranslations) {
    if (error.msg.find(known.parser) == std::string::npos) {
      continue;
    }
    const bool flow = known.parser.find("flow not found") != std::string_view::npos;
    const std::optional<Mark> open = flow ? unclosed_bracket(source) : std::nullopt;
    diagnostics.error(open.value_or(mark), std::string(known.message), std::string(known.hint));
    return;
  }
  diagnostics.error(mark, "invalid YAML: " + error.msg);
}

void report(const LimitReached& reached,
            const std::shared_ptr<const Source>& source,
            Diagnostics& diagnostics) {
  const std::optional<Mark> open = reached.bracket ? unclosed_bracket(source) : std::nullopt;
  if (open) {
    diagnostics.error(*open, "a bracket is not closed");
  } else {
    diagnostics.add(reached.diagnostic);
  }
}

void parse(const std::shared_ptr<const Source>& source,
           Diagnostics& diagnostics,
           TreeBuilder& builder) {
  const std::string text =
      source->text.substr(source->text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
  Events events(source, text, diagnostics, builder);
  std::istringstream input(text);
  try {
    YAML::Parser parser(input);
    if (parser.HandleNextDocument(events)) {
      // The handler reports text after the scenario as a mistake.
      parser.HandleNextDocument(events);
    }
  } catch (const TooManyMistakes&) {
    // Report the mistakes found so far.
  } catch (const LimitReached& reached) {
    report(reached, source, diagnostics);
  } catch (const YAML::Exception& error) {
    report(error, source, diagnostics);
  }
}

}  // namespace

Node load_text(std::shared_ptr<const Source> source,
               Diagnostics& diagnostics,
               const LoadLimits& limits) {
  if (!check_text(source, diagnostics, limits)) {
    return {};
  }
  const std::size_t mistakes_before = diagnostics.count();
  TreeBuilder builder(diagnostics, limits);
  parse(source, diagnostics, builder);
  const bool empty =
      !builder.has_root() || (builder.root().is_null() && builder.root().text().empty());
  if (empty && diagnostics.count() == mistakes_before) {
    if (source->origin == Origin::kSetting) {  // a value on the command line has no lines
      diagnostics.error(Mark{source, 0, 1},
                        "expected a value, found " + quote(source->text),
                        source->text.starts_with('#') ? "quote a text that starts with #" : "");
    } else {
      diagnostics.error(Mark{source, 1, 1}, "the scenario is empty", "create one with napkin init");
    }
    return {};
  }
  return builder.root();
}

namespace {

/// Whether a line starts with the key `napkin`. Only then may messages quote the text: an untrusted
/// scenario may extend a file with passwords, also through a symbolic link.
bool claims_to_be_scenario(std::string_view text) {
  constexpr std::string_view kKey = "napkin";
  for (std::size_t at = text.find(kKey); at != text.npos; at = text.find(kKey, at + 1)) {
    const std::size_t line = text.substr(0, at).find_last_of("\n{") + 1;
    const std::string_view before = text.substr(line, at - line);
    const std::string_view after = text.substr(at + kKey.size()).substr(0, 2);
    const bool ends = after.starts_with(':') || after.starts_with("\":") || after.starts_with("':");
    if (ends && before.find_first_not_of(" \t\"'") == before.npos) {
      return true;
    }
  }
  return false;
}

/// In YAML, a carriage return alone also ends a line. The parser does not know that.
void replace_lone_returns(std::string& text) {
  for (std::size_t at = text.find('\r'); at != text.npos; at = text.find('\r', at + 1)) {
    text[at] = text[at + 1] == '\n' ? '\r' : '\n';
  }
}

std::string folder_of(const std::filesystem::path& path) {
  const std::filesystem::path parent = path.parent_path();
  return parent.empty() ? "." : parent.string();
}

}  // namespace

Node load_file(const std::filesystem::path& path,
               Diagnostics& diagnostics,
               Origin origin,
               const LoadLimits& limits) {
  auto source = std::make_shared<Source>(Source{path.string(), {}, origin, folder_of(path)});
  std::error_code unreadable;
  if (std::filesystem::is_directory(path, unreadable)) {
    diagnostics.error(Mark{source}, "expected a scenario file, found a folder");
    return {};
  }
  const std::unique_ptr<std::istream> file = open_file(path);
  if (!*file) {
    const int reason = errno;
    diagnostics.error(Mark{source},
                      "cannot be read: " + std::generic_category().message(reason),
                      reason == ENOENT ? hint_for_missing(path) : "");
    return {};
  }
  // Read one byte more than the limit, to detect larger files.
  source->text.resize(limits.file_bytes_max + 1);
  file->read(source->text.data(), static_cast<std::streamsize>(source->text.size()));
  source->text.resize(static_cast<std::size_t>(file->gcount()));
  if (source->text.size() <= limits.file_bytes_max) {
    source->text = decode_file(std::move(source->text));
  }
  replace_lone_returns(source->text);
  source->text.shrink_to_fit();
  const bool is_chosen_by_scenario = origin == Origin::kBase || std::filesystem::is_symlink(path);
  if (is_chosen_by_scenario && !claims_to_be_scenario(source->text)) {
    diagnostics.error(
        Mark{source},
        "this is not a scenario",
        source->text.contains('\0') ? kSaveAsUtf8 : "a scenario has the key napkin: 1");
    return {};
  }
  return load_text(std::move(source), diagnostics, limits);
}

}  // namespace napkin
