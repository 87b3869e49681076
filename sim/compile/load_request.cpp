#include "sim/compile/load_request.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/compile/cpu_saving.h"
#include "sim/compile/hints/explained_mistakes.h"
#include "sim/compile/plan_scenario.h"
#include "sim/compile/short_settings.h"
#include "sim/compile/slice.h"
#include "sim/model/space_needs.h"
#include "sim/spec/evidence_keys.h"
#include "sim/yaml/files.h"

namespace napkin {

namespace {

bool is_same_place(const Mark& one, const Mark& other) {
  return one.source == other.source && one.line == other.line && one.column == other.column;
}

std::vector<Setting> read_settings(const LoadRequest& request, Diagnostics& diagnostics) {
  std::vector<Setting> settings = collected(
      request.settings, [&](const std::string& text) { return read_setting(text, diagnostics); });
  if (!request.seed.empty()) {
    settings.push_back({"run.seed", request.seed});
  }
  if (!request.slice.empty() && !read_slice(request.slice)) {
    diagnostics.error(Mark{}, "expected a slice such as 1/4, found " + quote(request.slice), "");
  }
  return joined(std::move(settings), request.budgets);
}

ScenarioTree load_tree(const LoadRequest& request,
                       const std::vector<Setting>& settings,
                       Diagnostics& diagnostics) {
  return request.source ? load_scenario(request.source, settings, diagnostics)
                        : load_scenario(scenario_path(request.file), settings, diagnostics);
}

ScenarioPlan plan_further(const ScenarioTree& tree, Diagnostics& diagnostics) {
  // Do not report follow-up errors at the position of an earlier error.
  const std::vector<Diagnostic> known = diagnostics.sorted();
  Diagnostics further;
  ScenarioPlan plan = plan_scenario(tree, further);
  for (Diagnostic diagnostic : explained_mistakes(tree, plan, further.sorted())) {
    for (const Translation& one : tree.translations) {
      diagnostic.hint = !one.hint.empty() && is_same_place(one.mark, diagnostic.mark)
                            ? one.hint
                            : diagnostic.hint;
    }
    if (std::ranges::none_of(known, [&](const Diagnostic& one) {
          return is_same_place(one.mark, diagnostic.mark);
        })) {
      diagnostics.add(diagnostic);
    }
  }
  plan.warnings = joined(diagnostics.warnings(), plan.warnings);  // from reading the tree
  return plan;
}

/// Reads and checks the files.
void read_into(CompiledScenario& loaded,
               const LoadRequest& request,
               const std::vector<Setting>& settings,
               Diagnostics& diagnostics) {
  loaded.tree = load_tree(request, settings, diagnostics);
  Node& root = loaded.tree.root;
  const PlanCheck check = root && request.rewrite ? request.rewrite(root, diagnostics) : nullptr;
  if (request.experiment && root.is_map()) {
    root = request.experiment->applied_to(root, diagnostics);
  }
  loaded.plan = plan_further(loaded.tree, diagnostics);
  const std::vector<KeyChange> changes =
      check && diagnostics.empty() ? check(loaded.plan, diagnostics) : std::vector<KeyChange>();
  if (!changes.empty() && diagnostics.empty()) {
    for (const KeyChange& change : changes) {
      root = apply_setting(root, change, {}, diagnostics);
    }
    std::vector<Diagnostic> warnings = std::move(loaded.plan.warnings);
    loaded.plan = plan_further(loaded.tree, diagnostics);
    loaded.plan.warnings = std::move(warnings);
  }
}

/// Each short setting refers to the scenario with the settings before it.
std::vector<Setting> spelled_out(const LoadRequest& request,
                                 const std::vector<Setting>& settings,
                                 std::vector<Diagnostic>& notes,
                                 Diagnostics& diagnostics) {
  std::vector<Setting> all;
  for (const Setting& setting : settings) {
    Diagnostics found_later;
    const bool is_short = may_be_short(setting) &&
                          !has_own_meaning(setting, load_tree(request, all, found_later).root);
    const bool is_load = setting.path == "load";
    CompiledScenario so_far;
    if (is_short || is_load) {
      read_into(so_far, request, all, found_later);
    }
    if (!is_short) {
      all.push_back(setting);
    } else if (!so_far.plan.parts.empty()) {
      all = joined(std::move(all), long_settings(setting, so_far.plan, notes, diagnostics));
    }
    if (is_load && has_several_loads(so_far.plan)) {
      CompiledScenario scaled;
      read_into(scaled, request, all, found_later);
      note_other_users(setting, so_far.plan, scaled.plan, notes);
    }
  }
  return all;
}

/// Reduces a valid scenario to a slice. Adds warnings that name the omitted parts and the
/// differences from the whole system.
void slice(const LoadRequest& request,
           std::vector<Setting> settings,
           CompiledScenario& loaded,
           Diagnostics& diagnostics) {
  const auto apply = [&](const std::vector<Setting>& further, Diagnostics& mistakes) {
    settings = joined(std::move(settings), further);
    read_into(loaded, request, settings, mistakes);
  };
  const ScenarioPlan whole = loaded.plan;
  const std::int64_t parts = *read_slice(request.slice);
  const std::vector<Diagnostic> popular = popular_keys(whole);
  Diagnostics outside;
  apply(slice_settings(whole, parts), outside);
  std::vector<std::string> left_out;
  if (!outside.empty()) {
    apply(settings_without(loaded.plan, outside, left_out), diagnostics);
  }
  const Mark& mark = loaded.plan.root.mark();
  if (diagnostics.empty()) {
    loaded.plan.warnings.push_back(
        {mark, 1, slice_text(whole, loaded.plan, parts), {}, NoticeCode::kSlice, request.slice});
    for (const SpaceWarning& lack : space_warnings(whole, RunResult{})) {
      if (lack.is_exceeded) {
        loaded.plan.warnings.push_back(
            {mark, 1, lack.text, {}, NoticeCode::kNoSpace, lack.component});
      }
    }
    for (const ForecastLoad& load : idler_in_slice(whole, loaded.plan)) {
      if (load.load > 1 && !load.bound.may_be_less) {
        loaded.plan.warnings.push_back(
            {mark,
             1,
             "only the whole system is overloaded, not this slice (" + load.in_words() + ")",
             {},
             NoticeCode::kLoadNotReached,
             load.part->name});
      }
    }
  }
  for (const std::string& one : left_out) {
    loaded.plan.warnings.push_back({mark, 1, "not in this slice: " + one, {}});
  }
  for (std::string& small : small_fleets(loaded.plan)) {
    loaded.plan.warnings.push_back({mark, 1, std::move(small), {}});
  }
  loaded.plan.warnings = joined(std::move(loaded.plan.warnings), popular);
  loaded.settings.push_back("slice=" + request.slice);
}

void check_measured_components(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  check_evidence(plan, diagnostics);
  const Node measured = diagnostics.empty() ? plan.root.at("cpu_measured_at") : Node();
  const std::vector<std::string> names =
      collected(plan.root.at("components").entries(), &NodeEntry::key);
  for (const NodeEntry& entry : measured.entries()) {
    if (find_in(names, entry.key) == nullptr && plan.find_part(entry.key) == nullptr) {
      diagnostics.error(
          entry, "there is no component " + quote(entry.key), suggestion(entry.key, names));
    }
  }
}

Diagnostic warning_about(const ValueRange& range, const ScenarioPlan& plan) {
  return {range.node.mark(),
          range.node.length(),
          fmt::format("{} stands for {}, the middle of this range",
                      printable(range.node.text()),
                      format_quantity(range.middle())),
          plan.cases.empty() ? "napkin check tries both ends" : "the cases try no other value",
          NoticeCode::kRange,
          range.path};
}

}  // namespace

CompiledScenario compile_scenario(const LoadRequest& request, Diagnostics& diagnostics) {
  CompiledScenario loaded;
  std::vector<Diagnostic> notes;
  std::vector<Setting> settings =
      spelled_out(request, read_settings(request, diagnostics), notes, diagnostics);
  loaded.settings = request.settings;
  if (!request.seed.empty()) {
    loaded.settings.push_back("run.seed=" + request.seed);
  }
  read_into(loaded, request, settings, diagnostics);
  const std::vector<ValueRange> ranges = loaded.tree.ranges;
  const std::optional<Setting> saving =
      diagnostics.empty() ? saving_at_load(loaded.plan) : std::nullopt;
  if (saving) {
    settings.push_back(*saving);
    read_into(loaded, request, settings, diagnostics);
  }
  if (!request.slice.empty() && diagnostics.empty()) {
    slice(request, settings, loaded, diagnostics);
  }
  if (saving) {
    loaded.tree.ranges = ranges;
  }
  loaded.plan.warnings = joined(std::move(loaded.plan.warnings), notes);
  // The user may have meant an own file, in a folder that is missing.
  if (!request.source && request.file.ends_with(".yaml") &&
      scenario_path(request.file) != request.file) {
    loaded.plan.warnings.push_back(
        {loaded.plan.root.mark(),
         1,
         "there is no file " + quote(request.file) + ", so napkin reads its shipped scenario",
         {},
         NoticeCode::kShippedFile});
  }
  check_measured_components(loaded.plan, diagnostics);
  for (const ValueRange& range : loaded.tree.ranges) {
    const bool names_its_value = range.node.text().ends_with(')');
    if (!request.evaluates_ranges && !names_its_value) {
      loaded.plan.warnings.push_back(warning_about(range, loaded.plan));
    }
  }
  return loaded;
}

CompiledScenario compile_scenario(const LoadRequest& request) {
  Diagnostics diagnostics;
  CompiledScenario loaded = compile_scenario(request, diagnostics);
  diagnostics.throw_if_any();
  return loaded;
}

}  // namespace napkin
