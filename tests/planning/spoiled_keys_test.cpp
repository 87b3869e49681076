// Takes a shipped system that meets its objectives, spoils one key until it misses, and asks why.
// NAPKIN_SPOILED sets the number of systems, and NAPKIN_SPOILED_FROM the first seed.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "planning/cost/bill.h"
#include "planning/remedies/confirmation.h"
#include "planning/remedies/key_values.h"
#include "planning/remedies/lost_trials.h"
#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/declared_keys.h"
#include "sim/model/lever_moves.h"
#include "sim/model/levers.h"
#include "sim/random/random.h"
#include "sim/spec/part_owner.h"
#include "tests/source_folder.h"

namespace napkin::planning {
namespace {

const Runner kPlainRunner{
    .run = [](const CompiledScenario& variant, const Study& study, const Steering& steering) {
      return run_study(variant.plan, {}, study, steering);
    }};

std::uint64_t number_from_environment(const char* name, std::uint64_t otherwise) {
  const char* const text = std::getenv(name);  // NOLINT(concurrency-mt-unsafe)
  return text == nullptr ? otherwise : std::stoull(text);
}

/// One run of at most 400,000 events; nothing if it is invalid or longer.
std::optional<RunResult> short_run(const LoadRequest& request) {
  try {
    CompiledScenario scenario = compile_scenario(request);
    scenario.plan.keys.run.budget.events = 400'000;
    RunResult result = run_study(scenario.plan, {});
    return result.complete ? std::optional(std::move(result)) : std::nullopt;
  } catch (const ScenarioError&) {
    return std::nullopt;
  }
}

/// The recipes, and the examples of the help.
std::vector<LoadRequest> sound_systems() {
  std::map<std::string, LoadRequest> all;
  const std::filesystem::path root = source_folder();
  for (const auto& file : std::filesystem::directory_iterator(root / "scenarios/help")) {
    all[file.path().filename().string()] = {.file = file.path().string()};
  }
  for (const auto& file : std::filesystem::directory_iterator(root / "docs/recipes")) {
    const std::string name = file.path().filename().string();
    std::ostringstream page;
    page << std::ifstream(file.path()).rdbuf();
    if (const std::string text = page.str(); text.find("napkin: 1") != std::string::npos) {
      const std::string rest = text.substr(text.find("napkin: 1"));
      all[name] = {
          .file = name,
          .source = std::make_shared<Source>(Source{name, rest.substr(0, rest.find("```"))})};
    }
  }
  std::erase_if(all, [](const auto& one) {
    const std::optional<RunResult> result = short_run(one.second);
    return !result || result->expectations.empty() ||
           std::ranges::count(result->expectations, Verdict::kMet, &ExpectationResult::verdict) <
               std::ssize(result->expectations);
  });
  return collected(all, [](const auto& one) { return one.second; });
}

struct Spoiled {
  LoadRequest request;
  std::string key;
  double saved = 0;  // dollars a month
};

/// Each number of the schema that is in force in a map, whatever moves it declares.
void add_numbers(const Node& map,
                 const DeclarationInfo& keys,
                 const std::string& path,
                 std::vector<Lever>& found) {
  for (const KeyInfo& key : keys.keys) {
    const Node value = is_default_in_force(key, map) ? Node::scalar(key.default_text.value(), {})
                                                     : map.at(key.name);
    const std::function<void(const Node&, const ValueInfo&, const std::string&)> read =
        [&](const Node& node, const ValueInfo& info, const std::string& place) {
          if (info.element) {
            for (const NodeEntry& entry : node.entries()) {
              read(entry.value, *info.element, place + "." + entry.key);
            }
            for (std::size_t index = 0; index < node.items().size(); ++index) {
              read(node.items()[index], *info.element, fmt::format("{}[{}]", place, index));
            }
          } else if (info.type == ValueType::kObject && node.is_map()) {
            add_numbers(node, info.nested(), place, found);
          } else if (node && key.key_class &&
                     (info.type == ValueType::kQuantity || info.type == ValueType::kLaw)) {
            found.push_back({.key = place,
                             .value = node,
                             .unit = info.unit,
                             .lower = info.lower,
                             .upper = info.upper,
                             .key_class = *key.key_class});
          }
        };
    read(value, key.value, path + "." + key.name);
  }
}

std::vector<Lever> numbers_of(const ScenarioPlan& plan) {
  std::vector<Lever> found;
  const SystemModel model(plan);
  for (const ComponentModel& component : model.components()) {
    const ComponentKind* const kind = ComponentKinds::find(component.part->kind);
    if (kind != nullptr && (is_in_system(*component.part) || component.load)) {
      add_numbers(component.part->node, kind->keys(), component.key, found);
    }
  }
  return found;
}

/// Changes a drawn key in steps of a factor of two: a setting in a drawn direction, a capacity
/// downwards, and a given upwards.
Spoiled spoil(std::uint64_t seed, bool is_given) {
  static const std::vector<LoadRequest> kSystems = sound_systems();
  RandomStream random(seed, "spoiled", "key");
  while (true) {
    LoadRequest request = kSystems[random.below(kSystems.size())];
    const CompiledScenario sound = compile_scenario(request);
    const std::vector<Lever> levers = numbers_of(sound.plan);
    const Lever& lever = levers[random.below(levers.size())];
    const bool grows = lever.key_class == KeyClass::kSetting ? random.below(2) == 0 : is_given;
    const auto misses_at = [&](int times) {
      const std::string value = lever.scaled(grows ? times : 1.0 / times);
      request.settings = {lever.key + "=" + value};
      const std::optional<RunResult> result = value.empty() ? std::nullopt : short_run(request);
      return result &&
             find_in(result->expectations, Verdict::kMissed, &ExpectationResult::verdict) !=
                 nullptr;
    };
    if ((lever.key_class == KeyClass::kGiven) == is_given && lever.key_class != KeyClass::kDesign &&
        std::ranges::any_of(std::vector{2, 4, 8, 16, 64}, misses_at)) {
      return {request,
              lever.key,
              monthly_bill(sound, {}).fixed_dollars() -
                  monthly_bill(compile_scenario(request), {}).fixed_dollars()};
    }
  }
}

/// Among the three that the answer shows.
bool names_key(const std::vector<Remedy>& remedies, const std::string& key) {
  return std::any_of(remedies.begin(),
                     remedies.begin() + std::min<std::ptrdiff_t>(3, std::ssize(remedies)),
                     [&](const Remedy& remedy) {
                       return remedy.changes.size() == 1 &&
                              remedy.changes.front().candidate.key == key;
                     });
}

void print_case(const char* mark, const Spoiled& spoiled, const std::vector<Remedy>& remedies) {
  fmt::print("{} {} {}: {}\n",
             mark,
             std::filesystem::path(spoiled.request.file).filename().string(),
             spoiled.request.settings.front(),
             collected(remedies, &Remedy::settings));
}

TEST(SpoiledKeys, WhyNamesASpoiledSettingOrAnEquallyCheapRemedy) {
  const std::uint64_t count = number_from_environment("NAPKIN_SPOILED", 10);
  const std::uint64_t first = number_from_environment("NAPKIN_SPOILED_FROM", 1);
  std::uint64_t named = 0;
  std::uint64_t helped = 0;
  std::vector<std::size_t> variants;
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    const Spoiled spoiled = spoil(seed, false);
    const std::vector<Remedy> remedies =
        explain_causes(spoiled.request, kPlainRunner).weaknesses.remedies;
    const bool is_named = names_key(remedies, spoiled.key);
    const bool is_helped =
        is_named || (!remedies.empty() && !remedies.front().gives_up() &&
                     remedies.front().extra_cost.value_or(1e9) <= spoiled.saved + 0.01);
    named += is_named ? 1 : 0;
    helped += is_helped ? 1 : 0;
    variants.push_back(remedies.empty() ? 1000
                                        : std::ranges::min(collected(remedies, &Remedy::variants)));
    print_case(is_named ? "named " : is_helped ? "helped" : "MISSED", spoiled, remedies);
  }
  std::ranges::sort(variants);
  fmt::print("Of {}: {} named, {} helped; {} variants in the median\n",
             count,
             named,
             helped,
             variants[count / 2]);
  EXPECT_GE(100 * named, 80 * count);
  EXPECT_GE(100 * helped, 90 * count);
  EXPECT_LE(variants[count / 2], 15);
}

TEST(SpoiledKeys, ASpoiledGivenIsACauseAndNoAdvice) {
  const std::uint64_t count = number_from_environment("NAPKIN_SPOILED", 10) / 3;
  const std::uint64_t first = number_from_environment("NAPKIN_SPOILED_FROM", 1);
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    const Spoiled spoiled = spoil(seed, true);
    const Weaknesses found = explain_causes(spoiled.request, kPlainRunner).weaknesses;
    print_case("given ", spoiled, found.givens);
    // The factor and the rate of the same arrivals are one cause, which `why` names by the rate.
    const std::string parent = spoiled.key.substr(0, spoiled.key.rfind('.'));
    EXPECT_TRUE(
        names_key(found.givens, spoiled.key) ||
        (spoiled.key.ends_with(".arrivals.times") && names_key(found.givens, parent + ".poisson")));
    const CompiledScenario scenario = compile_scenario(spoiled.request);
    for (const Lever& lever : levers_of(SystemModel(scenario.plan))) {
      for (const Remedy& remedy :
           lever.key_class == KeyClass::kGiven ? found.remedies : std::vector<Remedy>()) {
        EXPECT_EQ(find_in(remedy.changes,
                          lever.key,
                          [](const Remedy::Change& one) { return one.candidate.key; }),
                  nullptr)
            << lever.key;
      }
    }
  }
}

