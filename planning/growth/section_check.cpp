#include "planning/growth/section_check.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "planning/faults/failure_cases.h"
#include "planning/grid.h"
#include "planning/growth/demand.h"
#include "planning/search/cost_search.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"
#include "sim/spec/planning_keys.h"

namespace napkin::planning {

namespace {

using SectionSettings = std::vector<std::string>;

/// Of the values of one key, and of the combinations. The plan reports a mistake in the others when
/// it reaches them.
constexpr std::size_t kCheckedVariantsMax = 32;

/// Evenly chosen numbers below `count`, with the first and the last one.
std::vector<std::size_t> checked_indices(std::size_t count) {
  const std::size_t chosen = std::min(count, kCheckedVariantsMax);
  std::vector<std::size_t> indices(chosen);
  for (std::size_t index = 1; index < chosen; ++index) {
    indices[index] = index * (count - 1) / (chosen - 1);
  }
  return indices;
}

/// `web.replicas` for `components.web.replicas`.
std::string_view short_path(std::string_view path) {
  for (const std::string_view section : {"params.", "components.", "groups."}) {
    if (path.starts_with(section)) {
      return path.substr(section.size());
    }
  }
  return path;
}

/// The paths that a plan sets to change the load.
std::vector<std::string> paths_of_load(const LoadParameter& parameter) {
  return collected(parameter.settings(parameter.value()),
                   [](const std::string& setting) { return setting.substr(0, setting.find('=')); });
}

class SectionChecker {
 public:
  SectionChecker(const ScenarioPlan& plan, const SectionCheck& check, Diagnostics& diagnostics)
      : plan_(plan),
        places_(planning_places(plan)),
        check_(check),
        diagnostics_(diagnostics),
        known_(diagnostics.sorted()) {}

  void run() {
    if (places_.growth || check_.needs_load) {
      check_growth();
    }
    if (const Place& survive = places_.survive; is_sound_text(survive)) {
      Diagnostics mistakes;
      static_cast<void>(
          read_failure_cases(plan_, {}, survive.text(), mistakes, Sampling::kBusiest));
      report(survive, mistakes.sorted(), "for example, write any 1 of web, zone");
    }
    check_vary();
  }

 private:
  /// False for a value that is missing, or whose mistake is known.
  [[nodiscard]] bool is_sound_text(const Place& value) const {
    return value.has_text() && std::ranges::none_of(known_, [&value](const Diagnostic& known) {
             return is_same_position(known.mark, value.mark());
           });
  }

  /// Moves mistakes without a position to `place`. `hint` replaces an empty one.
  void report(const Place& place, const std::vector<Diagnostic>& mistakes, const char* hint = "") {
    for (Diagnostic mistake : mistakes) {
      mistake.hint = mistake.hint.empty() ? hint : mistake.hint;
      diagnostics_.add(mistake.mark.source ? mistake : moved_to(place, mistake));
    }
  }

  /// Nothing after a report at `place`, which is the origin of the settings.
  std::optional<ScenarioPlan> variant(const SectionSettings& settings, const Place& place) {
    Diagnostics mistakes;
    CompiledScenario scenario = check_.load(settings, mistakes);
    bool is_valid = true;
    for (const Diagnostic& mistake : mistakes.sorted()) {
      const Mark& mark = mistake.mark;
      if (std::ranges::any_of(
              known_, [&](const Diagnostic& one) { return is_same_position(one.mark, mark); })) {
        continue;
      }
      is_valid = false;
      const std::string hint =
          mistake.hint.empty() ? "write values that are valid with --set" : mistake.hint;
      std::string subject;
      for (const std::string& setting : settings) {
        subject += (subject.empty() ? "with " : " and ") + setting;
      }
      if (places_.section.contains(mark)) {
        const std::string start = settings.size() > 1 ? subject + ": " : "";
        diagnostics_.add({mark, mistake.length, start + mistake.message, hint});
        continue;
      }
      const bool is_in_file = mark.line != 0 && mark.origin() != Origin::kSetting;
      subject += is_in_file ? fmt::format(", in {}:{}", mark.file(), mark.line) : "";
      diagnostics_.add(moved_to(place, {mark, 1, mistake.message, hint}, subject));
    }
    return is_valid ? std::optional(std::move(scenario.plan)) : std::nullopt;
  }

  void check_growth() {
    const Place growth = places_.or_section(places_.growth);
    const Place& of = places_.growth_of;
    if (of && !is_sound_text(of)) {
      return;
    }
    const Place& place = of ? of : growth;
    const std::string name = of ? of.text() : "load";
    Diagnostics mistakes;
    const std::optional<LoadParameter> parameter = LoadParameter::find(plan_, name, mistakes);
    report(place, mistakes.sorted());
    if (!parameter) {
      return;
    }
    grown_ = paths_of_load(*parameter);
    const std::size_t mistakes_before = diagnostics_.count();
    for (const Place& load : places_.loads) {
      if (is_sound_text(load)) {
        Diagnostics of_row;
        static_cast<void>(parameter->read(load.text(), of_row));
        report(load, of_row.sorted());
      }
    }
    try {
      if (known_.empty() && diagnostics_.count() == mistakes_before) {
        static_cast<void>(demand_by_month(planning_keys(plan_), *parameter));
      }
    } catch (const ScenarioError& error) {
      report(growth, error.diagnostics());
    }
    check_that_load_grows(*parameter, name, place);
  }

