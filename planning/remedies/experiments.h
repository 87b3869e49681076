// Finds the changes that turn a missed objective: it changes one key, and runs again with the same
// random numbers. It has no rule for a particular incident.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "planning/remedies/remedies.h"
#include "planning/remedies/side_effects.h"

namespace napkin::planning {

/// The used share of the limit of an objective: above 1 if its value misses. It also orders the
/// misses of a limit of zero, and percentiles that fall among failed requests.
[[nodiscard]] double excess_over(const ExpectationResult& objective);

/// The outcome of a variant.
struct Observation {
  std::vector<double> excess{};  ///< for each objective; empty if the variant cannot run
  std::shared_ptr<const RunResult> run{};
};

/// Runs variants. The functions may throw SearchStopped.
struct Bench {
  using Test = std::function<Observation(const std::vector<std::string>& settings)>;

  Test screen;   ///< cheap, and with the random numbers of the scenario
  Test confirm;  ///< with other ones; a missed objective now holds only if it is certainly met
  /// The likeliest further changes of a variant.
  std::function<std::vector<Remedy>(const std::vector<std::string>&, const RunResult&)> suspects{};
};

/// Confirmed changes that turn some objectives, and break none.
struct Cure {
  struct Change {
    Remedy remedy;
    std::string value;
  };

  std::vector<Change> changes{};
  std::vector<std::size_t> turned{};
  Observation confirmed{};
  std::vector<SideEffect> effects{};
  std::optional<double> extra_cost{};  ///< dollars a month, if the caller has found a price
  std::size_t variants = 0;            ///< that had run when it was confirmed

  [[nodiscard]] std::vector<std::string> settings() const;

  /// True if it removes a protection, instead of tuning it.
  [[nodiscard]] bool switches_off() const;

  /// True if it has a side effect, or weakens a guarantee.
  [[nodiscard]] bool gives_up() const;
};

/// Dollars a month; nothing if it buys something without a price.
[[nodiscard]] std::optional<double> extra_cost_of(const Cure& cure,
                                                  const Bill& before,
                                                  const Bill& after);

class Experiments {
 public:
  using Goals = std::vector<std::size_t>;

  /// `missed` are the objectives to turn, and `base` is the screen of the system as it is.
  Experiments(Bench bench, Observation base, Goals missed);

  /// Tries a large step, and then the mildest value that works with a margin. With `goes_far`, a
  /// far larger step follows even if the first one shows no gain.
  [[nodiscard]] std::optional<Cure> try_alone(const Remedy& remedy, bool goes_far = false);

  /// Adds the change that helps most, again and again, until `goals` hold. Then takes back as much
  /// as it can. Requires: the bench has `suspects`.
  [[nodiscard]] std::optional<Cure> combine(const Goals& goals);

  [[nodiscard]] std::size_t variants() const { return variants_; }

  /// True if a change worked with the first random numbers, and other ones did not confirm it.
  [[nodiscard]] bool has_unconfirmed(std::size_t goal) const;

  /// Of the changes that were not enough alone, the one that leaves least of a miss. Nothing if
  /// none halves it. Needs no further run.
  [[nodiscard]] std::optional<Remedy> best_help(std::size_t goal);

 private:
  const Observation& screen(const Cure& cure);
  [[nodiscard]] Goals turned_in(const Observation& seen) const;
  [[nodiscard]] static double harm(const Observation& seen, const Goals& goals);
  [[nodiscard]] bool has_gone_far_enough(const Observation& seen) const;
  [[nodiscard]] bool take_large_step(Cure& cure);
  [[nodiscard]] bool add_best_change(Cure& cure, const Goals& goals);
  void moderate(Cure& cure, std::size_t index);
  [[nodiscard]] std::optional<Cure> finish(const Cure& generous);

  Bench bench_;
  Goals missed_;
  std::map<std::vector<std::string>, Observation> seen_;
  const Observation& base_;
  std::vector<Remedy> helpers_;  // were not enough alone
  Goals unconfirmed_;
  std::size_t variants_ = 0;
};

}  // namespace napkin::planning
