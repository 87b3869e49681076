// Damages every key of every scenario that we ship in every way: left out, misspelled, given twice,
// of another type, with a wrong unit, negative, huge. A mutant must be refused with its key and
// line, or be valid for a reason that is listed here. The tests take one mutant in 29;
// scripts/mutants takes all, and prints more of them.
#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/base/units.h"
#include "sim/compile/plan_scenario.h"
#include "sim/scenario/variations.h"
#include "sim/schema/vocabulary.h"
#include "sim/yaml/loader.h"
#include "tests/scenario_run.h"
#include "tests/sim/compile/mutator_support.h"
#include "tests/source_folder.h"

namespace napkin::components {
namespace {

namespace fs = std::filesystem;

// The test takes one of these shares of the mutants: a prime, so that all kinds of damage come up.
constexpr std::size_t kShares = 29;

std::size_t share_to_try() {
  const char* const share = std::getenv("NAPKIN_MUTANTS_SHARE");
  return share != nullptr ? std::stoul(share) % kShares : 0;
}

constexpr double kBuiltBytesMax = 256.0 * 1024 * 1024;

struct Tally {
  std::size_t mutants = 0;
  std::size_t refused = 0;
  std::size_t named = 0;  // with key and line
  std::size_t same = 0;
  std::size_t built = 0;
  std::map<std::string, std::size_t> accepted;  // by reason
  std::vector<std::string> unexplained;
  std::vector<std::string> unnamed;
};

std::vector<fs::path> shipped_scenarios() {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(source_folder() / "scenarios")) {
    const fs::path topic = *entry.path().lexically_relative(source_folder() / "scenarios").begin();
    if (entry.path().extension() == ".yaml" && topic != "questions" &&
        entry.path().parent_path().filename() != "tiers") {
      files.push_back(entry.path());
    }
  }
  std::sort(files.begin(), files.end());
  return files;
}

/// "rate" of "components.users.arrivals.rate", "" of a key at the top.
std::string parent_of(const std::string& path) {
  const std::size_t dot = path.rfind('.');
  const std::string parent = dot == std::string::npos ? "" : path.substr(0, dot);
  return parent.substr(parent.rfind('.') == std::string::npos ? 0 : parent.rfind('.') + 1);
}

/// Keys that the author of a scenario invents: any other name is valid, too.
bool is_invented(const std::string& path) {
  static const std::vector<std::string> kMaps = {"params",
                                                 "workload",
                                                 "regions",
                                                 "places",
                                                 "machines",
                                                 "components",
                                                 "on",
                                                 "classes",
                                                 "set",
                                                 "tables",
                                                 "groups",
                                                 "stages"};
  const bool is_of_script = parent_of(path) == "with" && path.starts_with("components.");
  return is_of_script || std::find(kMaps.begin(), kMaps.end(), parent_of(path)) != kMaps.end();
}

/// The name that the key had before it was damaged.
std::string name_before(const Mutant& mutant) {
  const std::size_t dot = mutant.path.rfind('.');
  return dot == std::string::npos ? mutant.path : mutant.path.substr(dot + 1);
}

/// The name of a product's setting matches in any case if it has a hyphen.
bool differs_in_case(const Mutant& mutant) {
  return mutant.key.find('-') != std::string::npos &&
         lower_case(mutant.key) == lower_case(name_before(mutant));
}

/// True if the damage happens to give an accepted name of the key, such as `call` for `calls`.
bool is_common_name(const Mutant& mutant) {
  return std::ranges::any_of(vocabulary(), [&mutant](const Term& term) {
    return term.key == name_before(mutant) && is_among(mutant.key, term.common_names);
  });
}

/// True if the scenario says that the damaged setting of a product has no effect.
bool is_ignored_aloud(const Mutant& mutant, const ScenarioPlan& plan) {
  return std::ranges::any_of(plan.warnings, [&mutant](const Diagnostic& one) {
    return one.code == NoticeCode::kIgnoredSetting && one.message.starts_with(mutant.key + ":");
  });
}

/// The reason why a value of another type may be valid; empty if there is none.
std::string reason_for_type(const Mutant& mutant, bool extends) {
  static const std::vector<std::string> kSwitches = {"cancel",
                                                     "conflicts",
                                                     "disk_lost",
                                                     "fencing",
                                                     "filters",
                                                     "heal",
                                                     "idempotent",
                                                     "in_order",
                                                     "no_delay",
                                                     "one_way",
                                                     "persist",
                                                     "power_fails",
                                                     "ignore_failure",
                                                     "sorted",
                                                     "tied",
                                                     "trace",
                                                     "renew_early",
                                                     "renew_on_read"};
  if (mutant.path.starts_with("params.")) {
    return "a parameter of another type, which is valid where it is used";
  }
  if (mutant.change == "is 7" || mutant.change == "is 5ms") {
    return "a plain quantity in place of a law or formula";
  }
  if (mutant.change == "is ~" && extends) {
    return "takes out what a base scenario, a part or a product says";
  }
  if (mutant.change == "is ~" && mutant.key == "control") {
    return "the default control group";
  }
  if (mutant.change == "is []" && (parent_of(mutant.path) == "on" || mutant.key == "not_found")) {
    return "an operation or an outcome without steps";
  }
  if (mutant.change == "is [1, 2]" && (mutant.key == "for_each_of" || mutant.key == "keys" ||
                                       mutant.path.find(".empirical") != std::string::npos)) {
    return "a list of numbers";
  }
  if (mutant.change == "is true" && mutant.path.ends_with("retry.jitter")) {
    return "the short form of jitter: full";
  }
  const bool is_switch =
      std::find(kSwitches.begin(), kSwitches.end(), mutant.key) != kSwitches.end();
  return mutant.change == "is true" && is_switch ? "a switch that is on" : "";
}

/// The reason why a mutant may be a valid scenario; empty if there is none. `extends`: the scenario
/// has a base, a part or a product.
std::string reason_to_accept(const Mutant& mutant, bool extends) {
  static const std::vector<std::string> kTexts = {
      "name", "about", "says", "from", "as", "record_wait_as"};
  if (mutant.damage == Damage::kDropped) {
    return "left out: its default applies";
  }
  if (mutant.damage == Damage::kDoubled) {
    return "";
  }
  if (mutant.damage == Damage::kRenamed && differs_in_case(mutant)) {
    return "a setting of a product in another case";
  }
  if (mutant.damage == Damage::kRenamed && is_common_name(mutant)) {
    return "a common name of the same key";
  }
  if (mutant.damage == Damage::kRenamed) {
    const bool is_percentile = mutant.key.find_first_not_of("p0123456789") == std::string::npos;
    return is_invented(mutant.path) ? "a name of the author's choice"
           : is_percentile          ? "another percentile"
           : mutant.key == "keys"   ? "a call for a list of one key"
           : mutant.key == "key"    ? "a reply that may be a number or a list"
                                    : "";
  }
  if (mutant.path == "lesson" || mutant.path == "planning.survive") {
    return "a name that the commands look up";
  }
  if (std::find(kTexts.begin(), kTexts.end(), mutant.key) != kTexts.end()) {
    return "any text will do";
  }
  return mutant.damage == Damage::kOtherType ? reason_for_type(mutant, extends)
                                             : "another valid value";
}

ScenarioPlan plan_mutant(const Mutant& mutant, const fs::path& file, Diagnostics& diagnostics) {
  auto source = std::make_shared<Source>();
  source->name = "mutant.yaml";
  source->text = mutant.text;
  source->folder = file.parent_path().string();
  const ScenarioTree tree = load_scenario(source, {}, diagnostics);
  return diagnostics.empty() ? plan_scenario(tree, diagnostics) : ScenarioPlan{};
}

/// A message counts if it contains the old or new name of the key and points to the line of the
/// key, of its content, or of the map that lacks it. If an author-defined name is dropped or
/// renamed, the error occurs where the name is used. That message must contain the name.
bool names_key_and_line(const Mutant& mutant, const Diagnostics& diagnostics) {
  const std::string before = name_before(mutant);
  const bool missed_elsewhere = is_invented(mutant.path) && (mutant.damage == Damage::kRenamed ||
                                                             mutant.damage == Damage::kDropped);
  for (const Diagnostic& diagnostic : diagnostics.sorted()) {
    const bool here =
        diagnostic.mark.line >= mutant.line && diagnostic.mark.line <= mutant.line + 1;
    const bool above = diagnostic.mark.line == mutant.parent_line ||
                       diagnostic.mark.line == mutant.parent_line + 1;
    const std::string told = render(diagnostic);
    if ((here || above) &&
        (told.find(mutant.key) != std::string::npos || told.find(before) != std::string::npos)) {
      return true;
    }
    if (missed_elsewhere && diagnostic.message.find('"' + before) != std::string::npos) {
      return true;
    }
  }
  return false;
}

double bytes_needed(const ScenarioPlan& plan) {
  double bytes = 0;
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const MemoryNeed& need : part.plan.profile.memory_needs) {
      bytes += need.bytes;
    }
  }
  return bytes;
}

