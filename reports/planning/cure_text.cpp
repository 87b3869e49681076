#include "reports/planning/cure_text.h"

#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

std::string effect_text(const planning::SideEffect& effect) {
  using Kind = planning::SideEffect::Kind;
  const auto change = [&effect](const char* form, const char* unit) {
    return fmt::format(fmt::runtime(form),
                       effect.subject,
                       with_unit(effect.after, unit),
                       with_unit(effect.before, unit));
  };
  switch (effect.kind) {
    case Kind::kLasts:
      return fmt::format("some {} requests suffer to the end of the run", effect.subject);
    case Kind::kOverloaded:
      return effect.subject + " is overloaded";
    case Kind::kFailsMore:
      return change("{1} of {0} fail instead of {2}", "ratio");
    case Kind::kRejectsMore:
      return change("{1} of {0} are rejected instead of {2}", "ratio");
    case Kind::kDoesLess:
      return change("{0} is done at {1} instead of {2}", "1/s");
    case Kind::kSlower:
      return change("p99({0}) is {1} instead of {2}", "ns");
    case Kind::kCountRises:
      break;
  }
  return change("{0} is {1} instead of {2}", "");
}

/// The certain ones, or the possible ones.
std::vector<std::string> drawbacks_of(const planning::Cure& cure, bool are_certain) {
  std::vector<std::string> all =
      are_certain ? collected(cure.effects, effect_text) : std::vector<std::string>();
  for (const planning::Cure::Change& change : cure.changes) {
    if (change.remedy.weakens == are_certain && !change.remedy.risk.empty()) {
      add_once(all, change.remedy.risk);
    }
  }
  return all;
}

}  // namespace

std::string weakness_text(const planning::Remedy& remedy) {
  if (remedy.present.empty()) {
    return "there is no " + remedy.path;
  }
  return fmt::format("{}{} is {}",
                     remedy.path,
                     remedy.word.empty() ? "" : " (" + remedy.word + ")",
                     remedy.present);
}

std::string drawbacks_text(const planning::Cure& cure) {
  std::vector<std::string> sentences;
  for (const bool are_certain : {true, false}) {
    if (const std::vector<std::string> all = drawbacks_of(cure, are_certain); !all.empty()) {
      sentences.push_back(
          fmt::format("{} {}.", are_certain ? "But" : "Risk:", fmt::join(all, "; ")));
    }
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

Json cure_json(const planning::Cure& cure) {
  const auto change = [](const planning::Cure::Change& one) -> Json {
    return Json::Object{{"from", one.remedy.present},
                        {"key", one.remedy.key},
                        {"product_setting", one.remedy.word},
                        {"to", one.value}};
  };
  return Json::Object{{"changes", collected(cure.changes, change)},
                      {"extra_dollars_per_month", cure.extra_cost},
                      {"gives_up", drawbacks_of(cure, true)},
                      {"risks", drawbacks_of(cure, false)},
                      {"settings", cure.settings()}};
}

}  // namespace napkin::reports
