#include "import/formats/fact_files.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/configs/config_words.h"
#include "import/configs/syntaxes.h"
#include "import/formats/input_file.h"
#include "import/formats/prometheus.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/encoding.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/table_mistake.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

namespace fs = std::filesystem;

constexpr const char* kFactExtensions = ".yaml .yml .json";

std::string ending_of(const fs::path& file) {
  return lower_case(file.extension().string());
}

bool has_top_key(std::string_view text, std::string_view keys) {
  while (!text.empty()) {
    const std::string_view line = take_until(text, "\n");
    if (line.find(':') != line.npos && is_among(line.substr(0, line.find(':')), keys)) {
      return true;
    }
  }
  return false;
}

/// Other programs have a key `services` too.
bool is_compose_text(const ConfigText& file) {
  return has_top_key(file.text, "services include") &&
         (has_any_part(lower_case(file.file), "compose") ||
          has_any_part(file.text, "image: build:"));
}

bool has_workload(const ConfigText& file) {
  return has_any_part(file.text, "Deployment StatefulSet Rollout") &&
         has_any_part(file.text, "containers:");
}

/// True for a file such as Spring's application.yaml, if it has timers, retries or pools.
bool is_of_application(const ConfigText& file) {
  const std::string name = lower_case(fs::path(file.file).filename().string());
  return has_any_part(name, "application config settings database") &&
         !has_any_part(file.file, "test") &&
         has_any_part(lower_case(file.text), "timeout retries pool acks concurrency");
}

bool is_repository(const fs::path& folder) {
  std::error_code error;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    const std::string name = lower_case(entry->path().filename().string());
    if (name.starts_with(".git") || name.starts_with("readme") || name.starts_with("license") ||
        is_among(name, "package.json pom.xml go.mod cargo.toml pyproject.toml makefile")) {
      return true;
    }
  }
  return false;
}

/// The name of a format for deployments that napkin does not read; empty for any other file.
std::string_view unread_format(const fs::path& file) {
  const std::string name = lower_case(file.filename().string());
  const std::string ending = ending_of(file);
  return ending == ".tf" || name.ends_with(".tf.json")      ? "Terraform"
         : ending == ".bicep"                               ? "Bicep"
         : name.contains(".nomad")                          ? "Nomad"
         : ending == ".jsonnet"                             ? "Jsonnet"
         : name == "pulumi.yaml"                            ? "Pulumi"
         : name == "cdk.json"                               ? "the AWS CDK"
         : name.contains("cloudformation")                  ? "CloudFormation"
         : is_among(name, "serverless.yml serverless.yaml") ? "the Serverless Framework"
         : name == "fly.toml"                               ? "Fly.io"
         : name == "procfile"                               ? "Heroku"
                                                            : "";
}

/// The stack with the lowest rank is the one that a repository is about.
auto rank_of_stack(const ConfigText& file, bool is_compose) {
  const std::string path = lower_case(file.file);
  const std::string stem = fs::path(path).stem().string();
  return std::tuple(has_any_part(path, "test example sample demo e2e bench devcontainer"),
                    std::ranges::count(path, '/'),
                    !is_compose,
                    !is_among(stem, "compose docker-compose"),
                    !has_any_part(stem, "prod"),
                    -std::ssize(file.text));
}

}  // namespace

FactFiles::FactFiles(const std::vector<std::string>& paths, bool has_traces) : given_(paths) {
  for (const std::string& path : paths) {
    std::error_code error;
    const bool is_folder = fs::is_directory(path, error);
    for (const fs::path& file : is_folder ? own_files_below(path) : std::vector<fs::path>{path}) {
      if (const std::string format(unread_format(file)); !format.empty()) {
        add_once(unread_formats_, format);
        given_.note_unread(given_.shown(file), "napkin does not read the files of " + format);
      }
    }
    if (!is_folder && !unread_format(path).empty()) {
      continue;
    }
    if (!is_folder) {
      add_named_file(path);
    } else if (is_repository(path)) {
      add_repository(path, has_traces);
    } else {
      add_folder(path, has_traces);
    }
  }
}

void FactFiles::add_fact_file(const fs::path& file) {
  (lower_case(file.stem().string()) == "kustomization" ? kustomizations_ : files_).push_back(file);
}

