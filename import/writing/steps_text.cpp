#include "import/writing/steps_text.h"

#include <algorithm>
#include <cmath>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/traces/ways.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

constexpr double kUsualTimeout = 1e9;

/// The times of a shape without its place, and with it. The wait comes first, and then the work.
std::pair<Shape, Shape> split_at_place(const Shape& shape) {
  constexpr double kNegligible = 0.03;
  Shape free{.work = shape.work};
  Shape held{.wait = shape.wait};
  const double wait = mean_of(shape.wait);
  const double work = mean_of(shape.work);
  const double more = shape.placed - wait;
  const auto scaled = [](const Samples& times, double factor) {
    return collected(times, [factor](double time) { return factor * time; });
  };
  if (shape.place == kNoIndex || shape.placed < 0 || std::abs(more) <= kNegligible * shape.placed) {
    return {free, held};
  }
  if (more < 0) {
    free.wait = {-more};
    held.wait = collected(shape.wait, [more](double time) { return std::max(1.0, time + more); });
    held.wait = scaled(held.wait, shape.placed / mean_of(held.wait));
  } else {
    const double share = work - more <= kNegligible * shape.placed ? 1 : more / work;
    free.work = scaled(shape.work, 1 - share);
    held.work = scaled(shape.work, share);
  }
  return {free, held};
}

class StepWriter {
 public:
  StepWriter(const Written& written, const Operation& operation, std::set<std::string>& pools)
      : written_(written), operation_(operation), pools_(pools) {}

  [[nodiscard]] Lines write() const {
    Lines lines;
    if (operation_.first_work > 0) {
      lines.push_back("- work: " + cpu_text(operation_.first_work));
      if (written_.has_probe && operation_.entries > 0) {
        lines.push_back(fmt::format("- call: {}.mark", kProbe));
      }
    }
    lines = joined(joined(joined(std::move(lines), key_lines()),
                          ways_lines(ways_of(written_.model, operation_))),
                   object_lines());
    const double after_reply = written_.model.processors[operation_.component].after_reply;
    if (after_reply >= 1000) {
      lines.emplace_back("- respond: ok");
      lines.push_back(
          fmt::format("- work: {}  # CPU time outside of the spans", cpu_text(after_reply)));
    }
    if (const auto threads = written_.thread_names.find(operation_.component);
        threads != written_.thread_names.end() && !lines.empty()) {
      lines =
          joined({"- " + connections_text("threads", fmt::format("\"{{{}}}\"", threads->second)),
                  "  steps:"},
                 indented(std::move(lines), 4));
    }
    return lines.empty() ? Lines{"- return: ok"} : lines;
  }

 private:
  [[nodiscard]] std::string cpu_text(double time) const {
    return fmt::format(
        "\"{{{} * {}}}\"", time_text(time), written_.cpu_names.at(operation_.component));
  }

  /// A small part of the time needs only its mean and its spread.
  [[nodiscard]] Lines work_lines(const Shape& shape) const {
    const double mean = mean_of(shape.work);
    if (mean < 1) {
      return {};
    }
    const double spread = std::sqrt(variance_of(shape.work)) / mean;
    if (spread < 0.01) {
      return {"- work: " + cpu_text(mean)};
    }
    if (mean < mean_of(shape.wait) / 3) {
      return {fmt::format("- work: {{mean: {}, cv: {:.2f}}}", cpu_text(mean), spread)};
    }
    return {"- work:",
            "    scaled:",
            fmt::format("      times: \"{{{}}}\"", written_.cpu_names.at(operation_.component)),
            "      law: " + times_text(shape.work, true)};
  }

  [[nodiscard]] std::string connections_text(const std::string& name,
                                             const std::string& size) const {
    return pools_.insert(name).second ? fmt::format("connections: {{name: {}, max: {}{}}}",
                                                    name,
                                                    size,
                                                    timeout_text(written_.longest_timeout()))
                                      : fmt::format("connections: {{name: {}}}", name);
  }

  [[nodiscard]] std::string pool_text(std::size_t callee) const {
    return connections_text(
        written_.requests.components[callee].name + "_pool",
        fmt::format("\"{{{}}}\"", written_.pool_names.at({operation_.component, callee})));
  }

  [[nodiscard]] std::size_t callee_of(const Item& item) const {
    return written_.model.operations[item.operation].component;
  }

  /// Draws one key for each cache that the operation uses.
  [[nodiscard]] Lines key_lines() const {
    std::set<std::size_t> caches;
    for (const std::size_t index : operation_.requests) {
      for (const std::size_t call : written_.requests.all[index].calls) {
        caches.insert(written_.requests.all[call].cache);
      }
    }
    caches.erase(kNoIndex);
    return collected(caches, [this](std::size_t cache) {
      return fmt::format(
          R"(- set: {{{0}_key: {{zipf: {{n: "{{{0}_keys}}", s: "{{{0}_skew}}"}}}}}})",
          written_.cache_names.at(cache));
    });
  }

