#include <fmt/format.h>

#include "sim/random/distributions/law_support.h"

namespace napkin::laws {

namespace {

constexpr std::string_view kScaled = "scaled";

class Scaled final : public Distribution {
 public:
  Scaled(Law law, double times) : law_(std::move(law)), times_(times) {
    require_positive(kScaled, "times", times);
  }

  double sample(RandomStream& random) const override { return law_.sample(random) * times_; }

  double mean() const override { return law_.mean() * times_; }

  double variance() const override { return law_.variance() * times_ * times_; }

  double cdf(double x) const override {
    const double unscaled = x / times_;
    return is_finite(unscaled) ? law_.cdf(unscaled) : x > 0 ? 1 : 0;
  }

  double quantile(double p) const override { return law_.quantile(p) * times_; }

  std::string describe() const override {
    return fmt::format("{} {{law: {}, times: {}}}", kScaled, law_.describe(), times_);
  }

 private:
  Law law_;
  double times_;
};

const LawRegistration registration({
    .name = kScaled,
    .help = "a distribution times a factor, such as measured times on a faster processor",
    .forms = {{{{"law", LawParameter::Kind::kLaw, "the distribution"},
                {"times", LawParameter::Kind::kShape, "factor of every value"}},
               [](const LawArguments& arguments) {
                 return make<Scaled>(arguments.law("law"), arguments.number("times"));
               }}},
});

}  // namespace

}  // namespace napkin::laws
