#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/command.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/result_files.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "planning/faults/single_points.h"
#include "reports/files/json.h"
#include "reports/files/result_folder.h"
#include "reports/html/run_view.h"
#include "reports/html/system_files.h"
#include "reports/planning/search_text.h"
#include "reports/text/sparkline.h"
#include "reports/text/table.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/model/assumptions.h"
#include "sim/model/topology.h"
#include "sim/run/outsiders.h"

namespace napkin::cli {

namespace {

using planning::ComponentTrial;
using reports::Colour;
using reports::Table;
using reports::html::SystemPicture;

constexpr std::size_t kColumn = 17;  // of the facts below the table

/// Arguments of `napkin graph`.
struct GraphArguments {
  ScenarioArguments scenario;
  ResultFolderArguments folder;
  std::string format;  ///< prints the picture in this format, and writes no files
  std::string colour = "auto";
  bool json = false;
};

/// The components and their calls without loads, for a command whose first run could not begin.
RunResult outline_of(const ScenarioPlan& plan, const Topology& topology) {
  RunResult outline;
  for (const ScenarioPlan::Part& part : plan.parts) {
    outline.components.push_back(
        {.name = part.name, .kind = part.kind, .instances = {{.address = part.name}}});
  }
  for (const auto& [caller, called] : topology.calls) {
    outline.components[caller].calls.emplace(plan.parts[called].name, "");
  }
  remove_outsiders(plan, outline);
  return outline;
}

/// The system with its loads, the critical path and the single points of failure.
SystemPicture picture_of(const ScenarioPlan& plan,
                         const Topology& topology,
                         const RunResult& healthy,
                         const std::vector<ComponentTrial>& trials) {
  SystemPicture picture = reports::html::picture_of(reports::html::view_of(healthy));
  for (const auto& [caller, called] : topology.critical_calls) {
    picture.path.emplace(plan.parts[caller].name, plan.parts[called].name);
  }
  for (const ComponentTrial& trial : trials) {
    const auto component = std::ranges::find(
        picture.components, plan.parts[trial.part].name, &SystemPicture::Component::name);
    if (trial.is_single_point() && component != picture.components.end()) {
      component->tag = "Single point of failure";
      component->frame = SystemPicture::Component::Frame::kBad;
    }
  }
  return picture;
}

/// "SINGLE POINTS OF FAILURE front and rows", or that there is none.
std::string answer(const ScenarioPlan& plan,
                   const std::vector<ComponentTrial>& trials,
                   const std::string& stop_reason,
                   const reports::SummaryOptions& options) {
  if (!stop_reason.empty()) {
    return wrap(printable("No result: the search was " + stop_reason + "."), options.width) + "\n";
  }
  std::vector<std::string> names;
  for (const ComponentTrial& trial : trials) {
    if (trial.is_single_point()) {
      names.push_back(plan.parts[trial.part].name);
    }
  }
  if (trials.empty()) {
    return "The scenario has no instances that can fail.\n";
  }
  const bool is_known = std::ranges::all_of(trials, [](const ComponentTrial& trial) {
    return trial.worst.is_known && trial.untried == 0;
  });
  if (names.empty() && !is_known) {
    return "No single point of failure was found, but some instances could not be judged.\n";
  }
  if (names.empty()) {
    return reports::coloured("No single point of failure:", Colour::kGreen, options.colour) +
           " the system survives the loss of any one instance.\n";
  }
  const std::string word =
      fmt::format("{} single point{} of failure:", names.size(), names.size() == 1 ? "" : "s");
  const std::string text = wrap(fmt::format("{} {}.", word, fmt::join(names, ", ")), options.width);
  return reports::coloured(word, Colour::kRed, options.colour) + text.substr(word.size()) + "\n";
}

/// What follows the death of an instance.
std::string effect_text(const ComponentTrial& trial) {
  const planning::Outage& outage = trial.worst;
  const std::string length =
      reports::duration(reports::two_digits(static_cast<double>(outage.length.count())));
  if (trial.fails_anyway) {
    return "unknown, because requests also fail without a fault";
  }
  if (trial.awaits_replacement) {
    return "requests fail for " + length + ", until it is replaced";
  }
  if (trial.is_single_point()) {
    return !outage.is_lasting || trial.overloads
               ? "the others cannot carry the load"
               : fmt::format("{} of {} requests get no answer",
                             reports::whole_percent(outage.unanswered),
                             outage.operation);
  }
  const std::string after = outage.length >= 1s && outage.failed > 0 ? " after " + length : "";
  const std::string peers =
      !outage.is_known
          ? (outage.is_lasting ? "no answers until the short run ends" : "too few requests to tell")
      : trial.peers == 0
          ? (after.empty() ? "no request fails without it" : "service returns" + after)
      : trial.peers == 1 ? "the other one takes over" + after
                         : "others take over" + after;
  return peers + (trial.fails_if_silent ? ", unless it dies without refusing calls" : "");
}

Table trials_table(const ScenarioPlan& plan, const std::vector<ComponentTrial>& trials) {
  Table table({{.heading = "killed", .width_min = 16}, {.heading = "afterwards", .width_min = 30}});
  const std::vector<std::string> guesses = doubts_of(plan).guessed_calls;
  for (const ComponentTrial& trial : trials) {
    const std::size_t more = trial.addresses.size() - 1;
    const std::string killed =
        more == 0 ? trial.addresses.front()
                  : fmt::format("{} and {} more, one by one", trial.addresses.front(), more);
    const std::string untried =
        trial.untried == 0 ? "" : fmt::format("; {} not tried", trial.untried);
    const bool is_guessed = std::ranges::any_of(guesses, [&](const std::string& one) {
      return one.ends_with(" " + plan.parts[trial.part].name);
    });
    table.add_row({{printable(killed + untried)},
                   {printable(effect_text(trial) + (is_guessed ? ", by a guess" : "")),
                    trial.is_single_point() ? Colour::kRed : Colour::kNone}});
  }
  return table;
}

/// The rows about the calls and other facts that the scenario only guesses.
std::string guess_rows(const ScenarioPlan& plan) {
  const auto [placeholders, cpus, guesses] = doubts_of(plan);
  return (guesses.empty() ? ""
                          : name_row("Guessed",
                                     printable(fmt::format("whether {}", fmt::join(guesses, "; "))),
                                     kColumn)) +
         (placeholders.empty() ? "" : name_row("Caveat", printable(placeholders) + ".", kColumn));
}

/// "users → front → web 4ms → rows 6ms"
std::string path_text(const ScenarioPlan& plan, const Topology& topology) {
  std::string text;
  for (const Topology::Hop& hop : topology.critical_path) {
    text += (text.empty() ? "" : " → ") + plan.parts[hop.part].name;
    text += hop.work_ns > 0 ? " " + reports::duration(reports::two_digits(hop.work_ns)) : "";
  }
  return fmt::format("{}; {} with the network, without queues",
                     text,
                     reports::duration(reports::two_digits(topology.critical_ns)));
}

std::string cycles_text(const ScenarioPlan& plan, const Topology& topology) {
  std::string text;
  for (const std::vector<std::size_t>& cycle : topology.cycles) {
    const auto names = collected(cycle, [&](std::size_t part) { return plan.parts[part].name; });
    text += fmt::format("{}{}", text.empty() ? "" : "; ", fmt::join(names, ", "));
  }
  return text.empty() ? "none" : text;
}

std::string summary(const ScenarioPlan& plan,
                    const Topology& topology,
                    const std::vector<ComponentTrial>& trials,
                    const std::string& stop_reason,
                    const reports::SummaryOptions& options) {
  const std::string table =
      trials_table(plan, trials)
          .render({.width = options.width, .indent = 2, .colour = options.colour});
  const bool has_guesses = stop_reason.empty() && !doubts_of(plan).guessed_calls.empty();
  return answer(plan, trials, stop_reason, options) +
         (has_guesses ? "That rests on guessed calls.\n\n" : "\n") +
         (trials.empty() ? "" : table + "\n") + guess_rows(plan) +
         name_row("Critical path", path_text(plan, topology), kColumn) +
         name_row("Cycles", cycles_text(plan, topology), kColumn);
}

reports::Json graph_json(const ScenarioPlan& plan,
                         const Topology& topology,
                         const std::vector<ComponentTrial>& trials,
                         const std::string& stop_reason,
                         double load_share) {
  using reports::Json;
  const auto name = [&plan](std::size_t part) { return plan.parts[part].name; };
  const auto component = [](const ScenarioPlan::Part& one) -> Json {
    return Json::Object{{"kind", one.kind}, {"name", one.name}};
  };
  const auto call = [&name](const auto& one) -> Json {
    return Json::Object{{"from", name(one.first)}, {"to", name(one.second)}};
  };
  const auto trial = [&name](const ComponentTrial& one) -> Json {
    const bool is_known = one.is_single_point() || (one.worst.is_known && one.untried == 0);
    return Json::Object{{"component", name(one.part)},
                        {"fails_if_silent", one.fails_if_silent},
                        {"killed", one.addresses},
                        {"single_point", is_known ? Json(one.is_single_point()) : Json()},
                        {"unanswered", one.worst.unanswered}};
  };
  return Json::Object{
      {"calls", collected(topology.calls, call)},
      {"complete", stop_reason.empty()},
      {"components", collected(plan.parts, component)},
      {"critical_path",
       collected(topology.critical_path,
                 [&name](const Topology::Hop& hop) { return name(hop.part); })},
      {"critical_path_ns", topology.critical_ns},
      {"cycles",
       collected(topology.cycles,
                 [&name](const auto& cycle) { return Json(collected(cycle, name)); })},
      {"guessed_calls", doubts_of(plan).guessed_calls},
      {"incomplete_reason", stop_reason},
      {"load_share", load_share},
      {"trials", collected(trials, trial)},
      {"version", 1}};
}

int graph(const GraphArguments& arguments) {
  if (arguments.json && !arguments.format.empty()) {
    return refuse("--json and --format both take the standard output", "remove one of them");
  }
  const LoadedScenario scenario = load(arguments.scenario);
  const ScenarioPlan& plan = scenario.plan;
  const std::string stem = std::filesystem::path(arguments.scenario.file).stem().string();
  const std::filesystem::path folder =
      result_folder_of(arguments.folder, stem + "-graph", arguments.scenario.settings);
  if (arguments.format.empty()) {
    prepare_result_folder(folder, "graph.svg", arguments.folder.force);
  }
  const Topology topology = topology_of(Traffic(plan));
  planning::Trials variants = trials_of(arguments.scenario, {.quiet = true});
  planning::FaultTrials outages(variants, {}, planning::FaultTrials::Depth::kServiceOnly);
  const std::vector<ComponentTrial> trials = find_single_points(plan, topology, outages, variants);
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  const int status = variants.stop_reason().empty() ? kMet : kStopped;
  const SystemPicture picture = picture_of(
      plan,
      topology,
      outages.healthy().components.empty() ? outline_of(plan, topology) : outages.healthy(),
      trials);
  const std::vector<reports::OutputFile> files{
      {"graph.svg", reports::html::svg_file(picture)},
      {"graph.mermaid", reports::html::mermaid_text(picture)},
      {"graph.dot", reports::html::graphviz_text(picture)}};
  if (!arguments.format.empty()) {
    const auto file =
        std::ranges::find(files, "graph." + arguments.format, &reports::OutputFile::name);
    std::fputs(file->bytes.c_str(), stdout);
    if (status == kStopped) {
      fmt::print(stderr, "napkin: {}.\n", printable(variants.stop_reason()));
    }
    return status;
  }
  const SavedFolder saved = save_result_folder(
      folder, files, {.force = arguments.folder.force, .is_partial = status == kStopped});
  tell_of_saving(saved);
  if (arguments.json) {
    fmt::print(
        "{}\n",
        graph_json(plan, topology, trials, variants.stop_reason(), outages.load_share()).pretty());
    return status;
  }
  const reports::SummaryOptions options = summary_options(arguments.colour);
  const std::string text =
      summary(plan, topology, trials, variants.stop_reason(), options) +
      (outages.load_share() < 1 ? name_row("Load",
                                           reports::whole_percent(outages.load_share()) +
                                               " of the scenario's; plan --survive tries all of it",
                                           kColumn)
                                : "") +
      name_row(
          "Picture",
          printable((saved.path / "graph.svg").string()) + ", also graph.mermaid and graph.dot",
          kColumn);
  std::fputs((options.ascii ? reports::drawn_in_ascii(text) : text).c_str(), stdout);
  return status;
}

Command graph_command() {
  const auto arguments = std::make_shared<GraphArguments>();
  Command command{
      .name = "graph",
      .about = "Draw a system and its single points of failure",
      .run = [arguments] { return graph(*arguments); },
      .footer =
          "Each instance that no other one replaces is killed in a short run. Of the\n"
          "other components, the first and the busiest instance are killed, to see whether\n"
          "the rest takes over."};
  add_scenario_options(command, arguments->scenario);
  command.add("--format",
              &arguments->format,
              "Print only the picture, and write no files",
              {.choices = {"svg", "mermaid", "dot"}});
  command.add("--json", &arguments->json, "Print JSON instead of text");
  add_result_folder_options(command, arguments->folder);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{graph_command};

}  // namespace

}  // namespace napkin::cli