  /// The access of a cache to its objects.
  [[nodiscard]] Lines object_lines() const {
    using Command = CacheAccess::Command;
    if (operation_.cache == kNoIndex) {
      return {};
    }
    return {fmt::format("- {{call: {}_objects.{}}}",
                        written_.cache_names.at(operation_.cache),
                        operation_.command == Command::kRead
                            ? "get, not_found: [{respond: not_found}]"
                        : operation_.command == Command::kWrite ? "put"
                                                                : "delete, not_found: []")};
  }

  /// The keys of the step of one call.
  [[nodiscard]] Lines call_keys(const Item& item, const Shape& shape) const {
    const Operation& callee = written_.model.operations[item.operation];
    Lines keys{(item.is_awaited ? "call: " : "publish: ") + written_.address_of(callee)};
    if (callee.cache != kNoIndex) {
      keys.push_back(fmt::format("key: {}_key", written_.cache_names.at(callee.cache)));
    }
    if (!item.is_awaited) {
      return keys;
    }
    if (written_.timeout_of(callee) != kUsualTimeout) {
      keys.push_back("timeout: " + time_text(written_.timeout_of(callee)));
    }
    if (operation_.tolerated.contains(item.operation)) {
      keys.emplace_back("ignore_failure: true");
    }
    if (written_.pool_names.contains({operation_.component, callee.component}) &&
        shape.held != callee.component) {
      keys.push_back(pool_text(callee.component));
    }
    return keys;
  }

  [[nodiscard]] std::string item_text(const Item& item, const Shape& shape) const {
    const Operation& callee = written_.model.operations[item.operation];
    const bool may_miss = item.is_awaited && callee.cache != kNoIndex &&
                          callee.command == CacheAccess::Command::kRead;
    std::string call = fmt::format(
        "{{{}{}}}", fmt::join(call_keys(item, shape), ", "), may_miss ? ", not_found: []" : "");
    const std::string count = counts_text(item.counts);
    const auto most = static_cast<std::size_t>(std::ranges::max(item.counts));
    if (count == "1") {
      return call;
    }
    return item.at_once == 1 || most <= 1
               ? fmt::format("{{repeat: {}, steps: [{}]}}", count, call)
               : fmt::format("{{for_each: {}, at_once: {}, steps: [{}]}}",
                             count,
                             std::min(item.at_once, most),
                             call);
  }

  [[nodiscard]] Lines stage_lines(const Stage& stage, const Shape& shape) const {
    Lines lanes;
    for (const Lane& lane : stage) {
      const Lines items = collected(lane, [&](const Item& item) { return item_text(item, shape); });
      lanes.push_back(items.size() == 1 ? "- " + items.front()
                                        : fmt::format("- steps: [{}]", fmt::join(items, ", ")));
    }
    return lanes.size() == 1 ? lanes : joined({"- parallel:"}, indented(lanes, 4));
  }

  [[nodiscard]] Lines time_lines(const Shape& shape, bool must_keep_mean) const {
    return joined(
        work_lines(shape),
        shape.wait.empty() ? Lines() : Lines{"- wait: " + times_text(shape.wait, must_keep_mean)});
  }

  /// The work and the wait of a shape, with the places that they need.
  [[nodiscard]] Lines own_lines(const Shape& shape) const {
    const auto open = written_.open_names.find(operation_.component);
    const bool is_found = shape.place != kNoIndex;
    if (!is_found && open == written_.open_names.end()) {
      return time_lines(shape, false);
    }
    const auto [free, held] = split_at_place(shape);
    const Lines steps = time_lines(held, is_found);
    if (steps.empty()) {
      return time_lines(shape, false);
    }
    const std::string& name = is_found ? written_.place_names[shape.place] : open->second;
    return joined(
        joined(time_lines(free, false),
               {"- " + connections_text(name, fmt::format("\"{{{}}}\"", name)), "  steps:"}),
        indented(steps, 4));
  }

