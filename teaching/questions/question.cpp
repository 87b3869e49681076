#include "teaching/questions/question.h"

#include <algorithm>
#include <memory>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/compile/written_component.h"
#include "sim/component/component_kind.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/parameters.h"
#include "sim/scenario/with_products.h"
#include "sim/spec/scenario_keys.h"
#include "sim/yaml/files.h"
#include "sim/yaml/loader.h"
#include "teaching/questions/outage_round.h"

namespace napkin::questions {

namespace {

constexpr std::string_view kRulesFile = "questions/common/rules.yaml";
constexpr std::string_view kFailoverFile = "questions/common/failover.yaml";

std::filesystem::path locate_shipped(const std::string& name,
                                     const Mark& mark,
                                     Diagnostics& diagnostics) {
  const auto file = find_in(shipped_questions(), name) == nullptr
                        ? std::nullopt
                        : shipped_path("questions/" + name + ".yaml");
  if (!file) {
    const std::string_view meant = nearest_name(name, shipped_questions());
    diagnostics.error(mark,
                      "there is no question " + quote(name),
                      meant.empty() ? "see napkin list questions; name a file with its ending"
                                    : "did you mean " + quote(meant) + "?");
  }
  return file.value_or("");
}

Node shipped_keys(std::string_view name, Diagnostics& diagnostics) {
  const auto file = shipped_path(name);
  return file ? load_file(*file, diagnostics, Origin::kBase) : Node();
}

bool names_a_file(std::string_view name) {
  return name.find('.') != std::string_view::npos;
}

/// The items of a list, and those of the lists in it.
Node flattened(const Node& list) {
  std::vector<Node> items;
  for (const Node& item : list.items()) {
    items = joined(std::move(items), item.is_list() ? item.items() : std::vector{item});
  }
  return Node::list(std::move(items), list.mark());
}

/// Replaces the parameters of a question, which differ from round to round.
class QuestionText {
 public:
  QuestionText(Node root, Diagnostics& diagnostics)
      : root_(std::move(root)), diagnostics_(diagnostics) {}

  /// The whole question. Each round has its own parameters.
  [[nodiscard]] Node resolved() const {
    std::vector<NodeEntry> entries = root_.entries();
    Parameters parameters(root_.at("params"), diagnostics_);
    for (NodeEntry& entry : entries) {
      if (entry.key != "rounds") {
        entry.value = parameters.substitute(entry.value);
        continue;
      }
      for (const NodeEntry& round : root_.at("rounds").entries()) {
        const Node text = Parameters(params_of(round.value), diagnostics_).substitute(round.value);
        entry.value = with_value(entry.value, round.key, text);
      }
    }
    return Node::map(std::move(entries), root_.mark());
  }

  [[nodiscard]] Node scenario_of(const std::string& name, const Round& round) const {
    Parameters parameters(params_of(root_.at("rounds").at(name)), diagnostics_);
    std::vector<NodeEntry> entries;
    for (const char* const key : {"napkin", "regions", "links", "components", "run"}) {
      if (const NodeEntry* const entry = root_.find(key)) {
        entries.push_back({key, entry->mark, parameters.substitute(entry->value)});
      }
    }
    std::vector<NodeEntry> own{{"expect", round.expect.mark(), flattened(round.expect)}};
    for (const auto& [key, node] : {std::pair("run", round.run), {"timeline", round.timeline}}) {
      if (node) {
        own.push_back({key, node.mark(), node});
      }
    }
    return with_products(
        merge(Node::map(std::move(entries), root_.mark()), Node::map(std::move(own), root_.mark())),
        diagnostics_);
  }

 private:
  [[nodiscard]] Node params_of(const Node& round) const {
    const Node all = root_.at("params");
    const Node own = round.at("params");
    for (const NodeEntry& entry : own.entries()) {
      if (all.find(entry.key) == nullptr) {
        diagnostics_.error(entry,
                           "the question has no parameter " + quote(entry.key),
                           suggestion(entry.key, collected(all.entries(), &NodeEntry::key)));
      }
    }
    return own.is_map() ? merge(all, own) : all;
  }

