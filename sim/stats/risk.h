// The harm of a known gap: what can be worse in a real system than in a run, because napkin leaves
// something out. docs/method.md says how it is weighed against an objective.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin {

struct Risk {
  static constexpr std::string_view kOutage = "outage";
  static constexpr std::string_view kLatency = "latency";
  static constexpr std::string_view kCapacity = "capacity";  ///< all but the measures of wrong data
  static constexpr std::string_view kAnything = "anything";

  /// These are the words above, names of measures such as "lost", or the texts of objectives.
  std::vector<std::string> worsens{};
  std::string effect{};     ///< This clause says what could happen.
  std::string component{};  ///< Only objectives that depend on it are at risk; empty means all.
  // Without seconds, times and amount, the size of the harm is unknown, so no margin is enough.
  double seconds = 0;    ///< An outage or a latency is longer by this time.
  double times = 1;      ///< The failures, the latency or a named measure grow by this factor.
  double share = 1;      ///< An outage hits this share of the requests.
  double amount = 0;     ///< A named measure is worse by this much, in its own unit.
  std::string remedy{};  ///< The edit or the fact that would decide, as an imperative clause.
  std::string name{};    ///< It accepts a limitation of a model; other gaps go by their code.
  bool only_lengthens = false;  ///< It makes an outage longer, and causes none.
  bool is_unknown = false;  ///< The harm depends on an input that napkin lacks, so it is a doubt.

  friend bool operator==(const Risk&, const Risk&) = default;
};

/// The names of the limitations that a model raises in its code, and not by a condition in a file.
inline constexpr std::string_view kOutlivedBalancer = "outlived_balancer";
inline constexpr std::string_view kLastingHits = "lasting_hits";
inline constexpr std::string_view kGapsInCode[] = {kOutlivedBalancer, kLastingHits};

}  // namespace napkin
