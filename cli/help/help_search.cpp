// Finds the help page for a word, for `napkin help`.

#include <algorithm>
#include <set>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/help/help_topics.h"
#include "cli/help/main_things.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/compile/hints/word_meanings.h"
#include "sim/component/component_kind.h"
#include "sim/scenario/product.h"
#include "sim/schema/help.h"
#include "sim/schema/vocabulary.h"

namespace napkin::cli {

namespace {

/// Looks for the key in a declaration and below it. Skips parts that have their own topic.
const KeyInfo* find_key(const DeclarationInfo& topic, std::string_view name) {
  std::vector<const DeclarationInfo*> declarations;
  collect_declarations(topic, true, declarations);
  for (const DeclarationInfo* const declaration : declarations) {
    if (const KeyInfo* const key = declaration->find(name)) {
      return key;
    }
  }
  return nullptr;
}

}  // namespace

std::string_view topic_for(std::string_view word) {
  if (const Product* const product = product_for(word)) {
    return product->name;
  }
  if (const std::string_view kind = kind_for(word); !kind.empty()) {
    return kind;
  }
  const auto found = std::ranges::find_if(
      vocabulary(), [word](const Term& one) { return one.key.empty() && one.has_word(word); });
  return found == vocabulary().end() ? "" : found->places.front();
}

std::string help_on_key(std::string_view name, const std::vector<HelpTopic>& topics) {
  // Topics that describe the key with the same words are listed together.
  std::vector<std::pair<std::string, std::vector<std::string>>> found;
  const std::vector<std::string> main = main_kinds();
  std::vector<const HelpTopic*> ordered =
      collected(topics, [](const HelpTopic& one) { return &one; });
  std::ranges::sort(ordered, {}, [&main](const HelpTopic* one) {
    return std::tuple(
        ComponentKinds::find(one->name) != nullptr, std::ranges::find(main, one->name), one);
  });
  for (const HelpTopic* const next : ordered) {
    const HelpTopic& topic = *next;
    const KeyInfo* const key = topic.keys == nullptr ? nullptr : find_key(*topic.keys, name);
    if (key == nullptr) {
      continue;
    }
    const std::string text = help_text(DeclarationInfo{.about = {}, .keys = {*key}});
    const auto same =
        std::ranges::find_if(found, [&text](const auto& one) { return one.first == text; });
    if (same == found.end()) {
      found.push_back({text, {topic.name}});
    } else {
      same->second.push_back(topic.name);
    }
  }
  std::string result;
  for (const auto& [text, names] : found) {
    result += (result.empty() ? "" : "\n") +
              wrap(fmt::format("{} is a key of {}.", name, fmt::join(names, ", ")), 80) + "\n\n" +
              text;
  }
  return result.empty()
             ? result
             : result + fmt::format("\nSee: napkin help {}\n", found.front().second.front());
}

std::string help_on_word(std::string_view word) {
  std::string text;
  for (const std::string& meaning : meanings_of(word)) {
    if (!meaning.starts_with(fmt::format("{} is a key", word))) {  // `help_on_key` says more
      text += wrap(meaning, 80, 2) + "\n";
    }
  }
  return text;
}

}  // namespace napkin::cli
