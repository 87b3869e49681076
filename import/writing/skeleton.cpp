#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/formats/images.h"
#include "import/traces/names.h"
#include "import/writing/deployment_text.h"
#include "import/writing/scenario_text.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

class SkeletonWriter {
 public:
  explicit SkeletonWriter(const std::vector<Deployed>& all)
      : all_(all), callees_(all.size()), visits_(all.size()) {
    for (const Deployed& deployed : all) {
      indices_.emplace(deployed.name, own_names_.size());
      own_names_.push_back(names_.add(deployed.name));
      static const ImageProduct kReplicatedRedis{{}, "redis_sentinel", "sql"};
      const ImageProduct* const product = product_of_image(deployed.image);
      products_.push_back(deployed.has_copies && product->kind == "cache" ? &kReplicatedRedis
                                                                          : product);
    }
    for (std::size_t index = 0; index < all.size(); ++index) {
      for (const std::string& alias : all[index].aliases) {
        if (!alias.empty()) {
          indices_.emplace(alias, index);
        }
      }
    }
    for (std::size_t caller = 0; caller < all.size(); ++caller) {
      add_calls(caller);
    }
    for (std::size_t index = 0; index < all.size(); ++index) {
      has_public_entry_ = has_public_entry_ || (is_uncalled(index) && all[index].is_public);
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
      if (is_uncalled(index) && !is_worker(index)) {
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
  enum class Visit : std::uint8_t { kNone, kOnTheWay, kDone };

  /// A proxy is a balancer if it has exactly one service behind it, which may use stores.
  [[nodiscard]] std::string_view kind_of(std::size_t index) const {
    const std::string_view kind = products_[index] == nullptr ? "service" : products_[index]->kind;
    const std::vector<std::size_t>& callees = callees_[index];
    return kind != "balancer" || (callees.size() == 1 && products_[callees.front()] == nullptr)
               ? kind
               : "service";
  }

  [[nodiscard]] bool is_program(std::size_t index) const {
    return products_[index] == nullptr || products_[index]->kind == "balancer";
  }

  [[nodiscard]] bool is_uncalled(std::size_t index) const {
    return !called_.contains(index) && is_program(index);
  }

  /// Users can call only a published port.
  [[nodiscard]] bool is_worker(std::size_t index) const {
    return is_uncalled(index) && has_public_entry_ && !all_[index].is_public;
  }

  [[nodiscard]] std::string consumers_text(std::size_t queue) const {
    std::vector<std::string> consumers;
    const auto is_queue = [&](const std::string& name) {
      return indices_.contains(name) && indices_.at(name) == queue;
    };
    for (std::size_t index = 0; index < all_.size(); ++index) {
      if (is_worker(index) && std::ranges::any_of(all_[index].mentions, is_queue)) {
        consumers.push_back(fmt::format("{{call: {}.request}}", own_names_[index]));
      }
    }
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
    const bool lacks_sentinel =
        products_[index] != product_of_image(all_[index].image) && !all_[index].has_sentinel;
    return lacks_sentinel ? key_line("fail_over_after", "never", "the manifests have no Sentinel")
                          : "";
  }

  /// Turns the mentions of a program into calls, and then those of its callees. A mention of a
  /// program on the way to this one would close a loop, and is left out.
  void add_calls(std::size_t caller) {
    if (visits_[caller] != Visit::kNone) {
      return;
    }
    visits_[caller] = Visit::kOnTheWay;
    std::set<std::size_t> mentioned;
    for (const std::string& name : all_[caller].mentions) {
      if (const auto found = indices_.find(name); found != indices_.end() && is_program(caller)) {
        mentioned.insert(found->second);
      }
    }
    for (const std::size_t callee : mentioned) {
      if (kind_of(callee) != "queue" && visits_[callee] != Visit::kOnTheWay) {
        callees_[caller].push_back(callee);
        called_.insert(callee);
        add_calls(callee);
      }
    }
    visits_[caller] = Visit::kDone;
  }

  [[nodiscard]] std::string address_of(std::size_t index) const {
    const std::string_view kind = kind_of(index);
    return fronts_[index] + (is_program(index) ? ".request"
                             : kind == "sql"   ? ".read"
                             : kind == "queue" ? ".publish"
                                               : ".get");
  }

  [[nodiscard]] std::string steps_text(std::size_t index) const {
    if (kind_of(index) == "balancer") {
      return fmt::format("    to: [{}.request]\n", own_names_[callees_[index].front()]);
    }
    std::string text = "    on:\n      request:  # placeholder\n        - work: 1ms\n";
    for (const std::size_t callee : callees_[index]) {
      text += fmt::format("        - {{call: {}{}}}\n",
                          address_of(callee),
                          is_program(callee) ? "" : ", not_found: []");
    }
    return text;
  }

  std::string component_text(std::size_t index) {
    const Deployed& deployed = all_[index];
    const std::string& name = own_names_[index];
    const std::string_view kind = kind_of(index);
    std::string text = fmt::format("  {}:\n    kind: {}\n", name, kind);
    if (products_[index] != nullptr && products_[index]->kind == kind) {
      text += like_line(products_[index]->product, "image " + deployed.image);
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
      text += fmt::format(
          "  {}:\n{}", controller, autoscaler_text(deployed, name, deployed.cores.value_or(1)));
    }
    return text;
  }

  const std::vector<Deployed>& all_;
  Names names_{"service", {"users", "request"}};
  // Of each deployed program:
  std::vector<std::string> own_names_;
  std::vector<std::string> fronts_;  // the component that its callers call
  std::vector<const ImageProduct*> products_;
  std::vector<std::vector<std::size_t>> callees_;
  std::vector<Visit> visits_;

  std::map<std::string_view, std::size_t> indices_;  // by the name in the manifests
  std::map<std::string, Node> places_;
  std::set<std::size_t> called_;
  bool has_public_entry_ = false;
  std::vector<std::string> unknown_;
};

}  // namespace

WrittenScenario skeleton_text(const std::vector<Deployed>& deployed, const std::string& name) {
  return SkeletonWriter(deployed).write(name);
}

}  // namespace napkin::traced
