#include "import/traces/facts_file.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/input_file.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/nearest_name.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

constexpr std::string_view kFactsHelp = R"(#
# cpu_seconds  The CPU time of all replicas in the recorded time. Or pass the
#              answer of Prometheus to a range query for the plain counter
#              container_cpu_usage_seconds_total. Linux: the change
#              of usage_usec in the container's cpu.stat, or of ps -o cputime.
#              Best of all, let that query cover two or more loads, and include
#              the counter of requests, such as http_requests_total.
# threads      The threads or worker processes of a replica that run requests;
#              see the settings of the server. 1 for an event loop, and none if
#              each request gets its own. With several event loops, also write
#              blocking: false.
# cores        The CPU limit of a replica; without a limit, the result of nproc.
# replicas     At the time of the traces: kubectl get pods, docker compose ps.
# pools        The connections of a replica to each database; see the settings
#              of the client library (max, maximumPoolSize). none: no limit.
# workers      The messages that a replica works on at once; see the settings of
#              the consumer (concurrency, prefetch).
# places       Optional: the requests that can be in its waits at once: 1 for a
#              lock, the workers of a callee, or none.
# ttl, keys    Optional, for a cache: the time to live of its objects, and the
#              number of different keys that requests can have.
#
# A component that cannot be the limit needs only unlimited: true. Components
# that share cores get machine: box, and the file gets machines: {box: CORES}.
)";

/// The keys of one component that have no answer, and its pools without a size.
struct Questions {
  std::vector<std::string> keys;
  std::vector<std::string> pools;
};

Questions questions_of(const Facts& facts, const Requests& requests, std::size_t index) {
  const Component& component = requests.components[index];
  const ComponentFacts& known = facts.components[index];
  Questions open;
  if (known.is_unlimited || component.role == Role::kExternal || component.role == Role::kQueue) {
    return open;
  }
  const auto ask = [&open](bool is_open, const char* key) {
    if (is_open) {
      open.keys.emplace_back(key);
    }
  };
  ask(!known.cpu_seconds.value, "cpu_seconds");
  ask(!known.threads.value && component.role == Role::kService, "threads");
  ask(!known.cores.value && known.machine.empty() && known.threads.value != 1, "cores");
  ask(!known.replicas.value, "replicas");
  ask(!known.workers.value && component.is_consumer, "workers");
  for (const std::size_t callee : component.callees) {
    const auto pool = known.pools.find(callee);
    if ((requests.components[callee].role == Role::kDatabase || component.pools.contains(callee)) &&
        (pool == known.pools.end() || !pool->second.value)) {
      open.pools.push_back(requests.components[callee].name);
    }
  }
  return open;
}

/// The facts of a component that have a value or candidates, by their keys.
std::vector<std::pair<std::string, Fact>> listed_facts(const Facts& facts,
                                                       const Requests& requests,
                                                       std::size_t index) {
  const ComponentFacts& known = facts.components[index];
  std::vector<std::pair<std::string, Fact>> all{{"cpu_seconds", known.cpu_seconds},
                                                {"threads", known.threads},
                                                {"cores", known.cores},
                                                {"replicas", known.replicas},
                                                {"workers", known.workers}};
  for (const auto& [callee, size] : known.pools) {
    all.emplace_back("pool for " + requests.components[callee].name, size);
  }
  for (const Places& places : requests.limits) {
    if (places.component == index) {
      all.emplace_back("places", Fact{places.count, places.origin});
    }
  }
  std::erase_if(all, [](const auto& one) { return one.second.origin.empty(); });
  return all;
}

std::string fact_text(const Fact& fact) {
  return printable(!fact.value
                       ? "open: " + fact.origin
                       : fmt::format("{} ({})",
                                     fact.limits() ? fmt::format("{:.4g}", *fact.value) : "none",
                                     fact.origin));
}

