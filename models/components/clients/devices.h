#pragma once

#include <map>       // map
#include <memory>    // unique_ptr
#include <optional>  // optional

#include "models/components/clients/clients.h"
#include "models/components/clients/watched_call.h"
#include "sim/component/operation_recorder.h"

namespace napkin::components {

/// Counts a request from start to end, also if its user disappears before that.
class Clients::Asking {
 public:
  Asking(OperationRecorder& recorder, Time intended)
      : recorder_(recorder), place_(recorder_.begin(intended)) {}

  ~Asking() {
    if (!ended_) {
      recorder_.give_up(place_);
    }
  }

  Asking(const Asking&) = delete;
  Asking& operator=(const Asking&) = delete;

  void end(Status status) {
    ended_ = true;
    recorder_.end(place_, status);
  }

 private:
  OperationRecorder& recorder_;
  OperationRecorder::Place place_;
  bool ended_ = false;
};

/// The devices of all users: they receive messages, and run the steps of `on`.
class Clients::Devices final : public Endpoint {
 public:
  explicit Devices(Clients& clients) : Endpoint(clients.host_, clients.name()), clients_(clients) {}

  void connect(const Directory& directory);

  [[nodiscard]] const Held& held() const { return *held_; }

  [[nodiscard]] const StepRunners& steps() const { return steps_; }

  void restart_counts();
  void count_lost(const FailedRequest& message);
  void add_watcher(const std::string& operation, OperationWatcher& watcher);

  std::optional<Status> absorb(const Request& request, Time arrival) override;
  std::optional<Reply> handle_at_once(const Request& request, const Packet& packet) override;
  Task<Reply> handle(const Request& request, Packet& packet) override;

 private:
  [[nodiscard]] OperationRecorder& recorder_of(OperationId operation);
  [[nodiscard]] Task<Reply> run_watched(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> run(const Request& request, Packet& packet);

  Clients& clients_;
  std::unique_ptr<Held> held_;  // null if the devices hold nothing
  StepRunners steps_;
  std::map<OperationId, OperationRecorder*> recorders_;
  std::map<OperationId, OperationWatchers> watchers_;
};

}  // namespace napkin::components