/// The forms in which a scenario can have a key; an absent node stands for its absence.
std::vector<Node> forms_of(const KeyInfo& key) {
  const ValueType type = key.value.type;
  std::vector<Node> forms;
  for (const std::string& word : type == ValueType::kBoolean
                                     ? std::vector<std::string>{"true", "false"}
                                     : key.value.choices) {
    if (!is_among(word, key.structural_words)) {
      forms.push_back(Node::scalar(word, {}));
    }
  }
  if (type == ValueType::kObject) {
    forms.push_back(Node::map({}, {}));
  } else if (key.value.element && !key.value.element->choices.empty()) {
    forms.push_back(Node::list({Node::scalar(key.value.element->choices.front(), {})}, {}));
  } else if (type != ValueType::kBoolean && type != ValueType::kChoice) {
    forms.push_back(Node::scalar(
        format_quantity(key.value.unit, key.value.unit == QuantityKind::kRatio ? 0.25 : 4000), {}));
  }
  // A free-form value has no type to take a first value from, and a probe needs its own keys.
  const bool needs_more = type == ValueType::kNode ||
                          (type == ValueType::kObject &&
                           std::ranges::any_of(key.value.nested().keys, &KeyInfo::required));
  if (key.key_class == KeyClass::kSetting && !key.required && !key.default_text && !needs_more) {
    forms.emplace_back();
  }
  return forms;
}

