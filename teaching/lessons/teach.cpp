#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <stdexcept>

#include <fmt/format.h>

#include "sim/compile/load_request.h"
#include "sim/measure/expectation.h"
#include "sim/run/study.h"
#include "sim/scenario/scenario_tree.h"
#include "sim/spec/scenario_plan.h"
#include "sim/yaml/yaml_text.h"
#include "teaching/lessons/lesson.h"

namespace napkin::cli {

namespace {

struct Value {
  QuantityKind kind = QuantityKind::kNumber;
  double value = 0;  ///< in base units; infinite for a percentile of failed requests
};

using Values = std::map<std::string, Value, std::less<>>;

/// Calls `replace` for the content of each pair of braces, and puts its result there.
std::string with_placeholders(const std::string& text,
                              const std::function<std::string(std::string)>& replace) {
  std::string result;
  std::size_t position = 0;
  for (std::size_t open = text.find('{'); open != text.npos; open = text.find('{', position)) {
    const std::size_t close = text.find('}', open);
    result += text.substr(position, open - position);
    result += replace(text.substr(open + 1, close - open - 1));
    position = close + 1;
  }
  return result + text.substr(position);
}

/// The measure in a placeholder, without the word before it.
std::string measure_in(const std::string& placeholder) {
  for (const std::string_view word : {"before ", "times "}) {
    if (placeholder.starts_with(word)) {
      return placeholder.substr(word.size());
    }
  }
  return placeholder;
}

/// The texts that may contain measures.
std::vector<std::string Lesson::*> texts() {
  return {
      &Lesson::situation, &Lesson::question, &Lesson::explanation, &Lesson::sight, &Lesson::task};
}

std::shared_ptr<Source> source_of(const Lesson& lesson) {
  return std::make_shared<Source>(Source{lesson.name + ".yaml", std::string(scenario_of(lesson))});
}

/// Replaces each `{limit MEASURE}` by the limit of the objective that begins with this measure.
Lesson with_limits(Lesson lesson) {
  constexpr std::string_view kWord = "limit ";
  const ScenarioPlan plan = compile_scenario({.source = source_of(lesson)}).plan;
  const auto limit_in = [&plan, kWord](const std::string& placeholder) {
    if (!placeholder.starts_with(kWord)) {
      return "{" + placeholder + "}";
    }
    for (const Expectation& objective : plan.expectations) {
      if (objective.text.starts_with(placeholder.substr(kWord.size()) + " ")) {
        return format_quantity(objective.limit);
      }
    }
    throw std::runtime_error("the scenario of a lesson has no objective for {" + placeholder + "}");
  };
  for (std::string Lesson::* const text : texts()) {
    lesson.*text = with_placeholders(lesson.*text, limit_in);
  }
  return lesson;
}

Values measures_of(const Lesson& lesson) {
  Values values;
  const auto note = [&](const std::string& text) {
    std::size_t position = 0;
    values[text].kind = read_measure(text, position).kind;
    return text;
  };
  note(lesson.measure);
  for (std::string Lesson::* const text : texts()) {
    with_placeholders(lesson.*text, [&](const std::string& placeholder) {
      return note(measure_in(placeholder));
    });
  }
  return values;
}

RunResult run_without_budgets(const LoadRequest& request) {
  const ScenarioPlan plan = compile_scenario(request).plan;
  return run_study(plan, {.seed = plan.keys.run.seed});
}

/// Runs the scenario with a setting, which may be empty, and measures the values.
Values run(const Lesson& lesson,
           const std::string& setting,
           Values values,
           const LessonRunner& runner) {
  std::string objectives;  // that always hold; the run reports their values
  for (const auto& [measure, value] : values) {
    objectives += yaml_scalar(measure + " >= " + format_quantity(value.kind, 0), true) + ", ";
  }
  LoadRequest request{.source = source_of(lesson), .settings = {"expect=[" + objectives + "]"}};
  if (!setting.empty()) {
    request.settings.push_back(setting);
  }
  const RunResult result = runner ? runner(request) : run_without_budgets(request);
  auto measured = result.expectations.begin();
  for (auto& [measure, value] : values) {
    value.value =
        measured->failed ? std::numeric_limits<double>::infinity() : measured->value.value_or(0);
    ++measured;
  }
  return values;
}

/// The difference relative to the size of both: 0 for equal values, below 1 for positive ones.
double distance(double one, double other) {
  return one == other ? 0 : std::abs(one - other) / (std::abs(one) + std::abs(other));
}

std::size_t closest(const std::vector<std::string>& answers, const Value& value) {
  std::vector<double> distances;
  for (const std::string& answer : answers) {
    const Parsed<Quantity> quantity = parse_quantity(answer, value.kind);
    if (!quantity) {
      throw std::runtime_error("the answer of a lesson cannot be read: " +
                               quantity.mistake.message);
    }
    distances.push_back(distance(quantity->value, value.value));
  }
  return static_cast<std::size_t>(std::ranges::min_element(distances) - distances.begin());
}

}  // namespace

TaughtLesson teach(const Lesson& written, const LessonRunner& runner) {
  const Lesson lesson = with_limits(written);
  const Values measures = measures_of(lesson);
  const Values first = run(lesson, lesson.first_setting, measures, runner);
  const Values second = run(lesson, "", measures, runner);
  const auto shown = [](const Values& values, const std::string& measure) {
    const Value& value = values.find(measure)->second;
    return value_text(value.kind, value.value);
  };
  TaughtLesson taught{lesson, shown(second, lesson.measure), 0};
  taught.right = closest(lesson.answers, second.find(lesson.measure)->second);
  for (std::string Lesson::* const text : texts()) {
    const bool is_before = text == &Lesson::situation || text == &Lesson::question;
    taught.lesson.*text = with_placeholders(lesson.*text, [&](const std::string& placeholder) {
      const std::string measure = measure_in(placeholder);
      if (placeholder.starts_with("times ")) {
        return fmt::format("{:.2g}",
                           second.find(measure)->second.value / first.find(measure)->second.value);
      }
      return shown(is_before || placeholder != measure ? first : second, measure);
    });
  }
  return taught;
}

}  // namespace napkin::cli
