#include "models/components/service_replica.h"

#include "models/common/servers/life/on_demand.h"
#include "sim/net/call.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

namespace {

Task<Reply> answer_with_error(Host& host) {
  co_return host.answer_with_error();
}

}  // namespace

Service::Replica::Replica(Service& service, Host& host)
    : TiedServer(host, host.name()), service_(service) {
  const LifeKeys& life = service.options_.life;
  has_only_steps_ = !life.memory && !life.gc && !life.on_demand;
  if (life.memory) {
    memory_ = std::make_shared<MemoryLimit>(host, *life.memory);
  }
  if (life.memory && life.memory->per_request > 0) {
    host.resources().push_back(memory_);
  }
  if (life.gc) {
    collector_ = std::make_shared<GarbageCollector>(host, *life.gc);
    host.resources().push_back(collector_);
  }
}

void Service::Replica::connect(const Directory& directory, std::uint64_t number) {
  if (!service_.options_.holds.empty()) {
    held_ = std::make_unique<HeldInMemory>(service_.options_.holds, host(), number, directory);
  }
  steps_.connect(host(), held_.get(), service_.programs_, directory);
}

Task<Reply> Service::Replica::handle(const Request& request, Packet& packet) {
  if (host().error_status != 0) [[unlikely]] {
    return answer_with_error(host());
  }
  if (has_only_steps_) [[likely]] {
    return steps_.run(request, packet);
  }
  return service_.on_demand_ ? run_on_demand(request, packet) : run_in_memory(request, packet);
}

Task<Reply> Service::Replica::run_in_memory(const Request& request, Packet& packet) {
  const MemoryLimit::Share share(memory_.get());
  Reply reply = co_await steps_.run(request, packet);
  if (collector_) {
    collector_->allocate();
  }
  co_return reply;
}

Task<Reply> Service::Replica::run_on_demand(const Request& request, Packet& packet) {
  OnDemand& instances = *service_.on_demand_;
  if (!instances.has_room(index())) {
    // One-way messages keep no reservation, so several of them may arrive for one place.
    if (instances.has_room()) {
      co_return co_await Call(host(), service_, request);
    }
    instances.count_refusal();
    host().mark(request.trace, kByRateLimit);
    co_return Reply::failed(Status::kRateLimited);
  }
  const OnDemand::Place place(instances, index());
  if (const Duration wait = place.wait(); wait > Duration::zero()) {
    const Time since = host().kernel().now();
    co_await host().sleep(wait);
    host().note(request.trace, TimeCause::kWaiting, since);
  }
  co_return co_await run_in_memory(request, packet);
}

void Service::Replica::restart_counts() {
  steps_.restart_statistics();
  if (held_) {
    held_->restart_statistics();
  }
}

void declare(Measures<Service>& measures) {
  measures
      .ratio("attempts",
             [](const Service& service, std::size_t replica) {
               const Caller::Counts counts = service.replicas_[replica]->calls();
               return Reading(counts.attempts, counts.requests);
             })
      .unit(QuantityKind::kNumber, "per request")
      .of_run(1)
      .help("messages sent for each request: one, and one for each retry");
  // A reading of size 0 is left out of the results.
  measures
      .total("restarts",
             "restarts",
             [](const Service& service, std::size_t replica) {
               const Supervisor* const supervisor = service.supervisor_of(replica);
               return supervisor == nullptr ? Reading(0.0, 0.0) : Reading(supervisor->restarts());
             })
      .direction(Direction::kLowerIsBetter)
      .of_run(0)
      .help("restarts in place of replicas with keys such as start_up, liveness or memory");
  measures
      .total("cold_starts",
             "starts",
             [](const Service& service) {
               return service.on_demand_ ? Reading(service.on_demand_->cold_starts())
                                         : Reading(0.0, 0.0);
             })
      .direction(Direction::kLowerIsBetter)
      .of_run(0)
      .help("with on_demand: replicas that started for a request");
  measures
      .level("running",
             "replicas",
             [](const Service& service) {
               return service.on_demand_ ? Reading(service.on_demand_->running())
                                         : Reading(0.0, 0.0);
             })
      .over_time()
      .help("with on_demand: replicas that run");
}

}  // namespace napkin::components