std::string component_text(const Facts& facts, const Requests& requests, std::size_t index) {
  const Questions open = questions_of(facts, requests, index);
  std::string text = fmt::format("  {}:\n", requests.components[index].name);
  for (const std::string& key : open.keys) {
    text += fmt::format("    {}: unknown\n", key);
  }
  text += open.pools.empty() ? "" : "    pools:\n";
  for (const std::string& pool : open.pools) {
    text += fmt::format("      {}: unknown\n", pool);
  }
  for (const auto& [key, fact] : listed_facts(facts, requests, index)) {
    text += fmt::format("    # {}: {}\n", key, fact_text(fact));
  }
  return text;
}

class FactsReader {
 public:
  FactsReader(const Requests& requests, Facts& facts) : requests_(requests), facts_(facts) {}

  void read(const Node& document) {
    check_keys(document, {"sampling", "load", "latency_limit", "machines", "components"});
    read(document.at("sampling"), QuantityKind::kRatio, facts_.sampling, 1);
    read(document.at("load"), QuantityKind::kRate, facts_.load, 1e9);
    read(document.at("latency_limit"), QuantityKind::kDuration, facts_.latency_limit, 1e14, true);
    for (const NodeEntry& entry : entries_of(document.at("machines"))) {
      Fact cores;
      read(entry.value, QuantityKind::kCount, cores);
      facts_.machines[entry.key] = cores;
      if (find_in(requests_.components, entry.key, &Component::name) != nullptr || !cores.value ||
          !std::ranges::all_of(entry.key, is_name_letter) || !is_letter(entry.key.front())) {
        diagnostics_.error(
            entry, "expected a machine with a name of its own, and its cores", "write box: 4");
      }
    }
    Lines seen;
    for (const NodeEntry& entry : entries_of(document.at("components"))) {
      if (const std::size_t index = index_of(entry, seen); index != kNoIndex) {
        read_component(entry.value, index);
      }
    }
    diagnostics_.throw_if_any();
  }

 private:
  using Lines = std::map<const Component*, std::uint32_t>;

  static bool is_open(const Node& node) {
    return !node || node.is_null() || node.text() == "unknown";
  }

  std::vector<NodeEntry> entries_of(const Node& node) {
    if (!is_open(node) && !node.is_map()) {
      diagnostics_.error(node, fmt::format("expected a map of facts, found {}", shape_of(node)));
    }
    return node.entries();
  }

  void check_keys(const Node& node, const std::vector<std::string>& keys) {
    for (const NodeEntry& entry : entries_of(node)) {
      if (find_in(keys, entry.key) == nullptr) {
        diagnostics_.error(entry, "unknown fact " + quote(entry.key), suggestion(entry.key, keys));
      }
    }
  }

  /// A component has two names, so a map may have it twice. `seen` has the earlier entries.
  std::size_t index_of(const NodeEntry& entry, Lines& seen) {
    const Component* found = find_in(requests_.components, entry.key, &Component::name);
    found = found != nullptr ? found
                             : find_in(requests_.components, entry.key, &Component::traced_name);
    if (found == nullptr) {
      diagnostics_.error(entry,
                         "the traces have no component " + quote(entry.key),
                         suggestion(entry.key, collected(requests_.components, &Component::name)));
      return kNoIndex;
    }
    if (!seen.try_emplace(found, entry.mark.line).second) {
      diagnostics_.error(
          entry,
          fmt::format("line {} also names the component {}", seen[found], found->name),
          "write its facts once");
      return kNoIndex;
    }
    return static_cast<std::size_t>(found - requests_.components.data());
  }