  [[nodiscard]] Lines shape_lines(const Shape& shape, std::size_t first_stage) const {
    std::vector<Lines> parts;
    std::vector<std::size_t> holding;  // the parts that call the held callee
    for (const Stage& stage : std::span(shape.stages).subspan(first_stage)) {
      for (const Lane& lane : stage) {
        if (std::ranges::any_of(lane,
                                [&](const Item& item) { return callee_of(item) == shape.held; })) {
          holding.push_back(parts.size());
        }
      }
      parts.push_back(stage_lines(stage, shape));
    }
    parts.push_back(own_lines(shape));
    Lines lines;
    for (std::size_t index = 0; index < parts.size(); ++index) {
      const bool is_held = !holding.empty() && index >= holding.front() &&
                           (index <= holding.back() || shape.holds_own_time);
      if (is_held && index == holding.front()) {
        lines.push_back("- " + pool_text(shape.held) + "  # one connection for these steps");
        lines.emplace_back("  steps:");
      }
      lines = joined(std::move(lines), indented(parts[index], is_held ? 4 : 0));
    }
    return joined(std::move(lines), shape.fails ? Lines{"- fail: unavailable"} : Lines());
  }

  [[nodiscard]] Lines way_lines(const Way& way) const {
    if (way.lookup == kNoIndex) {
      return shape_lines(*way.shape, way.first_stage);
    }
    Lines lines;
    for (std::size_t stage = way.first_stage; stage < way.lookup; ++stage) {
      lines = joined(std::move(lines), stage_lines(way.shape->stages[stage], *way.shape));
    }
    const Lines keys = call_keys(way.shape->stages[way.lookup].front().front(), *way.shape);
    for (const std::string& key : keys) {
      lines.push_back((&key == &keys.front() ? "- " : "  ") + key);
    }
    lines.emplace_back("  not_found:");
    lines = joined(std::move(lines), indented(ways_lines(way.misses), 4));
    const Lines hits = ways_lines(way.hits);
    return hits.empty() ? lines
                        : joined(joined(std::move(lines), {"  on:", "    ok:"}), indented(hits, 6));
  }

  [[nodiscard]] Lines ways_lines(const std::vector<Way>& ways) const {
    if (ways.size() == 1) {
      return way_lines(ways.front());
    }
    const Lines shares = shares_text(
        collected(ways, [](const Way& way) { return static_cast<double>(way.requests); }));
    Lines lines{"- branch:"};
    for (std::size_t index = 0; index < shares.size(); ++index) {
      const Way& way = ways[index];
      const Lines steps = way_lines(way);
      lines.push_back(fmt::format("    - share: {}  # {} traced{}",
                                  shares[index],
                                  reports::grouped(way.requests),
                                  way.shape->is_rest ? "; rare shapes, without their order" : ""));
      lines.emplace_back(steps.empty() ? "      steps: []" : "      steps:");
      lines = joined(std::move(lines), indented(steps, 8));
    }
    return lines;
  }

  const Written& written_;
  const Operation& operation_;
  std::set<std::string>& pools_;
};

}  // namespace

std::string Written::address_of(const Operation& operation) const {
  const auto balancer = balancer_names.find(operation.component);
  return (balancer == balancer_names.end() ? requests.components[operation.component].name
                                           : balancer->second) +
         "." + operation.name;
}

double Written::timeout_of(const Operation& operation) const {
  const double limit = facts.latency_limit.limits() ? *facts.latency_limit.value : 0;
  return operation.timeout > 0
             ? operation.timeout
             : std::max(kUsualTimeout,
                        round_to_digits(std::max(10 * operation.longest, 3 * limit), 1));
}

double Written::longest_timeout() const {
  return std::max(kUsualTimeout,
                  std::ranges::max(collected(
                      model.operations, [this](const Operation& one) { return timeout_of(one); })));
}

std::string caches_text(const Written& written) {
  std::string text;
  for (const auto& [index, name] : written.cache_names) {
    const CachedObjects& cache = written.requests.caches[index];
    text += fmt::format("  {0}_ttl: {1}  # {2}\n  {0}_keys: {3:.0f}  # {4}\n  {0}_skew: {5}\n",
                        name,
                        time_text(cache.ttl),
                        printable(cache.ttl_origin),
                        cache.keys,
                        printable(cache.keys_origin),
                        cache.skew);
  }
  return text;
}

std::string holds_text(const Written& written, std::size_t component) {
  std::string text;
  for (const auto& [index, name] : written.cache_names) {
    if (written.requests.caches[index].component == component) {
      text += fmt::format(
          "      {0}_objects: {{kind: cache, ttl: \"{{{0}_ttl}}\", capacity: \"{{{0}_keys}}\"}}\n",
          name);
    }
  }
  return text.empty() ? "" : "    holds:  # its memory is assumed to hold all keys\n" + text;
}

std::string timeout_text(double timeout) {
  return timeout == kUsualTimeout ? "" : ", timeout: " + time_text(timeout);
}

Lines indented(Lines lines, std::size_t spaces) {
  for (std::string& line : lines) {
    line.insert(0, spaces, ' ');
  }
  return lines;
}

Lines steps_of(const Written& written, const Operation& operation, std::set<std::string>& pools) {
  return StepWriter(written, operation, pools).write();
}

}  // namespace napkin::traced
