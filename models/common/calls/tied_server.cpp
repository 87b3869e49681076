#include "models/common/calls/tied_server.h"

#include <utility>

#include "models/algorithms/queue/deduplication_window.h"
#include "sim/net/call.h"
#include "sim/station/signal.h"

namespace napkin::components {

class TiedServer::Port final : public Endpoint, private BusyListener {
 public:
  explicit Port(TiedServer& server) : Endpoint(server.host(), server.address()), server_(server) {
    host().cores().add_listener(*this);
  }

  Task<Reply> handle(const Request& request, Packet& packet) override {
    const auto& tied = request.content.as<TiedRequest>();
    const Time arrived = host().kernel().now();
    if (tied.other == nullptr) {
      dropped_.first_sight(tied.number, arrived);
      changed_.notify();
      co_return Reply{};
    }
    while (!is_dropped(tied) && !has_free_core() && host().kernel().now() < request.deadline) {
      if (host().kernel().now() == arrived) {
        host().mark(request.trace, kByCores);
      }
      co_await changed_.wait(host().tasks(), request.deadline);
    }
    host().note(request.trace, kByCores, arrived);
    if (is_dropped(tied)) {
      co_return Reply::failed(Status::kRejected);
    }
    post(host(),
         *tied.other,
         {.operation = request.operation,
          .bytes = kDropBytes,
          .content = Content::of(TiedRequest{.number = tied.number})});
    const Reply reply = co_await server_.handle(tied.request, packet);
    server_.count_background(tied.request.operation, reply.status, host().kernel().now() - arrived);
    co_return reply;
  }

 private:
  static constexpr std::uint32_t kDropBytes = 100;

  [[nodiscard]] bool is_dropped(const TiedRequest& tied) const {
    return dropped_.contains(tied.number, host().kernel().now());
  }

  [[nodiscard]] bool has_free_core() const {
    return host().cores().jobs() < host().cores().servers();
  }

  void busy_changed(std::int64_t change) override {
    if (change < 0) {
      changed_.notify();
    }
  }

  TiedServer& server_;
  algorithms::DeduplicationWindow dropped_{{.window = 1min}};
  Signal changed_;  // a core may be free, or the other server has begun
};

TiedServer::TiedServer(Host& host, std::string address) : Endpoint(host, std::move(address)) {}

TiedServer::~TiedServer() = default;

bool TiedServer::are_behind(const Component& component) {
  return !component.endpoints().empty() &&
         dynamic_cast<const TiedServer*>(component.endpoints().front()) != nullptr;
}

Endpoint& TiedServer::port_of(Endpoint& server) {
  auto& tied = static_cast<TiedServer&>(server);
  if (!tied.port_) {
    tied.port_ = std::make_unique<Port>(tied);
  }
  return *tied.port_;
}

}  // namespace napkin::components
