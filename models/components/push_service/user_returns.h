#pragma once

#include <compare>
#include <cstdint>  // uint64_t
#include <functional>
#include <queue>
#include <string>  // string
#include <vector>  // vector

#include "models/common/calls/caller.h"
#include "sim/kernel/event.h"
#include "sim/net/call.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// How users connect to a push service.
class PushConnect {
 public:
  /// `phones` stands for the devices of all users. After its last retry, a device waits for
  /// `pause`.
  PushConnect(
      Host& phones, CallTarget service, const ClientKeys& keys, Law pause, RandomStream random);

  [[nodiscard]] Host& phones() const { return phones_; }

  /// Tries until the user is connected.
  Task<void> connect(std::uint64_t user);

 private:
  Host& phones_;
  Duration timeout_;
  Law pause_;
  RandomStream random_;
  Caller caller_;
};

/// Disconnected users connect again, one by one.
///
/// Keeps one pending event; later returns wait in a heap.
class UserReturns final : public Event {
 public:
  struct Return {
    Time at;
    std::uint64_t user;

    friend auto operator<=>(const Return&, const Return&) = default;
  };

  explicit UserReturns(PushConnect& connect) : connect_(connect) {}

  ~UserReturns();

  void add(const std::vector<Return>& returns);

  void run() override;
  [[nodiscard]] std::string describe() const override;

 private:
  void schedule();

  PushConnect& connect_;
  std::priority_queue<Return, std::vector<Return>, std::greater<>> returns_;
};

/// Long polling: the devices receive the reply to a request for messages, and ask again at once.
class PollingDevices final : public Endpoint {
 public:
  explicit PollingDevices(PushConnect& connect)
      : Endpoint(connect.phones(), connect.phones().name()), connect_(connect) {}

  Task<Reply> handle(const Request& request, Packet& packet) override {
    packet.reply_early(Reply{});
    co_await connect_.connect(request.user);
    co_return Reply{};
  }

 private:
  PushConnect& connect_;
};

}  // namespace napkin::components
