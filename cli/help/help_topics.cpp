#include "cli/help/help_topics.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/help/main_things.h"
#include "cli/help/product_topics.h"
#include "cli/help/reshard_topic.h"
#include "models/structures/structure_kind.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/component/component_kind.h"
#include "sim/component/trials.h"
#include "sim/measure/measure_table.h"
#include "sim/random/law_registry.h"
#include "sim/schema/help.h"
#include "sim/schema/vocabulary.h"
#include "sim/spec/scenario_keys.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

constexpr std::size_t kWidth = 80;
constexpr std::size_t kNameColumn = 20;

std::string row(std::string_view name, std::string_view text) {
  return name_row(name, text, kNameColumn);
}

std::string parameters_of(const LawForm& form) {
  std::string text;
  for (const LawParameter& parameter : form.parameters) {
    text += (text.empty() ? "" : ", ") + std::string(parameter.name);
    text += parameter.kind == LawParameter::Kind::kPercentiles ? " and further percentiles"
            : parameter.required                               ? ""
                                                               : " (optional)";
  }
  return text;
}

std::string laws_text() {
  std::string text =
      wrap(
          "A distribution says how a time, size, key or count varies. One value, such as 5ms, is "
          "constant. If you know some percentiles or the mean, write {p50: 2ms, p99: 20ms} or "
          "{mean: 5ms, cv: 2}. You can also name a distribution: {exponential: 4ms}, or with all "
          "its keys {lognormal: {median: 4ms, sigma: 0.5}}.",
          kWidth) +
      "\n\n";
  for (const auto& [name, kind] : law_kinds()) {
    text += row(name == kSummaryLaw ? "(no name)" : name, kind.help);
    for (const LawForm& form : kind.forms) {
      text += row("", "keys: " + parameters_of(form));
    }
  }
  return text;
}

std::string units_text() {
  constexpr QuantityKind kKinds[] = {QuantityKind::kDuration,
                                     QuantityKind::kRate,
                                     QuantityKind::kBytes,
                                     QuantityKind::kBandwidth,
                                     QuantityKind::kRatio,
                                     QuantityKind::kMoney,
                                     QuantityKind::kCount,
                                     QuantityKind::kNumber};
  std::string text = wrap(
                         "A quantity is a number with its unit, without a space between them: "
                         "5ms, 100k/s, 4MiB. A missing unit is a mistake. \"{name}\" inserts a "
                         "parameter, \"{2 * name}\" the result of a calculation, and "
                         "send_message.peak a rate of the workload.",
                         kWidth) +
                     "\n\n";
  for (const QuantityKind kind : kKinds) {
    text += row(name_of(kind), description_of(kind));
  }
  return text;
}

std::string measures_text() {
  std::string text =
      wrap(
          "An objective is a measure, a comparison and a limit: p99(send) < 200ms. Every measure "
          "takes a window of the run: p99(send, 20s..25s), (send, before 20s), (send, after 40s). "
          "The target is an operation as its users see it (send), or a part of the system as its "
          "callers see it: a component (api), an instance (api[2], threads.shard[3]), one "
          "operation of these (api.send), a cache in their memory (api.near), or everything in a "
          "region (us-east). A call that is refused, lost or late has failed: once after its "
          "retries, or at an instance with each attempt. The latency of an answered call is its "
          "time at the server. The name of clients stands for the requests that they send.",
          kWidth) +
      "\n\n" +
      wrap(
          "p99(send) < 200ms means: at most 1% of the requests took longer. A failed request is "
          "slower than any limit; p99(send, ok) covers successful requests only. An objective is "
          "met or missed if the whole confidence interval lies on one side of the limit; "
          "otherwise it is inconclusive. If a name contains a comma or a bracket, put the text in "
          "quotes.",
          kWidth) +
      "\n\n" +
      wrap(
          "A limit on a level holds throughout its window. A backlog counts with its highest "
          "value, and so does a size under an upper limit. Other limits on a size, a final value, "
          "and == are about the end of the window, as is length(jobs, end).",
          kWidth) +
      "\n\n" + row("p50, p99, p99.9", "duration; any percentile of the latency");
  for (const MeasureInfo& measure : all_measures()) {
    text += row(measure.name, help_of(measure));
  }
  return text;
}

