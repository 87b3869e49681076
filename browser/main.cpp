// napkin as a WebAssembly program. It has the commands of the native program. For napkin.html it
// also prints its contents as JSON: `--page contents`, `--page topics`, `--page lesson NAME`,
// `--page question QUESTION`, `--page estimate QUESTION INDEX TEXT`.
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include <unistd.h>

#include "cli/help/help_topics.h"
#include "cli/help/scenario_topics.h"
#include "cli/process/exit_status.h"
#include "cli/run_program.h"
#include "cli/shipped_files.h"
#include "reports/files/json.h"
#include "sim/base/parse_number.h"
#include "sim/base/script_error.h"
#include "sim/measure/measure_table.h"
#include "sim/scenario/product.h"
#include "sim/spec/timeline_verb.h"
#include "sim/yaml/files.h"
#include "teaching/lessons/interview.h"
#include "teaching/lessons/lesson.h"
#include "teaching/questions/estimate_check.h"
#include "teaching/questions/statement.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

using reports::Json;

Json named(std::string_view name, std::string_view about) {
  return Json::Object{{"name", name}, {"about", about}};
}

/// By their paths below the folder `scenarios`.
Json files() {
  Json::Object all;
  for (const ShippedScenario& scenario : shipped_scenarios()) {
    all[std::string(scenario.name) + ".yaml"] = scenario.text;
  }
  for (const ShippedTable& table : shipped_tables()) {
    all[std::string(table.path)] = table.text;
  }
  return all;
}

Json interview_json(const Interview& interview) {
  const auto step_json = [](const InterviewStep& step) -> Json {
    return Json::Object{{"heading", step.heading},
                        {"question", step.question},
                        {"answer", step.answer},
                        {"runs", collected(step.runs, [](const auto& one) { return Json(one); })}};
  };
  return Json::Object{{"name", interview.name},
                      {"title", interview.title},
                      {"steps", collected(interview.steps, step_json)}};
}

questions::Question question_named(const std::string& name) {
  return questions::read_question(questions::locate_question(name));
}

/// The page shows the statement beside the answer, so the answer needs no comment with it.
std::string start_of(const questions::Question& question, const std::string& name) {
  const std::string text = starting_answer(question, name, question.name + ", my design");
  return text.substr(text.find("\nnapkin:") + 1);
}

Json question_entry(const std::string& name) {
  const questions::Question question = question_named(name);
  return Json::Object{{"name", name},
                      {"title", question.name},
                      {"about", question.about},
                      {"start", start_of(question, name)}};
}

Json question_json(const std::string& name) {
  const questions::Question question = question_named(name);
  const auto row_json = [](const auto& row) { return named(row.first, row.second); };
  const auto list_json = [&row_json](const StatementList& list) -> Json {
    return Json::Object{{"heading", list.heading}, {"rows", collected(list.rows, row_json)}};
  };
  const auto first_of = [](const auto& pair) { return pair.first; };
  return Json::Object{
      {"title", question.name},
      {"story", question.story + "\n" + question.scale},
      {"lists", collected(statement_lists(question), list_json)},
      {"estimates", collected(question.estimates, &questions::EstimateKeys::ask)},
      {"kinds", collected(question.kinds, first_of)},
      {"offers", collected(question.offers, row_json)},
      {"steps", collected(kInterviewHeadings, [](std::string_view one) { return Json(one); })},
      {"wrap_up", question.wrap_up},
      {"has_reference", !question.reference.empty()},
      {"start", start_of(question, name)}};
}

Json estimate_json(const questions::EstimateKeys& estimate, std::string_view typed) {
  const Parsed<CheckedEstimate> checked = check_estimate(estimate, typed);
  return checked ? Json::Object{{"is_right", checked->is_right}, {"text", checked->text}}
                 : Json::Object{{"mistake", checked.mistake.message}};
}

/// The keys of the timeline whose values name components.
std::vector<std::string> address_keys() {
  std::vector<std::string> names;
  for (const VerbKind& verb : timeline_verbs()) {
    for (const KeyInfo& key : verb.keys().keys) {
      if ((key.value.element ? *key.value.element : key.value).type == ValueType::kAddress) {
        add_once(names, key.name);
      }
    }
  }
  return names;
}

