#pragma once

#include <cstdint>  // int64_t, uint64_t
#include <memory>   // unique_ptr
#include <string>   // string
#include <vector>   // vector

#include "models/common/client/probe.h"
#include "models/common/servers/health_check.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"

namespace napkin::components {

/// A name with an address in several places. Callers send their requests straight to the address
/// that their resolver has cached.
///
/// The name server checks the places. A resolver keeps its answer for the time to live, so a caller
/// goes on calling a dead place until this time is over. A lookup takes no time.
class Dns final : public Component {
 public:
  static constexpr std::string_view kKind = "dns";

  enum class Answer : std::uint8_t { kNearest, kWeighted };

  struct Options {
    std::vector<CallReference> to;
    Answer answer = Answer::kNearest;
    std::vector<std::int64_t> weights;
    Duration ttl{0};
    std::int64_t resolvers = 1;
    HealthCheckKeys check;
  };

  [[nodiscard]] static Profile profile(const Options& options);

  Dns(const ComponentContext& context, const Options& options);
  ~Dns() override;

  void connect(const Directory& directory) override;
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void report_warnings(std::vector<std::string>& warnings) const override;

 private:
  friend void declare(Measures<Dns>& measures);

  struct Address {
    Endpoint* server = nullptr;
    double distance = 0;  ///< mean latency from here, in nanoseconds
    double weight = 1;    ///< its share of the weight of its place
    bool is_up = true;    ///< by its health checks
  };

  struct Resolver {
    Address* answer = nullptr;  ///< null: it was never asked
    Time expires{0};
  };

  [[nodiscard]] Address& choose();
  [[nodiscard]] bool fails_open() const;
  void on_check(Address& address, bool is_up);

  Options options_;
  RandomStream random_;
  std::vector<Address> addresses_;
  std::vector<Resolver> resolvers_;
  std::unique_ptr<HealthChecker> checker_;
  std::int64_t lookups_ = 0;
  bool has_distant_callers_ = false;
};

void declare(Declaration<Dns::Options>& keys);

}  // namespace napkin::components
