#include "reports/planning/search_text.h"

#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

/// Null for "none".
Json answer_json(double answer) {
  return std::isfinite(answer) && answer > 0 ? Json(answer) : Json();
}

}  // namespace

std::string effort_text(const planning::SearchEffort& effort) {
  return fmt::format("{} {}, {} runs, {} events",
                     effort.variants,
                     effort.variants == 1 ? "variant" : "variants",
                     grouped(effort.runs),
                     grouped(effort.events));
}

std::string trouble_text(const planning::Shortfall& shortfall) {
  if (const std::optional<ExpectationResult>& unmet = shortfall.unmet;
      unmet && (unmet->verdict == Verdict::kMissed || !(shortfall.overload || shortfall.full))) {
    return unmet->text + (unmet->value ? ": " + with_unit(*unmet->value, unmet->unit) : "");
  }
  if (shortfall.overload) {
    return shortfall.overload->component + " is overloaded";
  }
  return shortfall.full
             ? fmt::format(
                   "{} is {} busy", shortfall.full->name, whole_percent(shortfall.full->busy))
             : "";
}

std::string stopped_text(const std::string& reason) {
  return fmt::format("No answer: the search was {}.", reason);
}

std::string dollars(double amount) {
  return fmt::format("${}", grouped(static_cast<std::uint64_t>(amount + 0.5)));
}

std::string range_text(const planning::UncertainAnswer& uncertain, const AnswerText& text) {
  return fmt::format("With the uncertain inputs: {} to {}. The input that matters most is {}.",
                     text(uncertain.lowest),
                     text(uncertain.highest),
                     uncertain.effects.front().path);
}

Table effects_table(const planning::UncertainAnswer& uncertain,
                    const std::string& heading,
                    const AnswerText& text) {
  Table table({{"Uncertain input", Table::Align::kLeft, 10},
               {"lowest", Table::Align::kRight},
               {heading, Table::Align::kRight},
               {"highest", Table::Align::kRight},
               {heading, Table::Align::kRight}});
  for (const planning::RangeEffect& effect : uncertain.effects) {
    table.add_row({{printable(effect.path)},
                   {effect.lowest},
                   {text(effect.at_lowest)},
                   {effect.highest},
                   {text(effect.at_highest)}});
  }
  return table;
}

Json json_of(const planning::UncertainAnswer& uncertain) {
  Json::Array inputs =
      collected(uncertain.effects, [](const planning::RangeEffect& effect) -> Json {
        return Json::Object{{"at_highest", answer_json(effect.at_highest)},
                            {"at_lowest", answer_json(effect.at_lowest)},
                            {"highest", effect.highest},
                            {"lowest", effect.lowest},
                            {"path", effect.path}};
      });
  return Json::Object{{"highest", answer_json(uncertain.highest)},
                      {"inputs", std::move(inputs)},
                      {"lowest", answer_json(uncertain.lowest)}};
}

}  // namespace napkin::reports
