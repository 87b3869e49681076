#include "sim/compile/hints/correction_rules.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/compile/hints/word_meanings.h"
#include "sim/component/component_kind.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/patterns.h"
#include "sim/scenario/product.h"
#include "sim/spec/timeline_verb.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

const Node& correction_rules() {
  static const Node kRules = [] {
    Diagnostics mistakes;
    Node rules = load_text(
        std::make_shared<Source>(Source{"corrections.yaml", std::string(kCorrectionRules)}),
        mistakes);
    mistakes.throw_if_any();
    return rules;
  }();
  return kRules;
}

Mark mark_of_correction() {
  return {std::make_shared<const Source>(Source{"correction", ""})};
}

/// The file may have a common name for the key.
std::string spelling_of(const NodeEntry& entry) {
  const Mark& mark = entry.mark;
  if (mark.line == 0 || (mark.origin() != Origin::kFile && mark.origin() != Origin::kBase)) {
    return entry.key;
  }
  std::string_view line = line_of(*mark.source, mark.line);
  line.remove_prefix(std::min<std::size_t>(mark.column - 1, line.size()));
  std::string word(trimmed(take_until(line, ":")));
  std::erase_if(word, [](char letter) { return letter == '"' || letter == '\''; });
  return word;
}

std::string edit_in_words(const Correction& edit, const MistakeContext& context) {
  const auto spelling = [&edit](const std::string& key) {
    return spelling_of(*edit.holder.find(key));
  };
  const std::string line = line_for(edit.written);
  const std::string removed =
      fmt::format("{}", fmt::join(collected(edit.removed, spelling), " and "));
  std::string text = line.empty() ? "remove " + removed : "write " + line;
  if (!line.empty() && !removed.empty() &&
      (context.map || edit.removed != std::vector{context.way.front().key})) {
    text += " in place of " + removed;
  }
  return text + (edit.added.entries().empty() ? "" : ", and add " + line_for(edit.added));
}

std::optional<Correction> by_rule(const Node& rule,
                                  const MistakenKey& at,
                                  const MistakeContext& context) {
  Correction edit{.mark = mark_of_correction()};
  PatternValues values(context.components, edit.mark);
  values.bind("self", at.component);
  values.bind("operation", context.operation);
  edit.removed = values.match_some(rule.at("match"), at.holder, at.key).value_or(edit.removed);
  const bool matches = at.holder.is_scalar()
                           ? rule.at("item") && values.match(rule.at("item"), at.holder)
                       : at.key.empty() ? rule.at("write") && !edit.removed.empty()
                                        : find_in(edit.removed, at.key) != nullptr;
  if (!matches || (rule.at("each") && !values.match_each(rule.at("each")))) {
    return std::nullopt;
  }
  const Node say = values.filled(rule.at("say"));
  if (!rule.at("write") && !rule.at("add")) {
    edit.hint = say.text();
    return say ? std::optional(edit) : std::nullopt;
  }
  if (yaml_text(rule).find("{rest}") != std::string::npos) {
    values.bind("rest",
                Node::map(without(at.holder, edit.removed).entries(), mark_of_correction()));
    edit.removed = collected(at.holder.entries(), &NodeEntry::key);
  }
  edit.holder = at.holder;
  edit.written = values.filled(rule.at("write"));
  edit.added = values.filled(rule.at("add"));
  if (!edit.written || !edit.added) {
    return std::nullopt;
  }
  edit.hint = edit_in_words(edit, context) + (say.text().empty() ? "" : "; " + say.text());
  return edit;
}

/// Puts a value at `path` instead of the key.
Correction moved_value(const MistakenKey& at, std::string_view path, Node value, const Mark& mark) {
  Correction edit{.holder = at.holder, .removed = {at.key}, .mark = mark};
  while (!path.empty()) {
    const std::size_t start = path.rfind('.') + 1;
    value = Node::map({{std::string(path.substr(start)), mark, value}}, mark);
    path = path.substr(0, start > 0 ? start - 1 : 0);
  }
  edit.written = std::move(value);
  return edit;
}

/// The topic of the help that has the keys of a map.
std::string topic_of(const KeySite& site) {
  auto names = site.names();
  std::erase_if(names, [](const auto& name) { return name.first == "*"; });
  return names.back().first;
}

/// For a mistake that has no hint of its own.
std::string last_hint(const MistakeContext& context) {
  const MistakenKey* const at = context.map           ? &*context.map
                                : context.way.empty() ? nullptr
                                                      : &context.way.front();
  return fmt::format("napkin help {} explains the keys and their values",
                     at == nullptr || at->site.place.empty() ? "scenario" : topic_of(at->site));
}

