// The client of a cache: it chooses the server by the key of a request.
#include <memory>
#include <vector>

#include "models/components/cache/cache.h"

namespace napkin::components {

class Cache::KeyClient final : public Client {
 public:
  KeyClient(const Setup& setup, Cache& cache) : Client(setup), cache_(cache), map_(cache.map_) {}

 private:
  /// The owner of the key, or the next preferred server that is believed to be up. A retry alone
  /// does not move a key to another server.
  Endpoint* choose(const Request& request, const Endpoint* avoid, Time now) override {
    if (map_.copies > 1 && request.operation == cache_.get_) {
      if (Endpoint* const keeper = keeper_for_read(request.key, avoid, now)) {
        return keeper;
      }
    }
    const std::size_t owner = map_.placement.owner(request.key);
    if (!health().avoids(owner, now)) [[likely]] {
      return map_.servers[owner];
    }
    std::vector<algorithms::NodeId> preference(map_.placement.members());
    preference.resize(map_.placement.owners(request.key, preference));
    for (const algorithms::NodeId server : preference) {
      if (!health().avoids(algorithms::number_of(server), now)) {
        return map_.servers[algorithms::number_of(server)];
      }
    }
    return keys().probes_in_background() ? map_.servers[owner] : nullptr;
  }

  /// A random one of the servers that keep the object; null if the client avoids all of them.
  Endpoint* keeper_for_read(std::uint64_t key, const Endpoint* avoid, Time now) {
    const CacheMap::Keepers keepers(map_, key);
    const std::size_t first = cache_.reads_.below(keepers.size());
    for (std::size_t place = 0; place < keepers.size(); ++place) {
      Endpoint& keeper = keepers[(first + place) % keepers.size()];
      if (&keeper != avoid && !health().avoids(keeper.index(), now)) {
        return &keeper;
      }
    }
    return nullptr;
  }

  [[nodiscard]] std::size_t choices(const Request&) const override {
    return map_.placement.members();
  }

  Cache& cache_;
  const CacheMap& map_;
};

std::unique_ptr<Client> Cache::make_client(const Client::Setup& setup) {
  return std::make_unique<KeyClient>(setup, *this);
}

bool Cache::outlives(const HostLoss& loss) const {
  return loss.count_of(endpoints()) < endpoints().size() && callers_evade(loss);
}

}  // namespace napkin::components
