// The reader behind manifests.h. Its parts for Compose and for Kubernetes have a file each.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/formats/manifests.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

/// True if `words` contain one of `parts`, which are separated by spaces.
[[nodiscard]] bool has_any_part(std::string_view words, std::string_view parts);

/// The value at a path such as "spec.replicas"; absent if there is none.
[[nodiscard]] inline Node at_path(Node node, std::string_view path) {
  while (node && !path.empty()) {
    node = node.at(take_until(path, "."));
  }
  return node;
}

/// Besides the name, these tell two programs apart.
struct Identity {
  std::string kind;   ///< "Deployment", or "service" for Compose
  std::string scope;  ///< the namespace, or the project of Compose; empty if it is not written

  [[nodiscard]] bool is_compose() const { return kind == "service"; }

  /// A further Compose file need not repeat the project.
  [[nodiscard]] bool is_same(const Identity& other) const {
    const bool is_open = is_compose() ? scope.empty() || other.scope.empty()
                                      : is_among(scope + other.scope, "default");
    return kind == other.kind && (scope == other.scope || is_open);
  }

  [[nodiscard]] std::string text() const {
    const char* const word = is_compose() ? "project" : "namespace";
    return scope.empty() ? "a " + kind : "a " + kind + " of the " + word + " " + quote(scope);
  }
};

class ManifestReader {
 public:
  ManifestReader(std::vector<std::string>& notes, Diagnostics& diagnostics)
      : notes_(notes), diagnostics_(diagnostics) {}

  /// `kind` stands in if the document has none, as in the lists of the API.
  void read(const Node& document, std::string kind = "");

  [[nodiscard]] std::vector<Deployed> finish();

 private:
  enum class Unit : std::uint8_t {
    kWhole,
    kCores,  ///< also thousandths, such as `500m`
  };

  struct Source {
    Identity identity;
    Node labels{};
    Node container{};  // the main one
    Node volumes{};
  };

  /// Nothing for a variable without a default, and after a mistake.
  std::optional<double> number(const Node& node, Unit unit = Unit::kWhole);
  /// The program of this name and identity, which may be new.
  Deployed& named(const Citation& name, const Identity& identity);
  [[nodiscard]] Source& source_of(const Deployed& deployed);
  static void read_variable(std::string_view name, std::string_view value, Deployed& deployed);
  static void read_addresses(std::string_view text, Deployed& deployed);
  static void read_command(const Node& command, Deployed& deployed);
  void note(const Node& place, const std::string& text);
  /// `paths` bear on the capacity, and are separated by spaces.
  void ignore(const Node& node, std::string_view paths);
  void join_versions();
  void join_copies();

  // See compose.cpp.
  void read_compose(const Node& document);
  [[nodiscard]] Node document_at(const Node& path);
  void read_service(const NodeEntry& entry, const Node& document);
  void read_settings(const Node& service,
                     const Node& document,
                     const std::string& origin,
                     Deployed& deployed);
  static void read_proxy_files(const Node& volumes, Deployed& deployed);
  void read_cores(const Node& service, const std::string& origin, Deployed& deployed);
  Node either(const Node& first, const Node& second, Unit unit);
  void note_override(const Node& value, const Citation& earlier, const Deployed& deployed);

  // See kubernetes.cpp.
  void read_workload(const Node& workload, const std::string& kind);
  [[nodiscard]] Node cpu_limit_of(const Node& pod, const std::vector<Node>& candidates);
  void read_environment(const Node& container, Deployed& deployed);
  [[nodiscard]] Node config_map(const Node& name, const Deployed& deployed);
  void read_volumes(const Node& volumes, Deployed& deployed);
  void read_front(const Node& service);
  void read_route(const Node& part);
  [[nodiscard]] std::vector<Deployed*> targets_of(const Node& autoscaler);
  void read_autoscaler(const Node& document, Deployed* target);
  void add_autoscaler(const Node& spec, double cores, Deployed& target);
  [[nodiscard]] std::string step_rules_text(const Node& rules, const char* usual);

  std::vector<std::string>& notes_;
  Diagnostics& diagnostics_;
  std::vector<Deployed> deployed_;
  std::vector<Source> sources_;                            // of each program
  std::map<std::string, std::vector<std::size_t>> known_;  // their indices, by name
  std::map<std::string, std::vector<Node>> others_;  // objects that refer to workloads, by kind
  std::set<std::string> ignored_;
  int followed_ = 0;  // references of include and extends
};

}  // namespace napkin::traced
