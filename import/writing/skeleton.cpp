#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/formats/images.h"
#include "import/traces/names.h"
#include "import/writing/deployment_text.h"
#include "import/writing/scenario_text.h"
#include "import/writing/wiring.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

class SkeletonWriter {
 public:
  SkeletonWriter(const std::vector<Deployed>& all, std::vector<std::string>& notes)
      : all_(all), wired_(wiring_of(all, notes)) {
    for (const Deployed& deployed : all) {
      own_names_.push_back(names_.add(deployed.name));
    }
    for (std::size_t index = 0; index < all.size(); ++index) {
      const bool has_balancer = is_program(index) && all[index].probe && all[index].replicas != 1;
      fronts_.push_back(has_balancer ? names_.add(own_names_[index] + "_service")
                                     : own_names_[index]);
    }
  }

  WrittenScenario write(const std::string& name) {
    std::vector<std::string> entries;
    std::string components;
    for (std::size_t index = 0; index < all_.size(); ++index) {
      if (wired_[index].is_entry) {
        entries.push_back(address_of(index));
      }
      components += component_text(index);
    }
    entries = entries.empty() ? std::vector{address_of(0)} : entries;
    const std::vector<std::string> shares = shares_text(std::vector<double>(entries.size(), 1));
    std::string text =
        head_text(name,
                  {"A skeleton from manifests. They show neither the load nor the times, and only "
                   "some of the "
                   "calls. Enter these values, or run napkin init again with --from-traces."},
                  joined({"the load", "the operations, their calls and their times"}, unknown_));
    text +=
        "\nparams:\n  load: 10/s  # placeholder\n\ncomponents:\n  users:\n    kind: clients\n"
        "    arrivals: {poisson: \"{load}\"}\n    requests:  # placeholder\n";
    for (std::size_t index = 0; index < entries.size(); ++index) {
      text += fmt::format("      - {{call: {}, share: {}}}\n", entries[index], shares[index]);
    }
    return {text + components + "\nrun: {seed: 1, warm_up: 5s, duration: 60s}\n", places_};
  }

 private:
  /// A proxy is a balancer if it has exactly one program behind it.
  [[nodiscard]] std::string_view kind_of(std::size_t index) const {
    const Wired& own = wired_[index];
    const bool routes = own.is_proxy() && (own.callees.size() != 1 || !is_program(own.callees[0]));
    return own.product == nullptr || routes ? "service" : own.product->kind;
  }

  [[nodiscard]] bool is_program(std::size_t index) const { return wired_[index].is_program(); }

  [[nodiscard]] std::string consumers_text(std::size_t queue) const {
    const std::vector<std::string> consumers =
        collected(wired_[queue].consumers, [this](std::size_t index) {
          return fmt::format("{{call: {}.request}}", own_names_[index]);
        });
    return consumers.empty()
               ? ""
               : key_line(
                     "consumers", fmt::format("[{}]", fmt::join(consumers, ", ")), "placeholder");
  }

  /// The keys that follow from the number of servers of a store.
  [[nodiscard]] std::string copies_text(std::size_t index, double servers) const {
    const std::string_view kind = kind_of(index);
    const std::string count = fmt::format("{:.0f}", servers);
    const char* const reason = "at most one copy on each server";
    if (kind == "queue") {
      return (servers < 3 ? key_line("replicas", count, reason) : "") +
             key_line("partitions", fmt::format("{:.0f}", std::max(servers, 4.0)), "placeholder") +
             consumers_text(index);
    }
    if (kind == "key_value" && servers < 3) {
      return key_line("n", count, reason) + "    r: 1\n    w: 1\n";
    }
    const bool lacks_sentinel = all_[index].has_copies &&
                                wired_[index].product != product_of_image(all_[index].image) &&
                                !all_[index].has_sentinel;
    return lacks_sentinel ? key_line("fail_over_after", "never", "the manifests have no Sentinel")
                          : "";
  }

  [[nodiscard]] std::string address_of(std::size_t index) const {
    const std::string_view kind = kind_of(index);
    return fronts_[index] + (is_program(index) ? ".request"
                             : kind == "sql"   ? ".read"
                             : kind == "queue" ? ".publish"
                                               : ".get");
  }