std::string history_topic_text() {
  return wrap(
             "napkin run FILE --history CALLS.jsonl writes every call to key_value and sql, as its "
             "client saw it. Each line is a JSON object: the begin or the end of a call, in the "
             "order of time. Other programs can check it. The objective violations(store) == 0 "
             "checks it within the run; napkin help key_value and napkin help sql list what each "
             "setting promises.",
             kWidth) +
         "\n\n" + row("index", "number of the line, from 0") +
         row("time", "simulated time in nanoseconds") +
         row("process",
             "a client with one call at a time; a client with several calls is several processes") +
         row("type",
             "invoke: the call begins; ok: it was answered; fail: it had no effect; info: its "
             "effect is unknown, for example after a timeout, and the process ends") +
         row("f", "read or write; a deletion is a write") +
         row("key", "name of the store, and the key") +
         row("value",
             "number of the write, or of the write whose value was read; null: the value at the "
             "start, or unknown") +
         row("error", "with fail and info: the reason") +
         row("client", "host of the client; empty for a message that the network repeated");
}

/// "replicas: 3, 1, 2 or 5": the values that trials draw.
std::string choices_text(const std::vector<TrialChoice>& choices) {
  std::string text;
  for (const TrialChoice& choice : choices) {
    std::vector<std::string> values;  // a value that is listed several times is drawn more often
    for (const std::string& value : choice.values) {
      const std::string name = value.empty() ? "default" : value;
      if (std::ranges::find(values, name) == values.end()) {
        values.push_back(name);
      }
    }
    text += fmt::format("{}{}: {}", text.empty() ? "" : "; ", choice.name, fmt::join(values, ", "));
  }
  return text;
}

std::string swarm_topic_text() {
  std::string text =
      wrap(
          "napkin swarm FILE runs the scenario with many seeds. Each seed adds random faults, as "
          "many as the settings of a store must survive, and checks that the store keeps its "
          "promises. The faults have ended after 60% of run.duration; in the last 10% of a run "
          "of 10s or more, every request must succeed.",
          kWidth) +
      "\n\n" +
      wrap(
          "With --recovery, faults of every kind hit any part, or one host or zone dies "
          "permanently "
          "if the system is redundant against that. In the last fifth of the run, each flow, error "
          "count and level must be as in a run without faults. If not, both runs are repeated up "
          "to 64 times as long. The keys stay as they are written.",
          kWidth) +
      "\n\n" +
      wrap(
          "Otherwise a seed also draws the keys below if the file does not contain them. Of the "
          "timeline of "
          "the file, it uses actions (do: ...) and settings (set: ...), and of the objectives only "
          "those that demand a zero, such as lost(db) == 0. An objective that is missed even "
          "without "
          "faults is listed, and is no broken promise. The first seed that breaks a promise "
          "becomes a small "
          "scenario, which napkin check can repeat.",
          kWidth) +
      "\n\n";
  for (const auto& [kind, rules] : TrialKinds::all()) {
    const std::vector<TrialChoice> choices = joined(rules.keys, rules.settings);
    text += row(kind, choices.empty() ? "no key" : choices_text(choices));
  }
  return text;
}

/// The top-level keys of a scenario. Keys below them have their own topics.
std::string scenario_text(const DeclarationInfo& scenario) {
  std::string text = wrap(scenario.about, kWidth) + "\n\n";
  for (const KeyInfo& key : scenario.keys) {
    text +=
        row(key.name, type_text(key.value) + "; " + (key.required ? "required; " : "") + key.help);
  }
  return text;
}

/// The keys without the introductory sentence.
std::string key_rows_of(const DeclarationInfo& declaration) {
  DeclarationInfo bare = declaration;
  bare.about.clear();
  return help_text(bare);
}

/// The part of an operation's description that concerns calls with `keys`.
std::string_view merged_text(const structures::OperationInfo& operation) {
  if (operation.any_server) {
    return "";
  }
  switch (operation.result) {
    case structures::Result::kNone:
      return "";
    case structures::Result::kNumber:
      return "; with keys: the sum";
    case structures::Result::kList:
      return "; with keys: one list";
    case structures::Result::kNewestFirst:
      return "; with keys: one list, newest first";
  }
  return "";
}

