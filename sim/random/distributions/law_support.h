#pragma once

#include <cstddef>           // size_t
#include <initializer_list>  // initializer_list
#include <limits>            // numeric_limits
#include <memory>            // make_shared
#include <string>            // string
#include <string_view>       // string_view
#include <tuple>             // apply, tuple
#include <utility>           // forward, pair
#include <vector>            // vector

#include "sim/random/law_registry.h"
#include "sim/random/laws.h"
#include "sim/random/math.h"

/// Helpers for distributions: checks that name the parameter, and descriptions.
namespace napkin::laws {

inline constexpr double kInfinity = std::numeric_limits<double>::infinity();

/// (e^x - 1) / x, which is 1 at 0.
[[nodiscard]] inline double growth(double x) {
  return x == 0 ? 1 : math::expm1(x) / x;
}

/// "law: parameter is value; allowed: range", as a LawError.
[[noreturn]] void refuse(std::string_view law,
                         std::string_view parameter,
                         double value,
                         std::string_view allowed);

/// Throws LawError unless `good`. Write conditions that are false for NaN.
inline void require(bool good,
                    std::string_view law,
                    std::string_view parameter,
                    double value,
                    std::string_view allowed) {
  if (!good) {
    refuse(law, parameter, value, allowed);
  }
}

[[nodiscard]] bool is_finite(double value);

/// Throws LawError unless the value is finite.
void require_finite(std::string_view law, std::string_view parameter, double value);

/// Throws LawError unless the value is finite and above zero.
void require_positive(std::string_view law, std::string_view parameter, double value);

/// "name {key: value, key: value}", each value with the fewest digits that identify it.
[[nodiscard]] std::string describe_law(
    std::string_view name, std::initializer_list<std::pair<std::string_view, double>> parameters);

/// "name {key: [first values ...]}".
[[nodiscard]] std::string describe_list(std::string_view name,
                                        std::string_view key,
                                        const std::vector<double>& values);

/// Refuses a list of another length than `length`, an empty one, one with negative or infinite
/// entries, and one of zeros only.
void require_weights(std::string_view law, const std::vector<double>& weights, std::size_t length);

/// Requires exactly two percentiles above 0 that grow in level and value; refuses all others.
void require_growing(std::string_view law, Percentile low, Percentile high);

/// The form of a law through two percentiles, the lower level first. Refuses any other number of
/// them.
[[nodiscard]] LawForm form_of_percentiles(std::string_view name,
                                          Law (*law)(Percentile low, Percentile high));

/// The one percentile that was written; refuses any other number of them.
[[nodiscard]] Percentile one_percentile(std::string_view law, const LawArguments& arguments);

/// "p99.9".
[[nodiscard]] std::string name_of(Percentile percentile);

// The parameters that many laws have.
inline constexpr LawParameter kMean{"mean", LawParameter::Kind::kValue, "the mean"};
inline constexpr LawParameter kCv{
    "cv", LawParameter::Kind::kShape, "coefficient of variation: standard deviation by mean"};
inline constexpr LawParameter kPercentiles{
    "p50", LawParameter::Kind::kPercentiles, "percentiles: a share p of all draws is at most this"};
inline constexpr LawParameter kWeights{
    "weights", LawParameter::Kind::kWeights, "the share of each, in any scale"};

/// The form of a law that takes the numbers of the parameters, in their order.
template <typename... Numbers>
[[nodiscard]] LawForm form(std::vector<LawParameter> parameters, Law (*law)(Numbers...)) {
  return {parameters, [parameters, law](const LawArguments& arguments) {
            auto next = parameters.begin();
            const auto number = [&] { return arguments.number((next++)->name); };
            return std::apply(law, std::tuple<Numbers...>{static_cast<Numbers>(number())...});
          }};
}

template <typename LawType, typename... Arguments>
[[nodiscard]] Law make(Arguments&&... arguments) {
  return Law(std::make_shared<const LawType>(std::forward<Arguments>(arguments)...));
}

}  // namespace napkin::laws
