#pragma once

#include <map>
#include <string>
#include <vector>

#include "import/traces/model.h"
#include "sim/spec/evidence_keys.h"
#include "sim/yaml/node.h"

namespace napkin::traced {

struct ScenarioOptions {
  std::string name{};
  std::vector<std::string> remarks{};  ///< for the comment at the top, one paragraph each
  /// Adds a call at the moment when a request of a user first has a core. A server span starts
  /// then.
  bool has_probe = false;
  EvidenceKeys evidence{};  ///< without its waits
};

/// A scenario that `init` has written.
struct WrittenScenario {
  std::string text{};
  /// The user's values that its parts come from, by paths such as "components.db.replicas". A part
  /// without a place, or with an absent one, has the place of its parent.
  std::map<std::string, Node> places{};
  /// Its lines with the user's settings, each with a text such as "ttl in patroni.yml:3".
  std::map<std::string, std::string> settings{};
  std::vector<std::string> guesses{};  ///< of a skeleton, the most important one first
  std::string fault{};  ///< a component with several servers, for a first experiment; may be empty
  bool has_ranges = false;
  std::vector<std::string> calls{};  ///< of a skeleton: who calls whom, and why
};

/// The scenario of a model, with the origin of each value in a comment.
[[nodiscard]] WrittenScenario scenario_text(const Requests& requests,
                                            const Facts& facts,
                                            const Model& model,
                                            const ScenarioOptions& options);

/// A scenario with the services, replicas and limits of manifests, and placeholders for the rest.
/// Adds a sentence to `notes` for the evidence that it cannot use.
[[nodiscard]] WrittenScenario skeleton_text(const std::vector<Deployed>& deployed,
                                            const std::string& name,
                                            std::vector<std::string>& notes);

/// The load of the scenario, per second. If the facts do not give it, the traced one.
[[nodiscard]] double rate_of(const Requests& requests, const Facts& facts);

/// The keys of `run` for about this number of measured requests: "warm_up: 1s, duration: 60s".
[[nodiscard]] std::string run_length(const Requests& traced,
                                     const Model& model,
                                     double rate,
                                     double requests);

}  // namespace napkin::traced