void judge(const Mutant& mutant, const fs::path& file, bool extends, Tally& tally) {
  const std::string words =
      fmt::format("{}: {} {}", file.filename().string(), mutant.path, mutant.change);
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_mutant(mutant, file, diagnostics);
  ++tally.mutants;
  if (!diagnostics.empty()) {
    ++tally.refused;
    if (names_key_and_line(mutant, diagnostics)) {
      ++tally.named;
    } else {
      tally.unnamed.push_back(words + "\n" + render(diagnostics));
    }
    return;
  }
  const std::string reason = is_ignored_aloud(mutant, plan)
                                 ? "a setting of a product that is ignored with a warning"
                                 : reason_to_accept(mutant, extends);
  if (reason.empty()) {
    tally.unexplained.push_back(words);
    return;
  }
  ++tally.accepted[reason];
  // The cost of a huge value appears only when the simulation is built.
  if (mutant.damage == Damage::kHuge && bytes_needed(plan) < kBuiltBytesMax) {
    const Simulation simulation(plan, {.seed = 1, .go_on = {}});
    ++tally.built;
  }
}

void print(const Tally& tally) {
  fmt::print("{} mutants: {} refused, {} of them ({:.1f}%) with key and line; {} built\n",
             tally.mutants,
             tally.refused,
             tally.named,
             100.0 * static_cast<double>(tally.named) / static_cast<double>(tally.refused),
             tally.built);
  for (const auto& [reason, count] : tally.accepted) {
    fmt::print("  {} accepted: {}\n", count, reason);
  }
  const char* const verbose = std::getenv("NAPKIN_MUTANTS_UNNAMED");
  for (std::size_t index = 0; verbose != nullptr && index < tally.unnamed.size(); ++index) {
    fmt::print("{}\n", tally.unnamed[index]);
  }
}

