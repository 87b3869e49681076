// The floor of scenarios/first/three_tier.yaml: three_tier_floor SECONDS

#include <string>

#include "tests/bench/floors/floor.h"

namespace napkin::floors {

namespace {

constexpr double kLoad = 450;    // requests per second
constexpr double kHop = 250e-6;  // seconds, one way

enum class Stage : std::uint8_t {
  kArrive,
  kAtFront,
  kFrontDone,
  kAtWeb,
  kWebDone,
  kAtRows,
  kRowsDone,
  kBackAtFront,
};

struct Event {
  double time = 0;
  double start = 0;
  Stage stage = Stage::kArrive;
  bool edits = false;
  std::uint32_t web = 0;
};

class Shop {
 public:
  void run(double seconds) {
    loop_.after(loop_.exponential(1 / kLoad), {}, Stage::kArrive);
    loop_.run(seconds, [this](const Event& event) { handle(event); });
    views_.print("view");
    edits_.print("edit");
  }

 private:
  void handle(Event event) {
    const auto serve = [this](const Event& next) { start_work(next); };
    switch (event.stage) {
      case Stage::kArrive:
        loop_.after(loop_.exponential(1 / kLoad), event, Stage::kArrive);
        event.start = loop_.now();
        event.edits = loop_.uniform() < 0.1;
        loop_.after(kHop, event, Stage::kAtFront);
        break;
      case Stage::kAtFront:
        front_.enter(event, serve);
        break;
      case Stage::kFrontDone:
        front_.leave(serve);
        event.web = static_cast<std::uint32_t>(std::ranges::min_element(connections_) -
                                               connections_.begin());
        ++connections_[event.web];
        loop_.after(kHop, event, Stage::kAtWeb);
        break;
      case Stage::kAtWeb:
        web_[event.web].enter(event, serve);
        break;
      case Stage::kWebDone:
        web_[event.web].leave(serve);
        loop_.after(kHop, event, Stage::kAtRows);
        break;
      case Stage::kAtRows:
        rows_.enter(event, serve);
        break;
      case Stage::kRowsDone:
        rows_.leave(serve);
        loop_.after(2 * kHop, event, Stage::kBackAtFront);
        break;
      case Stage::kBackAtFront:
        --connections_[event.web];
        (event.edits ? edits_ : views_).record(loop_.now() + kHop - event.start);
        break;
    }
  }

  void start_work(const Event& event) {
    if (event.stage == Stage::kAtFront) {
      loop_.after(20e-6, event, Stage::kFrontDone);
    } else if (event.stage == Stage::kAtWeb) {
      loop_.after(loop_.exponential(event.edits ? 5e-3 : 3e-3), event, Stage::kWebDone);
    } else {
      loop_.after(loop_.exponential(event.edits ? 8e-3 : 4e-3), event, Stage::kRowsDone);
    }
  }

  using Cores = Server<Event>;

  Loop<Event> loop_;
  Cores front_{4};
  std::array<Cores, 4> web_{Cores(2), Cores(2), Cores(2), Cores(2)};
  Cores rows_{4};
  std::array<int, 4> connections_{};
  Latencies views_;
  Latencies edits_;
};

}  // namespace

}  // namespace napkin::floors

int main(int count, char** arguments) {
  napkin::floors::Shop().run(count > 1 ? std::stod(arguments[1]) : 4000);
}