  void read(const Node& node,
            QuantityKind kind,
            Fact& fact,
            double highest = 10'000,
            bool may_be_none = false) {
    if (is_open(node)) {
      return;
    }
    const std::string origin = origin_of(node.mark());
    if (may_be_none && node.text() == "none") {
      fact = {kNoLimit, origin, node};
      return;
    }
    // A share may be a plain number, cores may be thousandths, and seconds may have their unit.
    const std::string& text = node.text();
    const bool is_milli = kind == QuantityKind::kNumber && text.ends_with('m');
    Parsed<Quantity> read = parse_quantity(is_milli ? text.substr(0, text.size() - 1) : text, kind);
    if (const Parsed<Quantity> plain = parse_quantity(text, QuantityKind::kNumber);
        plain && kind == QuantityKind::kRatio) {
      read = plain;
    }
    const double value = read ? read->value / (is_milli ? 1000 : 1) : 0;
    if (!read) {
      diagnostics_.error(node, read.mistake);
    } else if (value <= 0 || value > highest) {
      diagnostics_.error(node,
                         fmt::format("expected more than 0 and at most {}, found {}",
                                     format_quantity(kind, highest),
                                     quote(text)));
    } else {
      fact = {value, origin, node};
    }
  }

  std::optional<bool> read_flag(const Node& node) {
    const std::string word = lower_case(node.text());
    if (!is_open(node) && word != "true" && word != "false") {
      diagnostics_.error(node, "expected true or false, found " + quote(node.text()));
    }
    return is_open(node) ? std::nullopt : std::optional(word == "true");
  }

  void read_cpu_seconds(const Node& node, Fact& fact) {
    const bool has_unit = !node.text().empty() && is_letter(node.text().back()) && !is_open(node);
    read(node,
         has_unit ? QuantityKind::kDuration : QuantityKind::kNumber,
         fact,
         has_unit ? 1e18 : 1e9);
    if (has_unit && fact.value) {
      *fact.value /= 1e9;
    }
  }

  void read_component(const Node& node, std::size_t index) {
    ComponentFacts& known = facts_.components[index];
    const Component& component = requests_.components[index];
    check_keys(node,
               {"cpu_seconds",
                "threads",
                "blocking",
                "cores",
                "replicas",
                "pools",
                "workers",
                "places",
                "ttl",
                "keys",
                "machine",
                "unlimited"});
    if (component.role == Role::kQueue && !node.entries().empty()) {
      diagnostics_.error(node, "a queue has no facts", "give workers to its consumer");
    }
    if (!is_open(node.at("workers")) && !component.is_consumer) {
      diagnostics_.error(
          node.at("workers"), component.name + " consumes no messages", "write threads");
    }
    read_cpu_seconds(node.at("cpu_seconds"), known.cpu_seconds);
    read(node.at("threads"), QuantityKind::kCount, known.threads, 100'000, true);
    read(node.at("cores"), QuantityKind::kNumber, known.cores);
    read(node.at("replicas"), QuantityKind::kCount, known.replicas);
    read(node.at("workers"), QuantityKind::kCount, known.workers);
    read(node.at("places"), QuantityKind::kCount, known.places, 9999, true);
    read(node.at("ttl"), QuantityKind::kDuration, known.ttl, 3e16);
    read(node.at("keys"), QuantityKind::kCount, known.keys, 1e8);
    if ((known.ttl.value || known.keys.value) && component.role != Role::kCache) {
      diagnostics_.error(known.ttl.value ? known.ttl.place : known.keys.place,
                         component.name + " is no cache",
                         "remove ttl and keys");
    }
    const std::optional<bool> is_blocking = read_flag(node.at("blocking"));
    known.is_blocking = is_blocking ? is_blocking : known.is_blocking;
    known.is_unlimited = read_flag(node.at("unlimited")).value_or(known.is_unlimited);
    if (const Node machine = node.at("machine"); !is_open(machine)) {
      known.machine = machine.text();
      if (!facts_.machines.contains(known.machine)) {
        diagnostics_.error(machine,
                           "unknown machine " + quote(known.machine),
                           fmt::format("write machines: {{{}: CORES}}", known.machine));
      }
    }
    Lines seen;
    for (const NodeEntry& pool : entries_of(node.at("pools"))) {
      const std::size_t callee = index_of(pool, seen);
      if (component.callees.contains(callee)) {
        read(pool.value, QuantityKind::kCount, known.pools[callee], 1'000'000, true);
      } else if (callee != kNoIndex) {
        diagnostics_.error(pool, fmt::format("{} does not call {}", component.name, pool.key));
      }
    }
  }

  const Requests& requests_;
  Facts& facts_;
  Diagnostics diagnostics_;
};

}  // namespace

