#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/component/component.h"

namespace napkin {

/// Measures how fast a stretch uses the stocks of the components, and advances them over a jump.
class StretchStocks {
 public:
  /// The components must outlive it.
  explicit StretchStocks(const std::vector<std::unique_ptr<Component>>& components)
      : components_(components) {}

  /// The components with a stock that is the rest of a change.
  [[nodiscard]] std::set<std::string> advancing_changes(Time now) const;

  void begin(Time now);
  void end(Time now);

  /// A jump ends well before a stock could, so that further stretches find the time of its end.
  /// That time is still an estimate, so it must not come before the date `exact_until`.
  void limit_jump(Time exact_until, JumpLimit& limit) const;

  /// The shortest time in which a stock that shrinks would have used as much as it once had.
  [[nodiscard]] Duration shortest_life(Duration stretch) const;

  void skip(const Jump& jump) const;

 private:
  using Stocks = std::vector<std::vector<Stock>>;  // by component

  [[nodiscard]] Stocks read(Time now) const;
  [[nodiscard]] std::vector<double> uses_of(std::size_t component) const;

  const std::vector<std::unique_ptr<Component>>& components_;
  Stocks first_;
  Stocks last_;
  std::map<std::pair<std::size_t, std::string_view>, double> most_left_;  // by component and name
};

}  // namespace napkin
