// The facts that traces lack: CPU time, threads, replicas, pools and the sampling ratio.
//
// A facts file overrides the answers of Prometheus. These override manifests, and manifests
// override the conclusions from the traces. A fact without a source stays unknown, and so does one
// with two candidates.
#pragma once

#include <cstddef>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "import/formats/manifests.h"
#include "import/traces/cpu_trend.h"
#include "import/traces/requests.h"

namespace napkin::traced {

/// The value of a fact that the user has answered with `none`.
inline constexpr double kNoLimit = std::numeric_limits<double>::infinity();

struct Fact {
  std::optional<double> value{};
  std::string origin{};  ///< "compose.yaml:12"
  Node place{};          ///< of the value; absent for a conclusion from the traces

  /// Takes a further candidate. If it differs, the fact is open, and `origin` names both.
  void offer(const Fact& other, double tolerance = 1e-6);

  /// Known, and not `none`.
  [[nodiscard]] bool limits() const { return value && *value != kNoLimit; }
};

struct ComponentFacts {
  Fact cpu_seconds{};  ///< of all replicas together, in the recorded time
  Fact threads{};      ///< of a replica, like the following two
  Fact cores{};
  Fact workers{};  ///< messages in progress at once
  Fact replicas{};
  Fact places{};  ///< requests that can be in its waits at once
  Fact ttl{};     ///< of a cache, in nanoseconds
  Fact keys{};    ///< that the requests to a cache can have

  std::map<std::size_t, Fact> pools{};  ///< connections of a replica, by callee
  std::optional<bool> is_blocking{};    ///< a request keeps its thread while it waits
  bool is_unlimited = false;            ///< the user declares that it is never the limit
  std::string machine{};
  std::optional<Deployed> deployed{};
  std::vector<CpuPoint> cpu_points{};  ///< its CPU time at several loads
  std::string cpu_points_origin{};

  /// A balancer applies the readiness probe.
  [[nodiscard]] bool has_balancer() const {
    return deployed && deployed->probe && replicas.value > 1;
  }
};

struct Facts {
  Fact sampling{};                         ///< the share of the requests that are traced
  Fact load{};                             ///< requests of users per second, instead of `sampling`
  Fact latency_limit{};                    ///< of p99, in nanoseconds
  std::map<std::string, Fact> machines{};  ///< cores by name
  std::vector<ComponentFacts> components{};  ///< in the order of the traced components
  std::vector<std::string> notes{};

  /// The requests of users per second; nothing if the facts do not give them.
  [[nodiscard]] std::optional<double> rate(const Requests& requests) const;

  /// The cores that one replica can use; nothing if they are unknown.
  [[nodiscard]] std::optional<double> usable_cores(std::size_t component, Role role) const;
};

/// Reads facts files, manifests and answers of Prometheus, in any order. Throws ScenarioError.
[[nodiscard]] Facts read_facts(const std::vector<std::string>& paths, const Requests& requests);

/// Reads only manifests, for a scenario without traces. Throws ScenarioError.
[[nodiscard]] std::vector<Deployed> read_deployed(const std::vector<std::string>& paths,
                                                  std::vector<std::string>& notes);

}  // namespace napkin::traced
