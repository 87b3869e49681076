// Finds the help page for a word, for `napkin help`.

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/help/help_topics.h"
#include "sim/base/terminal_text.h"
#include "sim/component/component_kind.h"
#include "sim/scenario/product.h"
#include "sim/schema/help.h"

namespace napkin::cli {

namespace {

struct Synonyms {
  std::string_view topic;
  std::string_view words;  ///< separated by spaces, with a space at both ends
};

constexpr std::array kSynonyms = {
    Synonyms{"controller", " autoscaling autoscale autoscaler scaling scale "},
    Synonyms{"timeline",
             " fault faults failure failures chaos "
             "failover outage partition crash kill "},
    Synonyms{"expect",
             " cost objective objectives slo sla percentile percentiles latency measure measures "
             "p50 p95 p99 p999 "},
    Synonyms{"laws", " law distribution distributions zipf exponential lognormal "},
    Synonyms{"units", " unit quantity quantities "},
    Synonyms{"arrivals", " load rate rps qps arrival poisson spike spikes "},
    Synonyms{"breaker", " circuit circuit_breaker circuit-breaker "},
    Synonyms{"retry", " retries backoff jitter "},
    Synonyms{"connections", " pool connection_pool lock locks "},
    Synonyms{"tcp", " nagle nodelay no_delay "},
    Synonyms{"regions", " zone zones datacenter "},
    Synonyms{"machines", " price prices pricing bill "},
    Synonyms{"links", " network link "},
    Synonyms{"run", " seed duration budget budgets replications "},
};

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
  const std::string wanted = " " + std::string(word) + " ";
  const bool is_word = !word.empty() && word.find(' ') == std::string_view::npos;
  const auto found = std::ranges::find_if(kSynonyms, [&](const Synonyms& one) {
    return is_word && one.words.find(wanted) != std::string_view::npos;
  });
  return found == kSynonyms.end() ? kind_for(word) : found->topic;
}

std::string help_on_key(std::string_view name, const std::vector<HelpTopic>& topics) {
  // Topics that describe the key with the same words are listed together.
  std::vector<std::pair<std::string, std::vector<std::string>>> found;
  for (const HelpTopic& topic : topics) {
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

}  // namespace napkin::cli