Json contents() {
  const auto lesson_json = [](const Lesson& lesson) -> Json {
    return Json::Object{{"name", lesson.name}, {"number", lesson.number}, {"title", lesson.title}};
  };
  const auto product_json = [](const Product& product) -> Json {
    return Json::Object{{"name", product.name}, {"about", product.title}, {"kind", product.kind}};
  };
  const auto topic_json = [](const HelpTopic& topic) { return named(topic.name, topic.about); };
  const auto measure_json = [](const MeasureInfo& one) { return named(one.name, help_of(one)); };
  return Json::Object{{"files", files()},
                      {"lessons", collected(shipped_lessons(), lesson_json)},
                      {"questions", collected(questions::shipped_questions(), question_entry)},
                      {"interviews", collected(shipped_interviews(), interview_json)},
                      {"help", collected(help_topics(), topic_json)},
                      {"address_keys", address_keys()},
                      {"measures", collected(all_measures(), measure_json)},
                      {"products", collected(products(), product_json)}};
}

Json topics() {
  const auto scenario_json = [](const ScenarioTopic::Scenario& one) -> Json {
    return Json::Object{{"name", one.name}, {"title", one.title}, {"about", one.about}};
  };
  return collected(scenario_topics(), [&](const ScenarioTopic& topic) -> Json {
    return Json::Object{{"title", topic.title},
                        {"scenarios", collected(topic.scenarios, scenario_json)}};
  });
}

Json taught_json(const TaughtLesson& taught) {
  const Lesson& lesson = taught.lesson;
  return Json::Object{{"situation", lesson.situation},
                      {"question", lesson.question},
                      {"answers", lesson.answers},
                      {"right", std::uint64_t{taught.right}},
                      {"measure", lesson.measure},
                      {"result", taught.result},
                      {"explanation", lesson.explanation},
                      {"view", lesson.view},
                      {"moment", to_seconds(lesson.moment)},
                      {"sight", lesson.sight},
                      {"task", lesson.task},
                      {"solution", lesson.solution},
                      {"setting", lesson.solution_setting}};
}

int print(const Json& json) {
  std::puts(json.compact().c_str());
  return kMet;
}

/// Throws ScenarioError if a question has a mistake.
int answer_page(std::vector<std::string> words) {
  words.resize(4);
  const std::string& request = words[0];
  const std::string& name = words[1];
  if (request == "question") {
    return print(question_json(name));
  }
  if (request == "estimate") {
    const questions::Question question = question_named(name);
    const auto index = parse_number<std::size_t>(words[2]);
    return index && *index < question.estimates.size()
               ? print(estimate_json(question.estimates[*index], words[3]))
               : refuse("the question has no such estimate");
  }
  if (request == "contents") {
    return print(contents());
  }
  if (request == "topics") {
    return print(topics());
  }
  for (const Lesson& lesson : shipped_lessons()) {
    if (request == "lesson" && lesson.name == name) {
      return print(taught_json(teach(lesson)));
    }
  }
  return refuse("--page expects contents, topics, lesson, question or estimate");
}

}  // namespace

}  // namespace napkin::cli

int main(int argc, char** argv) {
  // WebAssembly has no working folder of its own.
  if (const char* const folder = std::getenv("PWD"); folder != nullptr && chdir(folder) != 0) {
    return napkin::cli::refuse("the working folder cannot be opened");
  }
  if (argc > 2 && std::string_view(argv[1]) == "--page") {
    napkin::set_shipped_files(napkin::cli::shipped_file);
    try {
      return napkin::cli::answer_page({argv + 2, argv + argc});
    } catch (const napkin::ScriptError& error) {
      std::fputs(error.what(), stderr);
      return napkin::cli::kBadInput;
    } catch (const napkin::ScenarioError& error) {
      napkin::cli::print_mistakes(error);
      return napkin::cli::kBadInput;
    }
  }
  return napkin::cli::run_program(argc, argv);
}