std::string structure_operations_text(const structures::StructureKind& structure) {
  std::string text = "\nOperations:\n\n";
  bool takes_keys = false;
  bool returns_lists = false;
  for (const structures::OperationInfo& operation : structure.operations()) {
    text += row(operation.name, fmt::format("{}{}", operation.help, merged_text(operation)));
    takes_keys = takes_keys || !operation.any_server;
    returns_lists = returns_lists || operation.returns_list();
  }
  std::string parts = "The name of a reply stands for its result.";
  parts += returns_lists ? " Of a list, .count is its length." : "";
  parts += takes_keys ? " After a call with keys, .missing lists those that do not exist." : "";
  return text + "\n" + wrap(parts, kWidth) + "\n";
}

/// The operations of a component, if they do not depend on the scenario.
std::string operations_text(const ComponentKind& kind) {
  if (const auto* const structure = structures::StructureKinds::find(kind.name)) {
    return structure_operations_text(*structure);
  }
  Diagnostics ignored;  // the example omits required keys
  const Profile profile = kind.read(Node(), ReadContext(ignored), {}).profile;
  const std::vector<std::string> operations = profile.operation_names();
  if (operations.empty()) {
    return "";
  }
  std::string text = fmt::format("Operations: {}.", fmt::join(operations, ", "));
  std::vector<std::string> with_keys;
  for (const Profile::Operation& operation : profile.operations) {
    if (operation.shard_key != Profile::ShardKey::kNone) {
      with_keys.push_back(operation.name);
    }
  }
  if (!with_keys.empty()) {
    text += fmt::format(
        " A call may have several keys: {}. Its reply is the list of those that exist, and "
        ".missing "
        "lists the others.",
        fmt::join(with_keys, ", "));
  }
  return "\n" + wrap(text, kWidth) + "\n";
}

/// The actions of some kinds with their keys; empty if there are none.
std::string actions_text(const std::vector<const ComponentKind*>& kinds) {
  std::vector<PartAction> actions;
  std::map<std::string, std::vector<std::string>> owners;  // by the help of an action
  for (const ComponentKind* const kind : kinds) {
    for (const PartAction& action : kind->actions()) {
      if (!owners.contains(action.help)) {
        actions.push_back(action);
      }
      owners[action.help].push_back(kind->name);
    }
  }
  constexpr std::size_t kNamedMax = 4;
  std::string text;
  for (const PartAction& action : actions) {
    const std::vector<std::string>& names = owners[action.help];
    const std::string whose =
        names.size() > kNamedMax ? "most stores" : fmt::format("{}", fmt::join(names, ", "));
    text += row("do: NAME." + action.name, fmt::format("{}: {}", whose, action.help));
    text += key_rows_of(action.keys());
  }
  return text.empty() ? text : "\nActions of a component in the timeline:\n\n" + text;
}

/// The other names that the keys of a place accept; empty if there are none.
std::string common_names_text(const std::string& place, const DeclarationInfo& declaration) {
  std::vector<std::string> names;
  for (const KeyInfo& key : declaration.keys) {
    for (const std::string& name : common_names_of(place, key.name)) {
      names.push_back(name + " for " + key.name);
    }
  }
  return names.empty()
             ? ""
             : "\n" + wrap(fmt::format("Also accepted: {}.", fmt::join(names, ", ")), kWidth) +
                   "\n";
}

