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
#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/model/levers.h"
#include "sim/random/random.h"
#include "tests/source_folder.h"

namespace napkin::planning {
namespace {

const Runner kPlainRunner{
    .run = [](const CompiledScenario& variant, std::uint64_t effort, const Steering& steering) {
      return run_study(variant.plan, {}, effort, steering);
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

/// Moves a drawn key away from its remedy, in steps of a factor of two.
Spoiled spoil(std::uint64_t seed, bool is_given) {
  static const std::vector<LoadRequest> kSystems = sound_systems();
  RandomStream random(seed, "spoiled", "key");
  while (true) {
    LoadRequest request = kSystems[random.below(kSystems.size())];
    const CompiledScenario sound = compile_scenario(request);
    const std::vector<Lever> levers = levers_of(SystemModel(sound.plan));
    const Lever& lever = levers[random.below(levers.size())];
    const LeverMove& move = lever.moves[random.below(lever.moves.size())];
    const auto misses_at = [&](int times) {
      const std::string value =
          lever.scaled(move.way == LeverMove::Way::kLess ? times : 1.0 / times);
      request.settings = {lever.key + "=" + value};
      const std::optional<RunResult> result = value.empty() ? std::nullopt : short_run(request);
      return result &&
             find_in(result->expectations, Verdict::kMissed, &ExpectationResult::verdict) !=
                 nullptr;
    };
    if ((lever.key_class() == KeyClass::kGiven) == is_given && move.value.empty() &&
        std::ranges::any_of(std::vector{2, 4, 8, 16, 64}, misses_at)) {
      return {request,
              lever.key,
              monthly_bill(sound, {}).fixed_dollars() -
                  monthly_bill(compile_scenario(request), {}).fixed_dollars()};
    }
  }
}

/// Among the three that the answer shows.
bool names_key(const std::vector<Cure>& cures, const std::string& key) {
  return std::any_of(cures.begin(),
                     cures.begin() + std::min<std::ptrdiff_t>(3, std::ssize(cures)),
                     [&](const Cure& cure) {
                       return cure.changes.size() == 1 && cure.changes.front().remedy.key == key;
                     });
}

void print_case(const char* mark, const Spoiled& spoiled, const std::vector<Cure>& cures) {
  fmt::print("{} {} {}: {}\n",
             mark,
             std::filesystem::path(spoiled.request.file).filename().string(),
             spoiled.request.settings.front(),
             collected(cures, &Cure::settings));
}

TEST(SpoiledKeys, WhyNamesASpoiledSettingOrAnEquallyCheapRemedy) {
  const std::uint64_t count = number_from_environment("NAPKIN_SPOILED", 10);
  const std::uint64_t first = number_from_environment("NAPKIN_SPOILED_FROM", 1);
  std::uint64_t named = 0;
  std::uint64_t helped = 0;
  std::vector<std::size_t> variants;
  for (std::uint64_t seed = first; seed < first + count; ++seed) {
    const Spoiled spoiled = spoil(seed, false);
    const std::vector<Cure> cures = explain_causes(spoiled.request, kPlainRunner).weaknesses.cures;
    const bool is_named = names_key(cures, spoiled.key);
    const bool is_helped =
        is_named || (!cures.empty() && !cures.front().gives_up() &&
                     cures.front().extra_cost.value_or(1e9) <= spoiled.saved + 0.01);
    named += is_named ? 1 : 0;
    helped += is_helped ? 1 : 0;
    variants.push_back(cures.empty() ? 1000 : std::ranges::min(collected(cures, &Cure::variants)));
    print_case(is_named ? "named " : is_helped ? "helped" : "MISSED", spoiled, cures);
  }
  std::ranges::sort(variants);
  fmt::print("Of {}: {} named, {} helped; {} variants in the median\n",
             count,
             named,
             helped,
             variants[count / 2]);
  EXPECT_GE(100 * named, 75 * count);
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
    EXPECT_TRUE(names_key(found.givens, spoiled.key));
    const CompiledScenario scenario = compile_scenario(spoiled.request);
    for (const Lever& lever : levers_of(SystemModel(scenario.plan))) {
      for (const Cure& cure :
           lever.key_class() == KeyClass::kGiven ? found.cures : std::vector<Cure>()) {
        EXPECT_EQ(
            find_in(
                cure.changes, lever.key, [](const Cure::Change& one) { return one.remedy.key; }),
            nullptr)
            << lever.key;
      }
    }
  }
}

void add_declared_paths(const DeclarationInfo& declaration,
                        const std::string& path,
                        std::vector<std::string>& paths) {
  for (const KeyInfo& key : declaration.keys) {
    paths.push_back(path + "." + key.name);
    if (const DeclarationInfo* const inner = key.value.object();
        inner != nullptr && std::ranges::count(path, '.') < 2) {
      add_declared_paths(*inner, path + "." + key.name, paths);
    }
  }
}

TEST(SpoiledKeys, EachRowOfTheTableHasADeclaredKey) {
  std::vector<const char*> used;
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    std::vector<std::string> paths;
    add_declared_paths(kind->keys(), "", paths);
    for (const PartAction& action : kind->actions()) {
      add_declared_paths(action.keys(), "." + action.name, paths);
    }
    for (const std::string& path : paths) {
      for (const LeverMove& move : moves_of_key(kind->name, path)) {
        add_once(used, move.key.data());
      }
    }
  }
  for (const LeverMove& move : lever_table()) {
    EXPECT_NE(find_in(used, move.key.data()), nullptr) << move.kinds << " | " << move.key;
  }
}

}  // namespace
}  // namespace napkin::planning
