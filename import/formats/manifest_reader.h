// The reader behind manifests.h. Its parts for Compose and for Kubernetes have a file each.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/configs/config_words.h"
#include "import/configs/container.h"
#include "import/configs/syntaxes.h"
#include "import/formats/manifests.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

/// Makes the replicas and the settings of `other` those of `kept`, and clears its name.
void absorb(Deployed& kept, Deployed& other);

/// `web` for `web-2`.
[[nodiscard]] std::string stem_of(const std::string& name);

/// Clears the names of the programs that become a part of another one.
void join_stores(std::vector<Deployed>& all, std::vector<std::string>& notes);

/// The value at a path such as "spec.replicas"; absent if there is none.
[[nodiscard]] inline Node at_path(Node node, std::string_view path) {
  while (node && !path.empty()) {
    node = node.at(take_until(path, "."));
  }
  return node;
}

[[nodiscard]] inline bool is_in_space(const Node& object, const Deployed& deployed) {
  const std::string space = at_path(object, "metadata.namespace").text();
  return space.empty() || deployed.space.empty() || space == deployed.space;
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
  ManifestReader(GivenFiles& given, std::vector<std::string>& notes, Diagnostics& diagnostics)
      : given_(given), notes_(notes), diagnostics_(diagnostics) {}

  /// `kind` stands in if the document has none, as in the lists of the API.
  void read(const Node& document, std::string kind = "");

  [[nodiscard]] std::vector<Deployed> finish(const std::vector<LooseConfig>& configs);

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
    std::vector<Node> further{};      // the other containers of its pod, also the init containers
    Container contents{};             // of the main one
    std::vector<Container> others{};  // of the further ones
    bool has_own_files = false;       // with the configuration of its product
  };

  /// Nothing for a variable without a default, and after a mistake.
  std::optional<double> number(const Node& node, Unit unit = Unit::kWhole);
  /// The program of this name and identity, which may be new.
  Deployed& named(const Citation& name, const Identity& identity);
  [[nodiscard]] Source& source_of(const Deployed& deployed);
  /// A value of a manifest, with its place.
  [[nodiscard]] ConfigText text_of(const Node& value) const;
  /// A list of words keeps the line of each.
  [[nodiscard]] ConfigText command_of(const std::vector<Node>& parts) const;
  void note_other_kinds();
  void note(const Node& place, const std::string& text);
  /// `paths` bear on the capacity, and are separated by spaces.
  void ignore(const Node& node, std::string_view paths);
  void join_versions();

  // See program_settings.cpp.
  void read_configurations(const std::vector<LooseConfig>& configs);
  void recognise(Deployed& deployed);
  void configure(Deployed& deployed);
  void place(const std::vector<LooseConfig>& configs);
  Deployed& program_for(const ConfigText& file, const ConfigSyntax& syntax, std::size_t first);
  void draw_conclusions(Deployed& deployed);

  // See compose.cpp.
  void read_compose(const Node& document);
  [[nodiscard]] Node document_at(const Node& path);
  void read_service(const NodeEntry& entry, const Node& document);
  void read_settings(const Node& service,
                     const Node& document,
                     const std::string& origin,
                     Deployed& deployed);
  void read_network(const Node& service, Deployed& deployed);
  void read_ports(const Node& service, Deployed& deployed);
  void add_labelled_routes();
  void read_cores(const Node& service, const std::string& origin, Deployed& deployed);
  Node either(const Node& first, const Node& second, Unit unit);
  void note_override(const Node& value, const Citation& earlier, const Deployed& deployed);

  // See compose_container.cpp.
  [[nodiscard]] std::string with_variables(const Node& node);
  [[nodiscard]] const std::vector<EnvironmentVariable>& variables_beside(const Node& node);
  /// Empty, after a note, if the file lies outside the given folder.
  [[nodiscard]] std::string path_of(const Node& place, const std::string& written);
  void read_container(const Node& service, const Node& document, Container& into);
  void read_variables(const Node& service, Container& into);
  void read_mounted(const Node& service, const Node& document, Container& into);

  // See pod_container.cpp.
  [[nodiscard]] Node data_of(const std::string& kind, const Node& name, const Deployed& deployed);
  [[nodiscard]] Container contents_of(const Node& container, const Deployed& deployed);
  void read_volumes(const Node& container, const Deployed& deployed, Container& into);
  void read_life(const Node& pod, const Node& container, Deployed& deployed);

  // See kubernetes.cpp.
  void read_workload(const Node& workload, const std::string& kind);
  [[nodiscard]] Node cpu_limit_of(const Node& pod, const std::vector<Node>& candidates);
  void read_front(const Node& service);
  void add_entrance(const Node& object, const Node& service, const Entrance& entrance);
  void read_ingress(const Node& ingress, const Node& part);
  void read_route(const Node& route);
  [[nodiscard]] std::vector<Deployed*> targets_of(const Node& autoscaler);
  void read_strategy(const Node& strategy, Deployed& deployed);
  void read_autoscaler(const Node& document, Deployed* target);
  void add_autoscaler(const Node& spec, double cores, Deployed& target);
  [[nodiscard]] std::string step_rules_text(const Node& rules, const char* usual);

  GivenFiles& given_;
  std::vector<std::string>& notes_;
  Diagnostics& diagnostics_;
  std::vector<Deployed> deployed_;
  std::vector<Source> sources_;                            // of each program
  std::map<std::string, std::vector<std::size_t>> known_;  // their indices, by name
  std::map<std::string, std::vector<Node>> others_;  // objects that refer to workloads, by kind
  std::set<std::string> ignored_;
  std::map<std::string, std::vector<EnvironmentVariable>> variables_;  // of Compose, by folder
  int followed_ = 0;  // references of include and extends
};

}  // namespace napkin::traced
