#include "teaching/questions/answer.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/spec/scenario_keys.h"
#include "teaching/questions/design_rules.h"
#include "teaching/questions/own_names.h"

namespace napkin::questions {

namespace {

/// The calls of a question begin with this word instead of a component.
constexpr std::string_view kDesignPrefix = "design.";

const std::vector<std::string>& keys_of_answers() {
  static const std::vector<std::string> kKeys{
      "napkin", "answers", "edition", "name", "about", "params", "entry", "components"};
  return kKeys;
}

Node map_with(const std::string& key, const Node& value) {
  return Node::map({{key, value.mark(), value}}, value.mark());
}

/// Joins one answer with one round.
class RoundWriter {
 public:
  RoundWriter(const Node& answer, const RoundRequest& request, Diagnostics& diagnostics)
      : answer_(answer),
        request_(request),
        question_(*request.question),
        round_(question_.rounds.at(request.round).second),
        given_(round_.scenario.at("components")),
        diagnostics_(diagnostics) {}

  /// Reports the keys that belong to the question. Returns those that settings may change.
  [[nodiscard]] Node overrides_in_answer(Overrides overrides) const {
    Node changes = Node::map({}, answer_.mark());
    const auto take = [&](const NodeEntry& entry, bool is_component) {
      const bool is_harmless = !is_component && entry.key == "run" && entry.value.is_map() &&
                               without(entry.value, {"seed", "budget"}).entries().empty();
      if (entry.mark.origin() == Origin::kSetting &&
          (overrides == Overrides::kAll || is_harmless)) {
        const Node change = map_with(entry.key, entry.value);
        changes = merge(changes, is_component ? map_with("components", change) : change);
      } else if (is_component) {
        diagnostics_.error(
            entry, "the question has a component " + quote(entry.key), "choose another name");
      } else {
        refuse_section(entry);
      }
    };
    for (const NodeEntry& entry : answer_.entries()) {
      if (find_in(keys_of_answers(), entry.key) == nullptr) {
        take(entry, entry.mark.origin() == Origin::kSetting && given_.find(entry.key) != nullptr);
      }
    }
    const Node components = answer_.at("components");
    for (const NodeEntry& entry : components.entries()) {
      if (given_.find(entry.key) != nullptr) {
        take(entry, true);
      } else if (round_.scenario.at("regions").find(entry.key) != nullptr) {
        diagnostics_.error(
            entry, "the question has a region " + quote(entry.key), "choose another name");
      }
    }
    return changes;
  }

  /// The components of the question, followed by those of the design.
  [[nodiscard]] Node components() {
    const Node own = answer_.at("components");
    if (own.entries().empty()) {
      diagnostics_.error(own ? own : answer_, "the answer has no components", "write components:");
      return {};
    }
    read_entry();
    std::vector<NodeEntry> entries = with_entry(given_).entries();
    for (const NodeEntry& entry : own.entries()) {
      if (given_.find(entry.key) == nullptr) {
        const Node ruled = with_rules(entry.value, question_, diagnostics_);
        entries.push_back({entry.key, entry.mark, with_least_work(entry.key, for_round(ruled))});
      }
    }
    return Node::map(std::move(entries), own.mark());
  }

 private:
  /// The way of an operation into the design.
  struct Way {
    Node entry;           // the name of the first component
    std::string service;  // the first component with steps
    Node work;
  };

  /// The budget pays for ordinary machines, whichever product runs on them.
  [[nodiscard]] Node for_round(const Node& component) const {
    return question_.real && request_.is_for_bill && component.is_map()
               ? without(component, {"like"})
               : component;
  }

  void refuse_section(const NodeEntry& entry) const {
    const bool is_known = declaration_of<ScenarioKeys>().info().find(entry.key) != nullptr ||
                          declaration_of<Question>().info().find(entry.key) != nullptr;
    diagnostics_.error(
        entry,
        is_known ? "an answer cannot have " + entry.key : "unknown key " + quote(entry.key),
        is_known ? "the question owns everything but your components; remove " + entry.key
                 : suggestion(entry.key, keys_of_answers()));
  }

  void read_entry() {
    const Node entry = answer_.at("entry");
    const auto names = collected(question_.operations, &Named<OperationKeys>::value_type::first);
    for (const NodeEntry& one : entry.entries()) {
      if (find_in(names, one.key) == nullptr) {
        diagnostics_.error(
            one, "the question has no operation " + quote(one.key), suggestion(one.key, names));
      }
    }
    for (const auto& [operation, keys] : question_.operations) {
      const Node first = entry.is_map() ? entry.at(operation) : entry;
      if (!first.is_scalar() || first.is_null()) {
        diagnostics_.error(entry ? entry : answer_,
                           "expected the component that receives " + operation,
                           fmt::format("write entry: web, or entry: {{{}: web}}", operation));
        return;
      }
      ways_[operation] = {first, service_behind(first, operation), keys.work};
    }
  }

