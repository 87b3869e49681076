#include <algorithm>
#include <memory>

#include "models/components/dns/dns.h"

namespace napkin::components {

/// Calls the address that the resolver of the user has. If its keys let it leave a failed address,
/// it knows the other addresses of the name too, as a browser does.
class Dns::NameClient final : public Client {
 public:
  NameClient(const Setup& setup, Dns& dns) : Client(setup), dns_(dns) {}

  /// A caller that sets itself up asks without an operation.
  [[nodiscard]] Target& client_for(Host& caller, const Request& request) override {
    const auto found = dns_.record_of_.find(request.operation);
    if (found != dns_.record_of_.end() && &caller.region() == &region() &&
        (found->second->keeps_connections || found->second->has_aliases)) {
      if (const auto [record, address] = dns_.resolve(request);
          record != nullptr && record->keeps_connections) {
        return address->component->client_for(caller, request);
      }
    }
    return Client::client_for(caller, request);
  }

 private:
  Endpoint* choose(const Request& request, const Endpoint* avoid, Time now) override {
    if (&host().region() != &region()) {
      dns_.has_distant_callers_ = true;
      return nullptr;
    }
    const auto [record, address] = dns_.resolve(request);
    if (record == nullptr) {
      return nullptr;
    }
    Endpoint* const answer = address->server;
    const std::size_t number = dns_.number_of(*answer);
    const bool goes_on = avoid != nullptr && keys().tries_next_server();
    if (!goes_on && !health().avoids(number, now)) {
      return answer;
    }
    return next_of(*record, goes_on ? avoid : answer, *answer, request.user);
  }

  /// Each user has a fixed order of the addresses: the answer, and then the others by distance.
  Endpoint* next_of(const Record& record,
                    const Endpoint* failed,
                    Endpoint& answer,
                    std::uint64_t user) {
    std::multimap<double, Endpoint*> order{{-1, &answer}};
    for (std::size_t turn = 0; turn < record.addresses.size(); ++turn) {
      const Address& address = *record.addresses[(user + turn) % record.addresses.size()];
      if (address.server != &answer && address.server != nullptr) {
        order.emplace(address.distance, address.server);
      }
    }
    auto next =
        std::ranges::find_if(order, [failed](const auto& one) { return one.second == failed; });
    for (std::size_t left = order.size(); left > 0; --left) {
      next =
          next == order.end() || std::next(next) == order.end() ? order.begin() : std::next(next);
      if (!health().avoids(dns_.number_of(*next->second), now())) {
        return next->second;
      }
    }
    return &answer;
  }

  [[nodiscard]] std::size_t choices(const Request& request) const override {
    const Record& record = *dns_.record_of_.at(request.operation);
    return (record.has_aliases ? dns_.servers_.size() : record.addresses.size()) + 1;
  }

  [[nodiscard]] std::size_t known_servers() const override { return dns_.servers_.size(); }

  [[nodiscard]] std::size_t number_of(const Endpoint& server) const override {
    return dns_.numbers_.at(&server);
  }

  [[nodiscard]] Endpoint& server_at(std::size_t number) const override {
    return *dns_.servers_[number];
  }

  Dns& dns_;
};

std::unique_ptr<Client> Dns::make_client(const Client::Setup& setup) {
  return std::make_unique<NameClient>(setup, *this);
}

}  // namespace napkin::components