/// The main keys in full, and the names of the others. The main keys of a structure are its own,
/// and not those of its servers, which most kinds have.
std::string main_keys_text(const ComponentKind& kind) {
  const std::vector<std::string> main = main_keys_of(kind.name);
  const std::vector<const ComponentKind*> kinds = ComponentKinds::all();
  const bool is_structure = structures::StructureKinds::find(kind.name) != nullptr;
  DeclarationInfo shown = kind.keys();
  std::vector<std::string> others;
  std::erase_if(shown.keys, [&](const KeyInfo& key) {
    const auto has_it = [&key](const ComponentKind* one) {
      return one->keys().find(key.name) != nullptr;
    };
    const bool is_main =
        key.required ||
        (is_structure ? key.name == "shards" || key.name == "replicas" ||
                            2 * std::ranges::count_if(kinds, has_it) < std::ssize(kinds)
                      : main.empty() || find_in(main, key.name) != nullptr);
    if (!is_main) {
      others.push_back(key.name);
    }
    return !is_main;
  });
  others = joined(others, declaration_of<PartKeys>().info().names());
  std::string rest = fmt::format("More keys: {}.", fmt::join(others, ", "));
  if (const auto actions = collected(kind.actions(), &PartAction::name); !actions.empty()) {
    rest += fmt::format(" Actions in the timeline: {}.", fmt::join(actions, ", "));
  }
  return help_text(shown) + "\n" +
         wrap(fmt::format("{} See napkin help {} --all.", rest, kind.name), kWidth) + "\n";
}

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

std::vector<HelpTopic> section_topics(const DeclarationInfo& scenario) {
  std::vector<HelpTopic> topics{{"scenario",
                                 scenario.about,
                                 scenario_text(scenario) + common_names_text("scenario", scenario),
                                 &scenario}};
  for (const KeyInfo& key : scenario.keys) {
    if (const DeclarationInfo* const nested = key.value.object()) {
      const std::string actions = key.name == "timeline" ? actions_text(ComponentKinds::all()) : "";
      topics.push_back({key.name, key.help, help_text(*nested) + actions, nested});
    }
  }
  topics.push_back({"expect", "objectives and measures", measures_text()});
  topics.push_back({"history", "file with all calls to stores", history_topic_text()});
  topics.push_back(
      {"reshard", "more shards, nodes, replicas or partitions under load", kReshardTopic});
  topics.push_back({"swarm", "random faults over many seeds", swarm_topic_text()});
  topics.push_back({"laws", "constant and random values: distributions", laws_text()});
  topics.push_back({"units", "quantities and their units", units_text()});
  return topics;
}

}  // namespace

void collect_declarations(const DeclarationInfo& declaration,
                          bool within_topic,
                          std::vector<const DeclarationInfo*>& found) {
  if (std::ranges::find(found, &declaration) != found.end()) {
    return;
  }
  found.push_back(&declaration);
  for (const KeyInfo& key : declaration.keys) {
    const DeclarationInfo* const nested = key.value.object();
    if (nested != nullptr && !(within_topic && !nested->topic.empty())) {
      collect_declarations(*nested, within_topic, found);
    }
  }
}

std::vector<HelpTopic> help_topics(const std::vector<std::string>& wanted) {
  std::vector<HelpTopic> topics = section_topics(declaration_of<ScenarioKeys>().info());
  std::vector<const DeclarationInfo*> declarations;
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    collect_declarations(kind->keys(), false, declarations);
  }
  for (const DeclarationInfo* const declaration : declarations) {
    if (!declaration->topic.empty()) {
      topics.push_back(
          {declaration->topic, declaration->about, help_text(*declaration), declaration});
    }
  }
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    const DeclarationInfo& keys = kind->keys();
    if (!wanted.empty() && find_in(wanted, kind->name) == nullptr) {
      topics.push_back({kind->name, first_line(keys.about), "", &keys});
      continue;
    }
    const std::string notes =
        common_names_text(kind->name, keys) + products_text(kind->name) + operations_text(*kind);
    topics.push_back({kind->name,
                      first_line(keys.about),
                      help_text(keys) + key_rows_of(declaration_of<PartKeys>().info()) + notes +
                          actions_text({kind}),
                      &keys,
                      main_keys_text(*kind) + notes,
                      std::ranges::count(main_kinds(), kind->name) > 0});
  }
  return joined(std::move(topics), product_topics(wanted));
}

std::string_view example_of(std::string_view topic) {
  const ShippedScenario* const found =
      find_in(shipped_scenarios(), fmt::format("help/{}", topic), &ShippedScenario::name);
  return found == nullptr ? std::string_view() : found->text;
}

}  // namespace napkin::cli
