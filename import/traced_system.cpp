#include "import/traced_system.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/input_file.h"
#include "import/formats/log_spans.h"
#include "import/traces/caches.h"
#include "import/traces/queues.h"
#include "import/traces/ways.h"
#include "sim/base/ranges.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

/// A folder may have both traces and logs. The traces count, because they also show the calls.
Spans read_traces_or_logs(const ImportOptions& options) {
  std::vector<std::filesystem::path> logs;
  const std::string* only_logs = nullptr;
  const std::string* only_traces = nullptr;
  bool has_json = false;
  for (const std::string& path : options.traces) {
    const std::vector<std::filesystem::path> own = logs_at(path);
    const auto is_log = [&own](const auto& file) { return find_in(own, file) != nullptr; };
    if (own.empty()) {
      only_traces = &path;
    } else if (std::ranges::all_of(trace_files_below(path), is_log)) {
      only_logs = &path;
    } else {
      has_json = true;
    }
    logs = joined(std::move(logs), own);
  }
  if (only_logs != nullptr && only_traces != nullptr) {
    refuse_at({*only_logs},
              "expected either traces or access logs, found both",
              "pass only the traces; napkin calibrate takes the log");
  }
  std::string obstacle = "another path has only logs";
  if (only_logs == nullptr) {
    try {
      Spans spans = read_spans(options.traces, options.progress);
      if (!logs.empty()) {
        spans.notes.push_back(fmt::format("Access logs beside the traces are left out, such as {}.",
                                          logs.front().filename().string()));
      }
      return spans;
    } catch (const ScenarioError& error) {
      if (only_traces != nullptr) {
        throw;
      }
      const Diagnostic& mistake = error.diagnostics().front();
      obstacle = fmt::format("{}: {}", mistake.mark.file(), mistake.message);
    }
  }
  Spans spans = read_log_spans(logs);
  if (has_json) {
    spans.notes.push_back(fmt::format("The JSON beside the logs is left out ({}).", obstacle));
  }
  return spans;
}

Requests read_requests(const ImportOptions& options) {
  Requests requests = link_spans(read_traces_or_logs(options));
  options.progress(0);
  if (requests.entries == 0) {
    refuse_at({options.traces.front()},
              "the traces have no request of a user",
              fmt::format("{}", fmt::join(requests.notes, " ")));
  }
  return requests;
}

/// A cache must choose the way of nearly each request that reads it.
void keep_undeciding_ratios(Requests& requests, const Facts& facts) {
  constexpr double kDecidingMin = 0.9;
  if (std::ranges::none_of(requests.caches, &CachedObjects::is_modelled)) {
    return;
  }
  const Model model = model_of(requests, facts, 0);
  for (std::size_t index = 0; index < requests.caches.size(); ++index) {
    const CachedObjects& cache = requests.caches[index];
    if (cache.is_modelled() && deciding_reads(model, index) < kDecidingMin * cache.reads) {
      keep_hit_ratio(
          requests, index, "its reads are in loops, in parallel calls or in rare orders");
    }
  }
}

struct CheckedModel {
  Model model;
  SelfCheck check;
};

/// Independent times in several components give too little spread if slow traces are slow
/// everywhere. Separate operations for fast and slow traces keep that, but double the scenario, so
/// they must be clearly better.
CheckedModel best_model(const Requests& requests,
                        const Facts& facts,
                        const ImportOptions& options) {
  constexpr double kGoodEnough = 0.07;
  constexpr double kClearlyBetter = 0.02;
  constexpr std::size_t kSplitOperationsMax = 100;
  CheckedModel best;
  for (const double fast_share : {0.0, 0.5, 0.3}) {
    CheckedModel next{model_of(requests, facts, fast_share), {}};
    next.check = check_model(requests, facts, next.model, options);
    if (fast_share == 0 ||
        next.check.worst_difference() < best.check.worst_difference() - kClearlyBetter) {
      best = std::move(next);
    }
    if (best.check.worst_difference() <= kGoodEnough ||
        best.model.operations.size() > kSplitOperationsMax || !best.check.trouble.empty() ||
        requests.log || std::ranges::any_of(requests.caches, &CachedObjects::is_modelled)) {
      break;
    }
  }
  return best;
}

}  // namespace

TracedSystem traced_system(const ImportOptions& options) {
  Requests requests = read_requests(options);
  Facts facts = read_facts(options.facts, requests);
  find_caches(requests, facts);
  if (!requests.log || facts.components.front().places.value) {  // its times are too coarse
    find_queues(requests, facts);
  }
  keep_undeciding_ratios(requests, facts);
  CheckedModel best = best_model(requests, facts, options);
  return {std::move(requests), std::move(facts), std::move(best.model), std::move(best.check)};
}

}  // namespace napkin::traced
