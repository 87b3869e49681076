#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/answer.h"
#include "reports/call_graph.h"
#include "sim/base/hit_percent.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/measure/run_states.h"

namespace napkin::reports {

namespace {

using Names = std::vector<std::string>;

/// " (93% hits)", or " (near: 40% hits)" for a cache that the component holds.
std::string hits_text(const std::vector<const ComponentResult*>& copies) {
  std::map<std::string, std::pair<double, double>> caches;  // misses and reads
  for (const ComponentResult* const copy : copies) {
    for (const CacheFill& fill : copy->caches) {
      auto& [misses, reads] =
          caches[fill.name == copy->name ? "" : fill.name.substr(copy->name.size() + 1) + ": "];
      misses += fill.miss_share * fill.reads;
      reads += fill.reads;
    }
  }
  const Names texts = collected(caches, [](const auto& one) {
    return one.first + hit_percent(1 - one.second.first / one.second.second) + " hits";
  });
  return texts.empty() ? "" : fmt::format(" ({})", fmt::join(texts, ", "));
}

/// Writes chains of calls. Each component on the left of an arrow calls each one on its right. The
/// copies of a component in several regions stand as one.
class PathWriter {
 public:
  explicit PathWriter(const RunResult& result) : result_(result) {
    std::map<std::string, std::string> folded;
    for (const ComponentResult& component : result.components) {
      const std::string& common = component.common_name;
      const bool has_copies =
          !common.empty() &&
          std::ranges::count(result.components, common, &ComponentResult::common_name) > 1;
      const std::string& name = folded[component.name] = has_copies ? common : component.name;
      add_once(names_, name);
      copies_[name].push_back(&component);
    }
    const CallGraph whole = call_graph_of(result);
    for (const auto& [caller, called] : whole.calls) {
      if (folded.contains(caller) && folded.contains(called) && folded[caller] != folded[called]) {
        graph_.calls.emplace(folded[caller], folded[called]);
      }
    }
    for (const auto& [component, operation] : whole.sources) {
      if (folded.contains(component)) {
        graph_.sources.emplace(folded[component], operation);
      }
    }
    find_layers(graph_);
  }

  [[nodiscard]] std::string write() && {
    for (const std::string& first : names_) {
      if (!is_first(first) || written_.contains(first)) {
        continue;
      }
      Names group = names_;
      std::erase_if(group, [&](const std::string& name) {
        return !is_first(name) || written_.contains(name) || next_of({name}) != next_of({first});
      });
      text_ += text_.empty() ? "" : "; ";
      add(group);
    }
    Names others = names_;
    std::erase_if(others, [this](const std::string& name) { return written_.contains(name); });
    text_ += text_.empty() || others.empty() ? "" : "; on no request's path: ";
    add(others);
    return std::move(text_);
  }

 private:
  [[nodiscard]] bool is_first(const std::string& name) const {
    return graph_.layers.contains(name) && graph_.layers.at(name) == 0;
  }

  /// True if `called` is among the callees of `caller` that are nearest to the users.
  [[nodiscard]] bool is_next(const std::string& caller, const std::string& called) const {
    const auto is_behind = [&](const std::string& name) {
      return graph_.calls.contains({caller, name}) &&
             graph_.layers.at(name) > graph_.layers.at(caller);
    };
    return is_behind(called) && std::ranges::none_of(names_, [&](const std::string& other) {
             return is_behind(other) && graph_.layers.at(other) < graph_.layers.at(called);
           });
  }

  [[nodiscard]] Names next_of(const Names& group) const {
    Names next = names_;
    std::erase_if(next, [&](const std::string& called) {
      return std::ranges::none_of(
          group, [&](const std::string& caller) { return is_next(caller, called); });
    });
    return next;
  }

  /// Its name; the first time also the load of its busiest copy in its worst state.
  [[nodiscard]] std::string text_of(const std::string& name) {
    if (!written_.insert(name).second) {
      return name;
    }
    const std::vector<const ComponentResult*>& copies = copies_.at(name);
    std::optional<double> load;
    bool is_overloaded = false;
    for (const ComponentResult* const copy : copies) {
      for (const InstanceResult& instance : copy->instances) {
        if (const ResourceResult* const busiest = instance.busiest_resource()) {
          load = std::max(load.value_or(0), use_in_worst_state(result_, *busiest).busy);
        }
      }
      is_overloaded =
          is_overloaded || find_in(result_.overloads, copy->name, &Overload::component) != nullptr;
    }
    const char* const unit = load && !std::exchange(has_load_, true) ? " busy" : "";
    return name + (copies.size() > 1 ? fmt::format("×{}", copies.size()) : "") +
           (load ? " " + whole_percent(*load) + unit : "") + hits_text(copies) +
           (is_overloaded ? " ◀ bottleneck" : "");
  }

  /// Writes a group, and everything behind it that is still missing.
  void add(const Names& group) {
    const auto is_written = [this](const std::string& name) { return written_.contains(name); };
    const bool is_known = std::ranges::all_of(group, is_written);
    Names next = next_of(group);
    const bool is_shared =
        std::ranges::all_of(group, [&](const std::string& one) { return next_of({one}) == next; });
    text_ += fmt::format(
        "{}",
        fmt::join(collected(group, [this](const std::string& one) { return text_of(one); }), ", "));
    if (is_known || next.empty()) {
      return;
    }
    if (is_shared) {
      text_ += " → ";
      add(next);
      return;
    }
    for (const std::string& caller : group) {
      next = next_of({caller});
      std::erase_if(next, is_written);
      if (!next.empty()) {
        text_ += "; " + caller + " → ";
        add(next);
      }
    }
  }

  const RunResult& result_;
  Names names_;  // in the order of the scenario
  std::map<std::string, std::vector<const ComponentResult*>> copies_;
  CallGraph graph_;
  std::set<std::string> written_;
  std::string text_;
  bool has_load_ = false;  // the first load says what the percentages mean
};

}  // namespace

std::string path_of(const RunResult& result) {
  return PathWriter(result).write();
}

}  // namespace napkin::reports
