#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "models/common/calls/tied_server.h"
#include "models/common/servers/life/heap.h"
#include "models/common/servers/life/supervisor.h"
#include "models/components/service.h"

namespace napkin::components {

/// One instance: runs the steps of all operations on its host.
class Service::Replica final : public TiedServer {
 public:
  Replica(Service& service, Host& host);

  /// `number` is different for all replicas, in all regions.
  void connect(const Directory& directory, std::uint64_t number);

  Task<Reply> handle(const Request& request, Packet& packet) override;

  [[nodiscard]] Caller::Counts calls() const { return steps_.calls(); }

  [[nodiscard]] const StepRunners& steps() const { return steps_; }

  [[nodiscard]] Held& held() const { return *held_; }

  /// Null without a limit.
  [[nodiscard]] MemoryLimit* memory() const { return memory_.get(); }

  void restart_counts();

 private:
  Task<Reply> run_in_memory(const Request& request, Packet& packet);
  Task<Reply> run_on_demand(const Request& request, Packet& packet);

  bool has_only_steps_;
  StepRunners steps_;
  Service& service_;
  std::unique_ptr<Held> held_;  // null if it holds nothing
  std::shared_ptr<MemoryLimit> memory_;
  std::shared_ptr<GarbageCollector> collector_;
};

}  // namespace napkin::components
