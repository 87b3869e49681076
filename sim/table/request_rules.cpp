#include "sim/table/request_rules.h"

#include <algorithm>

#include "sim/base/units.h"

namespace napkin {

bool is_failed_status(int status) {
  return status < 100 || status >= 499 || status == 408 || status == 429 || status == 444 ||
         status == 460;
}

bool is_failed_grpc_status(std::string_view status) {
  return !status.empty() &&
         is_among(status,
                  "1 2 4 8 12 13 14 15 Canceled Unknown DeadlineExceeded ResourceExhausted "
                  "Unimplemented Internal Unavailable DataLoss");
}

bool opens_connection(std::string_view method, int status) {
  return status == 101 || method == "CONNECT";
}

bool is_agent_of_probe(std::string_view agent) {
  constexpr std::string_view kProbes[] = {"kube-probe",
                                          "ELB-HealthChecker",
                                          "GoogleHC",
                                          "Prometheus",
                                          "Envoy/HC",
                                          "Consul Health Check"};
  return std::ranges::any_of(kProbes, [agent](std::string_view probe) {
    return agent.starts_with(probe) &&
           (agent == probe || agent.find_first_of("/\"\\|}", probe.size()) == probe.size());
  });
}

}  // namespace napkin