  Node root_;
  Diagnostics& diagnostics_;
};

/// Reports unknown kinds, and rounds whose names cannot be those of folders.
void check_names_in(const Node& root, Diagnostics& diagnostics) {
  for (const NodeEntry& kind : root.at("kinds").entries()) {
    if (ComponentKinds::find(kind.key) == nullptr) {
      diagnostics.error(
          kind,
          "unknown kind " + quote(kind.key),
          suggestion(kind.key, collected(ComponentKinds::all(), &ComponentKind::name)));
    }
  }
  for (const NodeEntry& round : root.at("rounds").entries()) {
    if (!std::ranges::all_of(round.key, is_name_letter)) {
      diagnostics.error(round, quote(round.key) + " is not a name", "use a to z, digits and _");
    }
  }
}

/// Reports a loss after the end of its round. `lose` is the loss as it is written.
void check_time_of_loss(const Round& round, const Node& lose, Diagnostics& diagnostics) {
  Diagnostics of_run;  // they appear together with an answer
  const Duration end = declaration_of<RunKeys>().read(round.scenario.at("run"), of_run).duration;
  if (of_run.empty() && round.lose && round.lose->at >= end) {
    diagnostics.error(lose.at("at"),
                      "this never happens: the round ends at " + format_quantity(end),
                      "write an earlier time, or give the round a longer run.duration");
  }
}

Question read_rounds(const Node& root, Diagnostics& diagnostics) {
  const std::size_t mistakes_before = diagnostics.count();
  const auto has_mistakes = [&] { return diagnostics.count() != mistakes_before; };
  check_names_in(root, diagnostics);
  const QuestionText text(root, diagnostics);
  const Node resolved = text.resolved();
  Question question =
      has_mistakes() ? Question() : declaration_of<Question>().read(resolved, diagnostics);
  for (auto& [name, round] : question.rounds) {
    round.scenario = has_mistakes() ? Node() : text.scenario_of(name, round);
  }
  for (const auto& [name, round] : question.rounds) {
    if (round.scenario) {
      check_time_of_loss(round, resolved.at("rounds").at(name).at("lose"), diagnostics);
    }
  }
  return question;
}

/// An entry with the name of the derived round asks for that round, and changes its keys. An entry
/// with a title is a whole round of the question itself.
Question read_with_outage(const Node& root, Diagnostics& diagnostics) {
  const Node all = root.at("rounds");
  const Node own = all.at(kOutageRound);
  if (!own.is_map() || own.at("title")) {
    return read_rounds(root, diagnostics);
  }
  const std::size_t mistakes_before = diagnostics.count();
  const Node others = without(all, {std::string(kOutageRound)});
  Question question = read_rounds(with_value(root, "rounds", others), diagnostics);
  if (diagnostics.count() != mistakes_before) {
    return question;
  }
  const Node round = merge(derived_outage_round(question, others), own);
  return read_rounds(with_value(root, "rounds", with_value(others, kOutageRound, round)),
                     diagnostics);
}

}  // namespace

const KindRules* Question::find_kind(std::string_view kind) const {
  const auto* const found = find_in(kinds, kind, &Named<KindRules>::value_type::first);
  return found == nullptr ? nullptr : &found->second;
}

bool is_question(const Node& root) {
  return root.find("answers") == nullptr &&
         (root.find("rounds") != nullptr || root.find("operations") != nullptr);
}

std::filesystem::path locate_question(const Node& name, Diagnostics& diagnostics) {
  const std::optional<std::string> text = read_text(name, diagnostics);
  if (!text || !names_a_file(*text)) {
    return text ? locate_shipped(*text, name.mark(), diagnostics) : "";
  }
  const Parsed<std::filesystem::path> file = locate(*name.mark().source, *text);
  if (!file) {
    diagnostics.error(name, file.mistake);
  }
  return file ? *file : "";
}

std::filesystem::path locate_question(const std::string& name) {
  Diagnostics diagnostics;
  std::filesystem::path file =
      names_a_file(name) ? std::filesystem::path(name) : locate_shipped(name, {}, diagnostics);
  diagnostics.throw_if_any();
  return file;
}

Question read_question(const std::filesystem::path& file, Diagnostics& diagnostics) {
  const std::size_t mistakes_before = diagnostics.count();
  const auto has_mistakes = [&] { return diagnostics.count() != mistakes_before; };
  Node root = load_file(file, diagnostics, Origin::kBase);
  // The edition_2 of a base would undo the changes of a file that extends it.
  const Node own = root.at("edition_2");
  root = root.is_map() && !has_mistakes() ? with_bases(root, diagnostics) : root;
  if (!has_mistakes() && !is_question(root)) {
    diagnostics.error(root ? root.mark() : Mark{},
                      "expected a question, found no rounds",
                      "napkin list questions shows the shipped ones");
  }
  if (has_mistakes()) {
    return {};
  }
  Node rules = shipped_keys(kRulesFile, diagnostics);
  if (own.is_map()) {
    rules = merge(rules, shipped_keys(kFailoverFile, diagnostics));
  }
  root = merge(rules, root);
  if (const Node later = root.at("edition_2"); later.is_map()) {
    // A null of its own has so far removed a key only from the edition_2 of its bases.
    root = without(own.is_map() ? merge(merge(root, later), own) : root, {"edition_2"});
  }
  Question question = read_with_outage(root, diagnostics);
  question.file = file;
  return question;
}

Question read_question(const std::filesystem::path& file) {
  Diagnostics diagnostics;
  try {
    Question question = read_question(file, diagnostics);
    diagnostics.throw_if_any();
    return question;
  } catch (const TooManyMistakes&) {
    throw ScenarioError(diagnostics);
  }
}

const std::vector<std::string>& shipped_questions() {
  static const std::vector<std::string> kNames{"millions",
                                               "shortener",
                                               "ids",
                                               "rate_limiter",
                                               "key_value",
                                               "notifications",
                                               "autocomplete",
                                               "crawler",
                                               "flash_sale",
                                               "feed",
                                               "chat",
                                               "payments",
                                               "video_site",
                                               "cloud_drive"};
  return kNames;
}

}  // namespace napkin::questions