void FactFiles::add_named_file(const fs::path& file) {
  const bool is_only_config = is_among(ending_of(file), ".conf .cfg .cnf .properties");
  std::error_code error;
  const bool is_small =
      fs::is_regular_file(file, error) && fs::file_size(file, error) <= GivenFiles::kBytesMax;
  std::optional<ConfigText> text;
  try {
    if (is_small && may_be_config(file.string())) {
      text = is_only_config ? given_.read_or_throw(file) : given_.read(file);
    }
  } catch (const TableMistake& mistake) {
    refuse_at({file, mistake.line}, mistake.message, mistake.hint);
  }
  if (text && syntax_of(*text) != nullptr) {
    configs_.push_back({std::move(*text), true});
  } else if (!is_only_config || !fs::is_regular_file(file, error)) {
    add_fact_file(file);
  } else if (!is_small) {
    refuse_at({file}, "the file is too large", "a configuration file has at most 1MiB");
  } else {
    refuse_at({file},
              "napkin does not recognise this configuration",
              fmt::format("it reads that of {}",
                          fmt::join(collected(config_syntaxes(), &ConfigSyntax::product), ", ")));
  }
}

/// The user has collected these files for napkin, so all of them count.
void FactFiles::add_folder(const fs::path& folder, bool has_traces) {
  std::set<fs::path> taken;
  for (const fs::path& file : own_files_below(folder)) {
    std::error_code error;
    const bool is_large_data = is_among(ending_of(file), kFactExtensions) &&
                               fs::file_size(file, error) > GivenFiles::kBytesMax;
    std::optional<ConfigText> text =
        may_be_config(file.string()) && !is_large_data ? given_.read(file) : std::nullopt;
    if (text && syntax_of(*text) != nullptr) {
      configs_.push_back({std::move(*text), true});
      taken.insert(file);
    } else if (text && !has_traces && !has_any_part(text->text, "apiVersion services include") &&
               lower_case(file.stem().string()) != "kustomization") {
      ++skipped_;
      taken.insert(file);
    }
  }
  for (const fs::path& file : configs_.empty() && given_.unread().empty()
                                  ? files_of({folder.string()}, kFactExtensions)
                                  : files_below(folder.string(), kFactExtensions)) {
    if (!taken.contains(file)) {
      add_fact_file(file);
    }
  }
}

void FactFiles::add_repository(const fs::path& folder, bool has_traces) {
  std::vector<ConfigText> compose;
  std::vector<ConfigText> objects;
  std::vector<fs::path> charts;
  const std::vector<fs::path> all = own_files_below(folder);
  std::ranges::copy_if(
      all, std::back_inserter(charts), [](auto& one) { return one.filename() == "Chart.yaml"; });
  for (const fs::path& file : all) {
    const auto has_it = [&file](const fs::path& chart) {
      return *file.lexically_relative(chart.parent_path()).begin() != "..";
    };
    const bool is_data =
        ending_of(file) == ".json" && !has_any_part(file.filename().string(), "envoy patroni");
    const bool is_read =
        may_be_config(file.string()) && !is_data && std::ranges::none_of(charts, has_it);
    std::optional<ConfigText> text = is_read ? given_.read(file) : std::nullopt;
    const bool is_yaml = text && is_among(ending_of(file), ".yaml .yml");
    if (text && syntax_of(*text) != nullptr) {
      configs_.push_back({std::move(*text), false});
    } else if (is_yaml && is_compose_text(*text)) {
      compose.push_back(std::move(*text));
    } else if (is_yaml && (has_top_key(text->text, "apiVersion") ||
                           lower_case(file.stem().string()) == "kustomization")) {
      objects.push_back(std::move(*text));
    } else if (has_traces &&
               (is_yaml ? has_top_key(text->text, "sampling components latency_limit") &&
                              !has_top_key(text->text, "napkin openapi")
                        : is_data && is_prometheus_answer(file))) {
      files_.push_back(file);
    } else if (text && is_of_application(*text)) {
      given_.note_unread(text->file, "napkin does not know the settings of applications");
    } else if (std::ranges::none_of(charts, has_it)) {
      ++skipped_;
    }
  }
  add_one_stack(compose, objects);
  if (files_.empty() && configs_.empty()) {
    files_ = charts;  // reading one tells how to render it
  }
  for (const fs::path& chart : charts) {
    given_.note_unread(given_.shown(chart), "napkin needs the output of helm template");
  }
}