TEST(SpoiledKeys, EachSettingCanBeChangedFromEachOfItsForms) {
  std::size_t count = 0;
  for_each_declared_key([&count](const std::string& path, const KeyInfo& key) {
    if (key.key_class != KeyClass::kSetting && key.key_class != KeyClass::kCapacity) {
      return;
    }
    for (const Node& value : forms_of(key)) {
      const Lever lever{.key = path,
                        .value = value,
                        .unit = key.value.unit,
                        .key_class = *key.key_class,
                        .is_word = is_word_for_number(key, value)};
      const auto has_values = [&lever](const LeverMove& move) {
        return !candidates_of(lever, move, {10ms, 60s}).empty();
      };
      EXPECT_TRUE(std::ranges::any_of(moves_from(key, value, true), has_values))
          << path << ": " << lever.text();
      ++count;
    }
  });
  EXPECT_GT(count, 1000U);
}

TEST(SpoiledKeys, OnlyAWeakerWordGivesUpAGuarantee) {
  KeyInfo key{.name = "acknowledge",
              .value = {.type = ValueType::kChoice, .choices = {"all", "leader", "none", "raft"}},
              .key_class = KeyClass::kSetting,
              .structural_words = "raft",
              .ranked_words = "none leader all"};
  const auto moves = [&key](const char* present) {
    return collected(moves_from(key, Node::scalar(present, {}), true), [](const LeverMove& one) {
      return std::string(one.value) + (one.weakens ? "!" : "");
    });
  };
  EXPECT_EQ(moves("leader"), (std::vector<std::string>{"all", "none!"}));
  EXPECT_EQ(moves("all"), (std::vector<std::string>{"leader!", "none!"}));
  EXPECT_EQ(moves("raft"), std::vector<std::string>());
}

TEST(LostTrials, EndOnlyWhenTheMissIsCertainAndNothingIsGained) {
  const std::string text = R"(
napkin: 1
name: Half fail
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.get}
  web: {kind: service, on: {get: [{branch: [{share: 50%, steps: [{fail: unavailable}]}, {share: 50%}]}]}}
run: {duration: 100s, warm_up: 0s}
expect: [error_rate(get) < 5%]
)";
  const CompiledScenario scenario = compile_scenario(
      {.file = "half.yaml", .source = std::make_shared<Source>(Source{"half.yaml", text})});
  const RunResult base = run_study(scenario.plan, {});
  const GivingUp gives_up = giving_up_like(base, {0});
  ASSERT_TRUE(gives_up);
  EXPECT_FALSE(gives_up(5s, {500}));    // the objective allows so many
  EXPECT_FALSE(gives_up(80s, {1000}));  // it misses, but a larger step may do
  const RunResult cut = run_study(scenario.plan, {}, {}, {.gives_up = gives_up});
  EXPECT_FALSE(cut.complete);
  EXPECT_GT(cut.duration, 10s);
  EXPECT_LT(cut.events, base.events / 3);
}

TEST(SpoiledKeys, EachPlainKeyDeclaresItsClass) {
  std::size_t count = 0;
  for_each_declared_key([&count](const std::string& path, const KeyInfo& key) {
    const ValueType type = key.value.type;
    if (type == ValueType::kQuantity || type == ValueType::kLaw || type == ValueType::kBoolean ||
        type == ValueType::kChoice) {
      EXPECT_TRUE(key.key_class.has_value()) << path;
      ++count;
    }
    for (const std::string_view end : {key.usual_least, key.usual_most}) {
      EXPECT_TRUE(end.empty() || parse_quantity(end, key.value.unit)) << path;
    }
  });
  EXPECT_GT(count, 500U);
}

}  // namespace
}  // namespace napkin::planning
