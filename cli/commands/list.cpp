#include <cstdio>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/command.h"
#include "cli/help/main_things.h"
#include "cli/help/scenario_topics.h"
#include "cli/process/exit_status.h"
#include "reports/files/format_registry.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/component/component_kind.h"
#include "sim/measure/measure_table.h"
#include "sim/random/law_registry.h"
#include "sim/scenario/library.h"
#include "sim/scenario/product.h"
#include "sim/spec/scenario_keys.h"
#include "teaching/questions/question.h"

namespace napkin::cli {

namespace {

/// A name and a one-line description.
using Entry = std::pair<std::string, std::string>;

/// A list that the user can select by name.
struct ListSection {
  const char* name;
  const char* title;
  std::vector<Entry> (*entries)();
};

std::vector<Entry> main_kind_entries() {
  return collected(main_kinds(), [](const std::string& name) {
    return Entry(name, ComponentKinds::find(name)->keys().about);
  });
}

std::vector<Entry> kinds() {
  std::vector<Entry> entries = main_kind_entries();
  entries.emplace_back("Data structures and special kinds", "");
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    add_once(entries, Entry(kind->name, kind->keys().about));
  }
  return entries;
}

std::vector<Entry> product_entries() {
  return collected(joined(products(), libraries()), [](const Product& product) {
    return Entry(product.name, product.kind + ": " + product.title);
  });
}

std::vector<Entry> laws() {
  std::vector<Entry> entries;
  for (const auto& [name, kind] : law_kinds()) {
    if (name != kSummaryLaw) {
      entries.emplace_back(name, kind.help);
    }
  }
  return entries;
}

/// All keys with a fixed set of values, such as balancing, eviction and replication.
class ChoiceCollector {
 public:
  std::vector<Entry> entries;

  void collect(const std::string& place, const DeclarationInfo& declaration) {
    if (!seen_.insert(&declaration).second) {
      return;
    }
    for (const KeyInfo& key : declaration.keys) {
      collect(place + "." + key.name, key.value);
    }
  }

 private:
  void collect(const std::string& place, const ValueInfo& value) {
    if (value.type == ValueType::kChoice && value.choices.size() > 1) {
      entries.emplace_back(place, fmt::format("{}", fmt::join(value.choices, ", ")));
    } else if (value.type == ValueType::kObject) {
      collect(place, value.nested());
    } else if (value.element) {
      collect(place, *value.element);
    }
  }

  std::set<const DeclarationInfo*> seen_;
};

std::vector<Entry> policies() {
  ChoiceCollector collector;
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    collector.collect(kind->name, kind->keys());
  }
  return std::move(collector.entries);
}

std::vector<Entry> measures() {
  std::vector<Entry> entries{{"p50, p99, p99.9", "duration; any percentile of the latency"}};
  for (const MeasureInfo& measure : all_measures()) {
    entries.emplace_back(measure.name, help_of(measure));
  }
  return entries;
}

std::vector<Entry> formats() {
  return collected(reports::output_formats(),
                   [](const auto& format) { return Entry(format.file_name, format.about); });
}

/// A topic is an entry without a description.
std::vector<Entry> scenarios() {
  std::vector<Entry> entries;
  for (const ScenarioTopic& topic : scenario_topics()) {
    entries.emplace_back(topic.title, "");
    for (const ScenarioTopic::Scenario& scenario : topic.scenarios) {
      entries.emplace_back(scenario.name, scenario.about);
    }
  }
  return entries;
}

std::vector<Entry> question_entries() {
  return collected(questions::shipped_questions(), [](const std::string& name) {
    return Entry(name, questions::read_question(questions::locate_question(name)).about);
  });
}

constexpr ListSection kSections[] = {
    {"kinds", "Kinds of component: napkin help KIND", kinds},
    {"products", "Products for the key like: napkin help PRODUCT", product_entries},
    {"laws", "Distributions: napkin help laws", laws},
    {"policies", "Policies and algorithms to choose from, by key", policies},
    {"measures", "Measures: napkin help expect", measures},
    {"formats", "Files of a result folder", formats},
    {"questions",
     "Questions for your design: napkin init NAME --question QUESTION",
     question_entries},
    {"scenarios", "Shipped scenarios: napkin init NAME --from SCENARIO", scenarios}};

std::string text_of(const ListSection& section) {
  constexpr std::size_t kTextColumn = 24;
  std::string text = std::string(section.title) + "\n";
  for (const auto& [name, about] : section.entries()) {
    if (about.empty()) {  // a topic
      text += "\n" + printable(name) + "\n";
      continue;
    }
    // Show only the first sentence of a longer description.
    const std::string sentence = about.substr(0, about.find(". "));
    text += name_row(printable(name), printable(sentence), kTextColumn);
  }
  return text;
}

int list(const std::string& wanted) {
  std::string text;
  if (wanted.empty()) {
    text = text_of({"", "The main kinds of component: napkin help KIND", main_kind_entries}) +
           "\nMore lists: napkin list NAME, or napkin list all\n";
    for (const ListSection& section : kSections) {
      const std::string title = section.title;
      text += name_row(section.name, title.substr(0, title.find(':')), 24);
    }
  }
  for (const ListSection& section : kSections) {
    if (wanted == "all" || wanted == section.name) {
      text += (text.empty() ? "" : "\n") + text_of(section);
    }
  }
  std::fputs(text.c_str(), stdout);
  return kMet;
}

Command list_command() {
  const auto wanted = std::make_shared<std::string>();
  const std::vector<std::string> names =
      collected(kSections, [](const ListSection& section) { return std::string(section.name); });
  Command command{.name = "list",
                  .about = "List kinds, products, scenarios and so on",
                  .run = [wanted] { return list(*wanted); }};
  command.add("what",
              wanted.get(),
              "Print only this list",
              {.type = "LIST", .choices = joined(names, {"all"})});
  command.footer = wrap(fmt::format("Lists: {}, all.", fmt::join(names, ", ")), 80);
  return command;
}

const CommandRegistration registration{list_command};

}  // namespace

}  // namespace napkin::cli