  /// Follows the components that only pass an operation on. Empty after a report.
  [[nodiscard]] std::string service_behind(const Node& entry, const std::string& operation) const {
    const Node own = answer_.at("components");
    const std::string ending = "." + operation;
    std::string name = entry.text();
    Node named_at = entry;
    for (std::size_t hop = 0; hop <= own.entries().size(); ++hop) {
      const Node component = own.at(name);
      if (!component) {
        diagnostics_.error(named_at,
                           "the answer has no component " + quote(name),
                           suggestion(name, collected(own.entries(), &NodeEntry::key)));
        return {};
      }
      if (component.at("on").find(operation) != nullptr) {
        return name;
      }
      const std::vector<Node> targets = component.at("to").items();
      const auto next = std::ranges::find_if(
          targets, [&ending](const Node& target) { return target.text().ends_with(ending); });
      if (next == targets.end()) {
        break;
      }
      named_at = *next;
      name = next->text().substr(0, next->text().size() - ending.size());
    }
    diagnostics_.error(named_at,
                       fmt::format("{} has no steps for {}", quote(name), operation),
                       fmt::format("requests go to a service with on: {{{}: [...]}}, directly or "
                                   "through balancers",
                                   operation));
    return {};
  }

  /// Replaces each `design.OPERATION` by a call of the entry.
  [[nodiscard]] Node with_entry(const Node& node) const {
    if (node.is_list()) {
      return Node::list(
          collected(node.items(), [this](const Node& one) { return with_entry(one); }),
          node.mark());
    }
    if (node.is_map()) {
      std::vector<NodeEntry> entries = node.entries();
      for (NodeEntry& entry : entries) {
        entry.value = with_entry(entry.value);
      }
      return Node::map(std::move(entries), node.mark());
    }
    const auto way = node.text().starts_with(kDesignPrefix)
                         ? ways_.find(node.text().substr(kDesignPrefix.size()))
                         : ways_.end();
    if (way == ways_.end()) {
      return node;
    }
    const Node& entry = way->second.entry;
    return Node::scalar(entry.text() + "." + way->first,
                        entry.mark(),
                        {.length = static_cast<std::uint32_t>(entry.length())});
  }

  /// Each operation of a service begins with the CPU time that the question demands.
  [[nodiscard]] Node with_least_work(const std::string& name, const Node& component) const {
    if (const NodeEntry* const own = component.find("overhead")) {
      diagnostics_.error(*own, "the question sets overhead", "add a work step instead");
    }
    const Node on = component.at("on");
    std::vector<NodeEntry> times;
    for (const NodeEntry& operation : on.entries()) {
      const auto way = ways_.find(operation.key);
      const bool is_first = way != ways_.end() && way->second.service == name && way->second.work;
      if (const Node& work = is_first ? way->second.work : question_.other_work) {
        times.push_back({operation.key, work.mark(), work});
      }
    }
    if (times.empty()) {
      return component;
    }
    const Mark mark = times.front().mark;
    return Node::map(joined(without(component, {"overhead"}).entries(),
                            {{"overhead", mark, Node::map(std::move(times), mark)}}),
                     component.mark());
  }

  const Node& answer_;
  const RoundRequest& request_;
  const Question& question_;
  const Round& round_;
  Node given_;  // the components of the question
  Diagnostics& diagnostics_;
  std::map<std::string, Way> ways_;  // by operation
};

}  // namespace

std::shared_ptr<const Question> question_of(const Node& root, Diagnostics& diagnostics) {
  const Node name = root.at("answers");
  if (!name) {
    if (is_question(root)) {
      diagnostics.error(root,
                        "this file is a question, and not a scenario or an answer",
                        "write an answer with: napkin init NAME --question FILE");
    } else if (const NodeEntry* const entry = root.find("entry")) {
      diagnostics.error(*entry, "only an answer has an entry", "write answers: QUESTION");
    } else if (const NodeEntry* const edition = root.find("edition")) {
      diagnostics.error(*edition, "only an answer has an edition", "write answers: QUESTION");
    }
    return nullptr;
  }
  const std::size_t mistakes_before = diagnostics.count();
  const std::filesystem::path file = locate_question(name, diagnostics);
  auto question = std::make_shared<const Question>(file.empty() ? Question()
                                                                : read_question(file, diagnostics));
  return diagnostics.count() == mistakes_before ? question : nullptr;
}

Node scenario_of(const Node& answer,
                 const RoundRequest& request,
                 Overrides overrides,
                 Diagnostics& diagnostics) {
  const std::size_t mistakes_before = diagnostics.count();
  const Question& question = *request.question;
  const Round& round = question.rounds.at(request.round).second;
  if (const Node edition = answer.at("edition"); edition && edition.text() != "2") {
    diagnostics.error(edition,
                      "expected edition 2 or none, found " +
                          (edition.is_scalar() ? quote(edition.text()) : "a list or a map"),
                      "every design gets the full test; remove edition");
  }
  const Node design = question.real ? with_own_names(answer, question) : answer;
  RoundWriter writer(design, request, diagnostics);
  const Node changes = writer.overrides_in_answer(overrides);
  const Node components = writer.components();
  if (diagnostics.count() != mistakes_before) {
    return {};
  }
  const auto text = [&answer](const std::string& key, const std::string& value) {
    return NodeEntry{key, answer.mark(), Node::scalar(value, answer.mark(), {.quoted = true})};
  };
  std::vector<NodeEntry> entries = round.scenario.entries();
  find_in(entries, "components", &NodeEntry::key)->value = components;
  entries.insert(entries.begin() + 1,
                 {text("name", question.name + ": " + round.title), text("about", round.about)});
  Node root = Node::map(std::move(entries), answer.mark());
  for (const char* const key : {"napkin", "params"}) {
    root = answer.at(key) ? merge(root, map_with(key, answer.at(key))) : root;
  }
  return Node::map(merge(root, changes).entries(), answer.mark());
}

}  // namespace napkin::questions
