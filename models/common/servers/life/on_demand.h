// Instances that start for a request and end when they are idle: a serverless function.
//
// All hosts exist from the start. A request goes to the first running instance with room, so the
// last instances become idle and end. An instance that ends loses its memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "models/common/client/client.h"
#include "models/common/servers/life/life_keys.h"
#include "sim/component/resource.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

class OnDemand final : public HostResource {
 public:
  /// The place of one request at an instance. Requires: `has_room(index)`.
  class Place {
   public:
    Place(OnDemand& instances, std::size_t index);
    ~Place();
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

    /// The time until the instance has started.
    [[nodiscard]] Duration wait() const;

   private:
    OnDemand& instances_;
    std::size_t index_;
  };

  /// `component` is the name of the owner. Requires: `keys.on_demand`.
  OnDemand(Region& region, const std::string& component, const LifeKeys& keys);
  ~OnDemand() override;

  /// Not owned. Add the instances in the order of their addresses.
  void add(Endpoint& instance);
  void set_in_use(std::size_t index, bool is_in_use);

  /// A client that reserves a place for each request. The object must outlive its requests.
  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup);

  /// True if instance `index` can take a request that has arrived.
  [[nodiscard]] bool has_room(std::size_t index) const;

  /// True if a client would find a place.
  [[nodiscard]] bool has_room() const { return find_room(nullptr) != nullptr; }

  void count_refusal() { ++refused_; }

  /// A deployment: the next request at each instance causes a cold start.
  void replace_all(const std::optional<Law>& start_up);

  [[nodiscard]] std::int64_t running() const;

  /// Since the start of the run or the end of its warm-up.
  [[nodiscard]] std::int64_t cold_starts() const { return cold_starts_; }

  void restart_statistics() { cold_starts_ = 0; }

  [[nodiscard]] ResourceState state(Time now) const override;

 private:
  struct Instance;
  class ReservingClient;

  /// Leaves out the instances that `health` avoids, if it is not null.
  [[nodiscard]] Instance* find_room(const ServerHealth* health) const;

  /// If all instances are full, the result refuses the request. Null if all instances are down.
  [[nodiscard]] Endpoint* reserve(const ServerHealth& health);

  Kernel& kernel_;
  std::string component_;
  OnDemandKeys keys_;
  std::optional<Law> start_up_;
  RandomStream random_;
  std::vector<std::unique_ptr<Instance>> instances_;
  TimeAverage requests_;  // in progress
  std::int64_t admitted_ = 0;
  std::int64_t refused_ = 0;
  std::int64_t cold_starts_ = 0;
};

}  // namespace napkin::components
