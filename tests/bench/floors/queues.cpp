// The floor of scenarios/queueing/mm1.yaml with one server, and of scenarios/theory/fork_join.yaml
// with two: queues_floor SECONDS OPERATION SERVERS. Each request needs all servers.

#include <string>
#include <vector>

#include "tests/bench/floors/floor.h"

namespace napkin::floors {

namespace {

constexpr double kLoad = 800;   // requests per second
constexpr double kWork = 1e-3;  // seconds
constexpr double kHop = 1e-6;   // seconds, one way

enum class Stage : std::uint8_t { kArrive, kAtServers, kDone };

struct Event {
  double time = 0;
  double start = 0;
  Stage stage = Stage::kArrive;
  std::uint32_t server = 0;
};

class Queues {
 public:
  explicit Queues(std::size_t servers) : servers_(servers, Server<Event>(1)), served_(servers) {}

  void run(double seconds, std::string_view operation) {
    loop_.after(loop_.exponential(1 / kLoad), {}, Stage::kArrive);
    loop_.run(seconds, [this](const Event& event) { handle(event); });
    latencies_.print(operation);
  }

 private:
  void handle(Event event) {
    const auto serve = [this](const Event& next) {
      loop_.after(loop_.exponential(kWork), next, Stage::kDone);
    };
    switch (event.stage) {
      case Stage::kArrive:
        loop_.after(loop_.exponential(1 / kLoad), event, Stage::kArrive);
        event.start = loop_.now();
        loop_.after(kHop, event, Stage::kAtServers);
        break;
      case Stage::kAtServers:
        for (event.server = 0; event.server < servers_.size(); ++event.server) {
          servers_[event.server].enter(event, serve);
        }
        break;
      case Stage::kDone:
        servers_[event.server].leave(serve);
        // All servers keep the order of the requests, so the one that lags behind completes them.
        if (++served_[event.server] == std::ranges::min(served_)) {
          latencies_.record(loop_.now() + kHop - event.start);
        }
        break;
    }
  }

  Loop<Event> loop_;
  std::vector<Server<Event>> servers_;
  std::vector<std::int64_t> served_;
  Latencies latencies_;
};

}  // namespace

}  // namespace napkin::floors

int main(int count, char** arguments) {
  if (count != 4) {
    fmt::print(stderr, "expected three arguments; write queues_floor 2000 ask 1\n");
    return 2;
  }
  napkin::floors::Queues(std::stoul(arguments[3])).run(std::stod(arguments[1]), arguments[2]);
}
