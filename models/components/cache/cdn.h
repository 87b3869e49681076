#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "models/components/cache/cache.h"

namespace napkin::components {

/// A content delivery network: a read-through cache of a provider, with an edge wherever it has
/// callers. An edge has no cores to count, and no fault of a zone or region hits it.
class Cdn final : public Cache {
 public:
  static constexpr std::string_view kKind = "cdn";
  static constexpr std::string_view kSynonyms = "akamai fastly cloudflare";
  static constexpr Site kSite = Site::kNearCallers;

  struct Options {
    CallReference origin;
    CallTimeout timeout;
    bool streams = false;
    std::int64_t memory = 1;
    Duration ttl{0};
    std::optional<Duration> stale_for;
    std::optional<Duration> error_ttl;
    std::optional<WarmKeys> warm;
    std::optional<double> hit_ratio;
    std::optional<double> bandwidth;
    double transfer_price = 0;
  };

  [[nodiscard]] static Profile profile(const Options& options);

  Cdn(const ComponentContext& context, const Options& options);

 private:
  friend void declare(Measures<Cdn>& measures);

  double transfer_price_;
};

void declare(Declaration<Cdn::Options>& keys);
void declare(Actions<Cdn>& actions);

}  // namespace napkin::components