/// A repository often describes its system several times: for tests, for Compose, for Kubernetes.
void FactFiles::add_one_stack(const std::vector<ConfigText>& compose,
                              const std::vector<ConfigText>& objects) {
  const auto is_readable = [this](const ConfigText& file) {
    try {
      static_cast<void>(read_yaml_documents(file.path));
      return true;
    } catch (const ScenarioError& error) {
      const Diagnostic first = error.diagnostics().front();
      given_.note_unread(file.origin(std::max(first.mark.line, 1U)),
                         first.hint == kSaveAsUtf8 ? "it has another encoding; " + first.hint
                                                   : "it is no valid YAML, or a template");
      return false;
    }
  };
  std::multimap<decltype(rank_of_stack({}, true)), std::pair<const ConfigText*, bool>> ranked;
  for (const bool is_compose : {true, false}) {
    for (const ConfigText& file : is_compose ? compose : objects) {
      if (is_compose || has_workload(file)) {
        ranked.emplace(rank_of_stack(file, is_compose), std::pair(&file, is_compose));
        other_stacks_.push_back({.file = file.file, .path = file.path});
      }
    }
  }
  const auto best =
      std::ranges::find_if(ranked, [&](auto& one) { return is_readable(*one.second.first); });
  if (best == ranked.end()) {
    return;
  }
  const auto& [first, is_compose] = best->second;
  const fs::path main = first->path;
  for (const ConfigText& file : is_compose ? joined({*first}, compose) : objects) {
    const bool belongs =
        !is_compose ? std::get<0>(rank_of_stack(file, false)) <= std::get<0>(best->first)
                    : file.path == first->path || fs::path(file.path).replace_extension() ==
                                                      fs::path(main).replace_extension(".override");
    if (belongs && !given_.was_used(file) && is_readable(file)) {
      add_fact_file(file.path);
      given_.note_use(file);
    }
  }
}

/// Overlays come after their base.
std::string FactFiles::advice() const {
  if (kustomizations_.empty()) {
    return unread_formats_.empty()
               ? ""
               : fmt::format(
                     "napkin does not read the files of {}; pass Compose files or "
                     "Kubernetes manifests, or begin with napkin init NAME",
                     fmt::join(unread_formats_, ", "));
  }
  const std::string folder = kustomizations_.back().parent_path().string();
  return "pass the output of: kubectl kustomize " + shell_word(folder.empty() ? "." : folder);
}

/// A patch looks like a whole manifest, so no size of an unrendered one is known.
std::vector<Deployed> FactFiles::deployed(std::vector<Node> documents,
                                          std::vector<std::string>& notes) {
  std::set<std::pair<std::string, std::string>> seen;
  std::erase_if(documents, [&](const Node& one) {
    return !kustomizations_.empty() && one.at("metadata") &&
           !seen.emplace(one.at("kind").text(), one.at("metadata").at("name").text()).second;
  });
  std::vector<Deployed> all = read_manifests(documents, configs_, given_, notes);
  if (!kustomizations_.empty()) {
    notes.push_back(
        "The manifests of Kustomize are not rendered, so their replicas and limits are left "
        "open; " +
        advice());
    for (Deployed& one : all) {
      one.replicas.reset();
      one.cores.reset();
    }
  }
  add_notes(notes);
  return all;
}

void FactFiles::add_notes(std::vector<std::string>& notes) {
  constexpr std::size_t kNamesMax = 40;
  for (const ConfigText& file : other_stacks_) {
    if (!given_.was_used(file)) {
      given_.note_unread(file.file,
                         "napkin reads one stack of a repository; name another one with --facts");
    }
  }
  for (const LooseConfig& config : configs_) {
    if (!given_.was_used(config.text)) {
      given_.note_unread(config.text.file, "the manifests show no program that reads it");
    }
  }
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const auto& [name, reason] : given_.unread()) {
    by_reason[reason].push_back(name);
  }
  for (auto& [reason, names] : by_reason) {
    const std::size_t more = names.size() - std::min(names.size(), kNamesMax);
    names.resize(names.size() - more);
    notes.push_back(fmt::format("Not read, because {}: {}{}.",
                                reason,
                                fmt::join(names, ", "),
                                more > 0 ? fmt::format(", and {} more", more) : ""));
  }
  if (skipped_ > 0) {
    notes.push_back(fmt::format("Skipped {} that napkin has no use for.",
                                skipped_ == 1 ? "one file" : fmt::format("{} files", skipped_)));
  }
}

}  // namespace napkin::traced
