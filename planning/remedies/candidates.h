#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planning/judgement.h"
#include "sim/model/system_model.h"
#include "sim/schema/key_class.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// A change of one key that may help a system to meet its objectives.
struct Candidate {
  /// Who has chosen the present value. A change of an earlier one is the likelier advice.
  enum class Author : std::uint8_t { kUser, kProduct, kDefault, kNobody };

  std::string path;                 ///< as for `--set`
  std::vector<std::string> values;  ///< the mildest first
  std::string relieves;             ///< "web.cores", "retries", "timeouts"
  bool has_price = true;            ///< false for bandwidth, which the cost of machines leaves out
  bool is_hardware = false;         ///< it costs money, and a larger value never hurts
  bool is_of_cause = false;         ///< else it only might help
  std::map<std::string, std::vector<std::string>>
      companions{};  ///< by the setting that they go with

  bool is_of_busy_resource = false;
  std::vector<std::string> further{};  ///< values beyond the last one, if that helps too little
  double weight = 0;                   ///< how much the facts of the run speak for it
  KeyClass key_class = KeyClass::kCapacity;
  std::string key{};      ///< differs from `path` if that is a parameter
  std::string present{};  ///< the value; empty if the key is absent
  std::string word{};     ///< the product's own name for the key
  std::string risk{};
  std::string slows_copy_of{};  ///< a store; empty for any other change
  bool weakens = false;         ///< the risk is certain
  std::string advised{};        ///< the value that the cause of the run proposes; may be empty
  bool is_in_chain = false;  ///< one of the timeouts or retries on a path, which act only together
  bool is_of_decision = false;  ///< one of the keys behind what has held or refused the victims
  Author author = Author::kDefault;
  bool is_on_path = false;  ///< of the victims
  bool grows = false;       ///< its values are multiples of the present one

  /// True if the user wrote it on the victims' path, so that no weight may refuse it.
  [[nodiscard]] bool is_owed_a_run() const { return author == Author::kUser && is_on_path; }

  /// The change to `value`, with its companions.
  [[nodiscard]] std::vector<std::string> settings(const std::string& value) const;
};

/// The instances that can stand in for each other, and their key, which may be empty. A balancer or
/// a push server has no data, so each one counts.
[[nodiscard]] Fact<std::int64_t> copies_of(const ComponentModel& component);

/// Gives each further copy of a queue or a key-value store the server that it needs.
void add_servers_for_copies(const ComponentModel& component, Candidate& copies);

/// The candidate whose largest value is that of a setting such as "web.replicas=9".
[[nodiscard]] Candidate hardware_for(const SystemModel& model, const std::string& setting);

/// More of the resources that a shortfall has found busy, and of the parts whose loss hurts.
/// `calm` is the run without a failure.
[[nodiscard]] std::vector<Candidate> capacities_for(const ScenarioPlan& plan,
                                                    const Shortfall& shortfall,
                                                    const RunResult& calm);

}  // namespace napkin::planning