std::vector<std::string> open_questions(const Facts& facts, const Requests& requests) {
  std::vector<std::string> questions;
  if (requests.log && !requests.log->has_durations) {
    questions.emplace_back("the durations of the requests; in nginx, log rt=$request_time");
  }
  if (!facts.rate(requests)) {
    questions.emplace_back(requests.seconds > 0 ? "the sampling ratio of the traces" : "the load");
  }
  for (std::size_t index = 0; index < requests.components.size(); ++index) {
    Questions open = questions_of(facts, requests, index);
    for (const std::string& pool : open.pools) {
      open.keys.push_back("pool for " + pool);
    }
    if (!open.keys.empty()) {
      questions.push_back(
          fmt::format("{}: {}", requests.components[index].name, fmt::join(open.keys, ", ")));
    } else if (facts.components[index].cpu_seconds.value && requests.seconds <= 0) {
      questions.push_back(requests.components[index].name +
                          ": CPU time of a request, from more traces");
    }
  }
  return questions;
}

std::string facts_file_text(const Facts& facts, const Requests& requests) {
  std::string text = fmt::format(
      "# Facts that the traces lack. Replace each \"unknown\", and pass this file to\n"
      "# napkin init with --facts. The recorded time is {}, from {} to\n# {} in seconds since "
      "1970.\n{}\n",
      reports::duration(requests.seconds * 1e9),
      requests.first_start / 1'000'000'000,
      requests.last_start / 1'000'000'000 + 1,
      kFactsHelp);
  if (!facts.rate(requests)) {
    text +=
        requests.seconds > 0
            ? "# The share of the requests that are traced, such as 100%: see\n"
              "# OTEL_TRACES_SAMPLER_ARG and the collector. Or write load: 250/s instead.\n"
              "sampling: unknown\n"
            : "# The requests of users, such as 250/s: see the dashboard of the entry service.\n"
              "load: unknown\n";
  }
  if (!facts.latency_limit.value) {
    text += "# Optional: the highest p99 that you accept, such as 100ms.\nlatency_limit: unknown\n";
  }
  text += "components:\n";
  for (std::size_t index = 0; index < requests.components.size(); ++index) {
    const Role role = requests.components[index].role;
    text += role == Role::kQueue ? "" : component_text(facts, requests, index);
    text += role == Role::kExternal && !facts.components[index].places.value
                ? "    places: unknown\n"
                : "";
    const auto is_open = [index](const CachedObjects& one) {
      return one.component == index && !one.is_modelled();
    };
    text += std::ranges::any_of(requests.caches, is_open) ? "    ttl: unknown\n    keys: unknown\n"
                                                          : "";
  }
  return text;
}

void read_facts_file(const Node& document, const Requests& requests, Facts& facts) {
  try {
    FactsReader(requests, facts).read(document);
  } catch (const TooManyMistakes&) {
    refuse_at({std::string(document.mark().file())}, "this is not a file of facts");
  }
}

std::string facts_table_text(const Facts& facts, const Requests& requests) {
  std::string text;
  for (std::size_t index = 0; index < requests.components.size(); ++index) {
    for (const auto& [key, fact] : listed_facts(facts, requests, index)) {
      text += "  " +
              wrap(fmt::format("{} {}: {}", requests.components[index].name, key, fact_text(fact)),
                   80,
                   4,
                   2) +
              "\n";
    }
  }
  return text.empty() ? "" : "\nFacts, with their origins:\n" + text;
}

}  // namespace napkin::traced