  /// Else every fleet would seem to be enough.
  void check_that_load_grows(const LoadParameter& parameter,
                             const std::string& name,
                             const Place& place) {
    const auto today = variant(parameter.settings(parameter.value()), place);
    const auto later =
        today ? variant(parameter.settings(parameter.at_least(1.1 * parameter.value())), place)
              : std::nullopt;
    if (today && later && SystemModel(*today).has_components_of(SystemModel(*later))) {
      diagnostics_.add(
          place.mistake(fmt::format("no component uses {}", quote(name)),
                        "use it in the arrivals of the clients, or change planning.growth.of"));
    }
  }

  void check_vary() {
    const Place& vary = places_.vary;
    const std::size_t mistakes_before = diagnostics_.count();
    std::vector<std::string> texts;
    std::vector<std::string> paths;
    for (const Place& item : places_.axes) {
      Diagnostics mistakes;
      const std::optional<Axis> axis =
          is_sound_text(item) ? read_axis(item.text(), mistakes) : std::nullopt;
      if (!mistakes.empty() && !texts.empty() && item.text().find('=') == std::string::npos) {
        diagnostics_.add(
            item.mistake(quote(item.text()) + " names no key",
                         "a comma ends an item of the list; quote such as \"web.cores=2,4,8\""));
        continue;
      }
      report(item, mistakes.sorted());
      if (axis) {
        check_axis(*axis, item, paths);
        texts.push_back(item.text());
        paths.emplace_back(short_path(axis->path));
      }
    }
    if (diagnostics_.count() != mistakes_before) {
      return;
    }
    try {
      const Grid grid = read_configurations(texts);
      for (const std::size_t point : checked_indices(texts.size() > 1 ? grid.size() : 0)) {
        if (!variant(grid.settings(point), vary)) {
          return;
        }
      }
    } catch (const ScenarioError& error) {
      report(vary, error.diagnostics());
    }
  }

  /// `earlier` are the short paths of the items before this one.
  void check_axis(const Axis& axis, const Place& item, const std::vector<std::string>& earlier) {
    const std::string path(short_path(axis.path));
    const std::string first = path.substr(0, path.find_first_of(".["));
    const std::vector<std::string> params = SystemModel(plan_).parameter_names(false);
    if (find_in(earlier, path) != nullptr) {
      diagnostics_.add(
          item.mistake(quote(axis.path) + " varies twice", "list all of its values once"));
    } else if (find_in(grown_, path, short_path) != nullptr) {
      diagnostics_.add(
          item.mistake(quote(axis.path) + " is the load that grows, so the plan cannot choose it",
                       "remove this item"));
    } else if (axis.path.starts_with("params.") && find_in(params, first) == nullptr) {
      diagnostics_.add(
          item.mistake("the scenario has no parameter " + quote(first),
                       params.empty() ? "declare it under params:" : suggestion(first, params)));
    } else {
      for (const std::size_t index : checked_indices(axis.values.size())) {
        if (!variant({axis.path + "=" + axis.values[index]}, item)) {
          return;
        }
      }
    }
  }

  const ScenarioPlan& plan_;
  PlanningPlaces places_;
  const SectionCheck& check_;
  Diagnostics& diagnostics_;
  std::vector<Diagnostic> known_;   // the mistakes of the scenario as it is written
  std::vector<std::string> grown_;  // the paths of the load
};

}  // namespace

void check_section(const ScenarioPlan& plan, const SectionCheck& check, Diagnostics& diagnostics) {
  const Place section = planning_places(plan).section;
  const auto is_inside = [&section](const Diagnostic& one) { return section.contains(one.mark); };
  if (!section || diagnostics.is_full() || !std::ranges::all_of(diagnostics.sorted(), is_inside)) {
    return;
  }
  try {
    SectionChecker(plan, check, diagnostics).run();
  } catch (const TooManyMistakes&) {
    diagnostics.throw_if_any();
    Diagnostics few;
    few.add(section.mistake("this section has too many mistakes", "see napkin help planning"));
    throw ScenarioError(few);
  }
}

std::vector<SettingPlace> places_in_section(const ScenarioPlan& plan) {
  const PlanningPlaces written = planning_places(plan);
  std::vector<SettingPlace> places = places_of_axes(written.axes);
  const Place& of = written.growth_of;
  Diagnostics reported_by_the_check;
  if (const auto load = LoadParameter::find(plan, of ? of.text() : "load", reported_by_the_check)) {
    for (std::string& path : paths_of_load(*load)) {
      places.push_back({std::move(path), written.or_section(written.growth)});
    }
  }
  return places;
}

}  // namespace napkin::planning