  [[nodiscard]] std::string steps_text(std::size_t index) const {
    const std::vector<std::size_t>& callees = wired_[index].callees;
    if (kind_of(index) == "balancer") {
      return fmt::format("    to: [{}.request]\n", own_names_[callees.front()]);
    }
    const auto call_text = [this](std::size_t callee) {
      const bool may_miss = !is_program(callee) && kind_of(callee) != "queue";
      return fmt::format("{{call: {}{}}}", address_of(callee), may_miss ? ", not_found: []" : "");
    };
    std::string text = "    on:\n      request:  # placeholder\n        - work: 1ms\n";
    if (!wired_[index].is_proxy() || callees.size() < 2) {
      for (const std::size_t callee : callees) {
        text += fmt::format("        - {}\n", call_text(callee));
      }
      return text;
    }
    text += "        - branch:  # a proxy gives each request to one of them\n";
    const std::vector<std::string> shares = shares_text(std::vector<double>(callees.size(), 1));
    for (std::size_t number = 0; number < callees.size(); ++number) {
      text += fmt::format(
          "            - {{share: {}, steps: [{}]}}\n", shares[number], call_text(callees[number]));
    }
    return text;
  }

  std::string component_text(std::size_t index) {
    const Deployed& deployed = all_[index];
    const std::string& name = own_names_[index];
    const std::string_view kind = kind_of(index);
    std::string text = fmt::format("  {}:\n    kind: {}\n", name, kind);
    if (const Wired& own = wired_[index]; own.product != nullptr && own.product->kind == kind) {
      text += like_line(own.product->product, own.product_origin);
    }
    const double replicas =
        deployed.replicas.value_or(deployed.autoscaler ? deployed.autoscaler->from : 1);
    const std::string count = fmt::format("{:.0f}", replicas);
    const std::string key = kind == "queue"       ? "brokers"
                            : kind == "key_value" ? "nodes"
                                                  : "replicas";
    text += key_line(key, count, deployed.replicas_at.origin);
    const std::string path = "components." + name;
    places_[path] = deployed.named_at.place;
    places_[path + "." + key] =
        deployed.autoscaler ? deployed.autoscaler->place : deployed.replicas_at.place;
    places_[path + ".cores"] = deployed.cores_at.place;
    text += copies_text(index, replicas);
    if (!deployed.replicas && !deployed.autoscaler) {
      unknown_.push_back(name + ": replicas");
    }
    const double cores = std::ceil(deployed.cores.value_or(1));
    text += key_line(
        "cores",
        fmt::format("{}", cores),
        deployed.cores
            ? fmt::format("the limit is {} in {}", *deployed.cores, deployed.cores_at.origin)
            : "placeholder");
    if (deployed.cores && *deployed.cores < cores) {
      text += key_line("cpu_limit", fmt::format("{}", *deployed.cores), deployed.cores_at.origin);
    } else if (!deployed.cores) {
      unknown_.push_back(name + ": cores");
    }
    text += is_program(index) ? steps_text(index) : "";
    if (fronts_[index] != name) {
      places_["components." + fronts_[index]] = deployed.probe->place;
      text +=
          fmt::format("  {}:\n{}", fronts_[index], balancer_text(deployed, {name + ".request"}));
    }
    if (deployed.autoscaler && kind == "service") {
      const std::string controller = names_.add(name + "_autoscaler");
      places_["components." + controller] = deployed.autoscaler->place;
      text += fmt::format("  {}:\n{}", controller, autoscaler_text(deployed, name, 1));
    }
    return text;
  }

  const std::vector<Deployed>& all_;
  std::vector<Wired> wired_;
  Names names_{"service", {"users", "request"}};
  // Of each deployed program:
  std::vector<std::string> own_names_;
  std::vector<std::string> fronts_;  // the component that its callers call
  std::map<std::string, Node> places_;
  std::vector<std::string> unknown_;
};

}  // namespace

WrittenScenario skeleton_text(const std::vector<Deployed>& deployed,
                              const std::string& name,
                              std::vector<std::string>& notes) {
  return SkeletonWriter(deployed, notes).write(name);
}

}  // namespace napkin::traced