TEST(Mutants, AreRefusedWithKeyAndLineOrValid) {
  Tally tally;
  const std::size_t step = std::getenv("NAPKIN_SAMPLE") != nullptr ? 10 : 1;
  std::size_t seen = 0;
  const auto is_wanted = [&seen, step, share = share_to_try()](std::size_t index) {
    return index % kShares == share && seen++ % step == 0;
  };
  for (const fs::path& file : shipped_scenarios()) {
    Diagnostics diagnostics;
    const Node root = load_file(file, diagnostics);
    ASSERT_TRUE(diagnostics.empty()) << render(diagnostics);
    const bool extends = root.at("extends") || root.at("groups") ||
                         written(root).find(" like: ") != std::string::npos;
    // Questions are free text, and Scenario.VariationsAreValid tries their settings.
    for (const Mutant& mutant : mutants_of(without_variations(root), is_wanted)) {
      judge(mutant, file, extends, tally);
    }
  }
  print(tally);
  EXPECT_THAT(tally.unexplained, ::testing::IsEmpty());
  EXPECT_GT(tally.mutants, 4'000U / step);
  EXPECT_GE(static_cast<double>(tally.named), 0.95 * static_cast<double>(tally.refused));
}

/// The copy may add quotes, but it must keep those of the original.
bool is_copy_of(const Node& original, const Node& copy) {
  const auto is_same_entry = [](const NodeEntry& one, const NodeEntry& other) {
    return one.key == other.key && is_copy_of(one.value, other.value);
  };
  return shape_of(original) == shape_of(copy) &&
         (original.is_null() || original.text() == copy.text()) &&
         (!original.quoted() || copy.quoted()) &&
         std::ranges::equal(original.items(), copy.items(), is_copy_of) &&
         std::ranges::equal(original.entries(), copy.entries(), is_same_entry);
}

TEST(Mutants, ComeFromAFaithfulCopy) {
  for (const fs::path& file : shipped_scenarios()) {
    Diagnostics diagnostics;
    const Node root = load_file(file, diagnostics);
    const auto copy = std::make_shared<Source>(Source{"copy.yaml", written(root)});
    const Node again = load_text(copy, diagnostics);
    EXPECT_TRUE(diagnostics.empty()) << render(diagnostics);
    EXPECT_TRUE(is_copy_of(root, again)) << file;
  }
}

}  // namespace
}  // namespace napkin::components