/// For a key that nothing here resembles.
std::string hint_without_edit(const Diagnostic& mistake, const MistakenKey& at) {
  if (at.site.place == "scenario" && at.site.path == "timeline.") {
    return fmt::format("an event has one of {}; see napkin help timeline",
                       fmt::join(collected(timeline_verbs(), &VerbKind::name), ", "));
  }
  const bool is_whole_list = mistake.meant.empty() && !mistake.lists_in_part;
  const std::string keys =
      is_whole_list ? mistake.hint : "napkin help " + topic_of(at.site) + " lists the keys";
  const std::vector<std::string> meanings = meanings_of(at.key);
  return meanings.empty() ? keys : keys + ". " + meanings.front();
}

void add_for_unknown_key(const Diagnostic& mistake,
                         const MistakeContext& context,
                         std::vector<Correction>& all) {
  constexpr std::size_t kLineMax = 60;
  const MistakenKey& at = context.way.front();
  const Node value = at.holder.at(at.key);
  std::vector<Correction> despite_value;
  for (const auto& [term, key] : terms_at(at.site, at.key)) {
    if (key == at.key || key.ends_with("()")) {
      continue;
    }
    Correction edit = moved_value(at, key, value, mark_of_correction());
    edit.hint = fmt::format("napkin calls it {}: {}", key, term->meaning);
    all.push_back(edit);
    if (const std::string line = line_for(edit.written);
        key.find('.') != key.npos && line.size() < kLineMax) {
      all.back().hint += "; its place is " + line;
    }
    if (find_in(term->places, at.site.place) != nullptr || !term->is_of_all_kinds) {
      despite_value.push_back({.hint = edit.hint + "; napkin help " +
                                       std::string(key.substr(key.rfind('.') + 1)) +
                                       " shows its form"});
    }
  }
  if (const std::string& near = mistake.meant; !near.empty() && near != at.key) {
    Correction edit = moved_value(at, near, value, mark_of_correction());
    const std::string line = line_for(edit.written);
    edit.hint = mistake.hint + (line.size() < kLineMax ? " write " + line : "");
    edit.is_certain = edit_distance(near, at.key) <= 1;
    all.push_back(edit);
    if (edit.is_certain) {
      despite_value.push_back({.hint = mistake.hint});
    }
  }
  all = joined(std::move(all), despite_value);
  all.push_back({.hint = hint_without_edit(mistake, at)});
}

/// The keys of a component are read only if its kind is known.
void add_for_unknown_kind(const Diagnostic& mistake,
                          const MistakeContext& context,
                          std::vector<Correction>& all) {
  const MistakenKey& at = context.way.front();
  const Product* const product = product_for(at.holder.at("kind").text());
  const std::string kind = product != nullptr ? product->kind : mistake.meant;
  if (ComponentKinds::find(kind) == nullptr) {
    all.push_back(
        {.hint =
             mistake.lists_in_part
                 ? "the usual kinds are clients, service, balancer, cache, sql, key_value, queue, "
                   "push_service, limiter, object_store and cdn; napkin list kinds has all"
                 : mistake.hint});
    return;
  }
  const Mark mark = mark_of_correction();
  Correction edit = moved_value(at, "kind", Node::scalar(kind, mark), mark);
  if (product != nullptr && !at.holder.at("like")) {
    edit.written =
        united(edit.written, Node::map({{"like", mark, Node::scalar(product->name, mark)}}, mark));
  }
  edit.hint = (product != nullptr ? "" : mistake.hint + " ") + edit_in_words(edit, context);
  all.push_back(edit);
}

}  // namespace

std::vector<Correction> corrections_for(const Diagnostic& mistake, const MistakeContext& context) {
  std::vector<Correction> all;
  // A rule about a whole map knows more than one about a key in it.
  const std::vector<MistakenKey> way =
      context.map ? joined({*context.map}, context.way) : context.way;
  for (auto at = way.rbegin(); at != way.rend(); ++at) {
    for (const Node& rule : correction_rules().at("scenarios").items()) {
      if (const auto edit =
              is_rule_for(rule, at->site) ? by_rule(rule, *at, context) : std::nullopt) {
        all.push_back(*edit);
      }
    }
  }
  if (!context.way.empty() && !context.way.front().key.empty()) {
    if (mistake.kind == MistakeKind::kUnknownKey) {
      add_for_unknown_key(mistake, context, all);
    } else if (context.way.front().key == "kind") {
      add_for_unknown_kind(mistake, context, all);
    } else if (const Node part = context.way.front().holder.at(context.way.front().key);
               part.at("type") && !part.at("kind")) {
      Correction edit =
          moved_value({part, {}, "type"}, "kind", part.at("type"), mark_of_correction());
      edit.hint = edit_in_words(edit, context);
      edit.is_certain = true;
      all.push_back(edit);
    }
  }
  all.push_back({.hint = mistake.hint.empty() ? last_hint(context) : mistake.hint});
  return all;
}

std::string hint_for_argument(const std::string& command, const std::string& argument) {
  for (const std::string& typed : {fmt::format("{} {}", command, argument), argument}) {
    for (const NodeEntry& entry : correction_rules().at("commands").entries()) {
      if (is_alternative(typed, entry.key)) {
        return entry.value.text();
      }
    }
  }
  return {};
}

}  // namespace napkin
