#include "sim/scenario/explain.h"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/process/exit_status.h"
#include "cli/scenario_arguments.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/model/traffic.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/common_names.h"
#include "sim/scenario/library.h"
#include "sim/scenario/with_products.h"
#include "sim/schema/vocabulary.h"

namespace napkin::cli {

namespace {

constexpr const char* kExplainFooter =
    "The output is a valid scenario with all defaults. Comments show the source of\n"
    "each value: file and line, base scenario (extends), --set, or default.";

/// Arguments of `napkin explain`.
struct ExplainArguments {
  ScenarioArguments scenario;
  std::string path;  ///< empty: the whole scenario
};

/// All paths that the command accepts. Omits paths below lists and below maps that describe a
/// distribution.
std::string nearest_path(const std::string& path, const std::vector<ExplainedLine>& lines) {
  std::vector<std::string> paths = collected(lines, &ExplainedLine::path);
  return suggestion(path, paths);
}

/// The components that were built from one entry: one for each copy of its group and each region.
std::vector<Node> nodes_built_from(const ScenarioPlan& plan,
                                   const std::string& group,
                                   const std::string& name) {
  std::vector<Node> nodes;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.group.substr(0, part.group.find_first_of(".[")) == group &&
        (part.name + ".").starts_with(part.group + name + ".")) {
      nodes.push_back(part.node);
    }
  }
  return nodes;
}

/// "web.replicas" for "web.instances".
std::string with_own_keys(const ScenarioPlan& plan, std::string_view path) {
  std::string own;
  KeySite site{"scenario"};
  while (!path.empty()) {
    const std::string step(take_until(path, "."));
    const std::string_view key = key_for_common_name(site, step);
    const auto part = std::ranges::find_if(plan.parts, [&step](const ScenarioPlan::Part& one) {
      return one.path.ends_with("." + step);
    });
    own += (own.empty() ? "" : ".") +
           (key.empty() || part != plan.parts.end() ? step : std::string(key));
    site = part != plan.parts.end()
               ? KeySite{part->kind}
               : site_below(site, key.empty() ? step.substr(0, step.find('[')) : std::string(key));
  }
  return own;
}

/// The pool of a product limits only servers. A written one would limit users too, so it becomes a
/// comment if users call the component.
void comment_pools_of_products(const ScenarioPlan& plan, std::vector<ExplainedLine>& lines) {
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Node pool = part.node.at("client").at("connections");
    if (!pool || pool.mark().origin() != Origin::kProduct || library_of(part.node) != nullptr) {
      continue;
    }
    const Traffic traffic(plan);
    const bool has_users = std::ranges::any_of(traffic.sources(), [&](const Traffic::Source& one) {
      return traffic.operations()[one.callee].part == &part;
    });
    for (ExplainedLine& line : lines) {
      if (has_users && line.path.starts_with(part.path + ".client.connections") &&
          !line.text.starts_with('#')) {
        line.text.insert(0, "# ");
      }
    }
  }
}

int explain_scenario(const ExplainArguments& arguments) {
  const LoadedScenario scenario = load(arguments.scenario);
  const Node root = with_removals(scenario.tree.root,
                                  std::bind_front(nodes_built_from, std::cref(scenario.plan)));
  // With all its defaults, the text is no longer the task of a lesson.
  std::vector<ExplainedLine> lines = explain(
      declaration_of<ScenarioKeys>().info(), without(root, {"lesson"}), *scenario.tree.names);
  // A component that sets the timeout of its callers takes the place of their default.
  if (std::ranges::any_of(lines, [](const ExplainedLine& line) {
        return line.path.ends_with(".publisher.timeout") || line.path.ends_with(".client.timeout");
      })) {
    std::erase_if(lines, [](const ExplainedLine& line) {
      return line.origin == "default" && line.path.ends_with(".timeout");
    });
  }
  comment_pools_of_products(scenario.plan, lines);
  const std::string path = with_own_keys(scenario.plan, arguments.path);
  std::vector<ExplainedLine> wanted = lines_at(lines, path);
  if (wanted.empty()) {
    // As with --set, the user may omit the section, such as `components`.
    for (const char* const section : {"components.", "params.", "workload."}) {
      wanted = wanted.empty() ? lines_at(lines, section + path) : wanted;
    }
  }
  if (wanted.empty()) {
    return refuse("there is no value at " + quote(arguments.path),
                  nearest_path(arguments.path, lines));
  }
  std::fputs(explained_text(wanted).c_str(), stdout);
  for (const Translation& one : scenario.tree.translations) {
    const auto is_its = [&one](const ExplainedLine& line) {
      return line.path.find("components." + one.component + ".") != std::string::npos;
    };
    if (one.component.empty() && arguments.path.empty()) {
      fmt::print("# {}\n", printable(one.text));
    } else if (std::ranges::any_of(wanted, is_its)) {
      fmt::print("# In {}, {}\n", printable(one.component), printable(one.text));
    }
  }
  return kMet;
}

Command explain_command() {
  const auto arguments = std::make_shared<ExplainArguments>();
  Command command{.name = "explain",
                  .about = "Print every value of a scenario and its source",
                  .run = [arguments] { return explain_scenario(*arguments); },
                  .footer = kExplainFooter};
  add_scenario_options(command, arguments->scenario);
  command.add(
      "path", &arguments->path, "Only this part, such as web or run.seed", {.type = "PATH"});
  return command;
}

const CommandRegistration registration{explain_command};

}  // namespace

}  // namespace napkin::cli
