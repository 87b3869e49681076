#pragma once

#include <cstdint>
#include <optional>

#include "models/components/object_store/bucket.h"
#include "models/components/object_store/object_store.h"

namespace napkin::components {

/// The entrance to a bucket in one zone. It serves any number of requests at once.
class ObjectServer final : public Endpoint {
 public:
  /// `bucket` and `options` must outlive it.
  ObjectServer(Host& host, Bucket& bucket, const ObjectStore::Options& options);

  Task<Reply> handle(const Request& request, Packet& packet) override;

  [[nodiscard]] const Bucket& bucket() const { return bucket_; }

 private:
  [[nodiscard]] Time now() const { return host().kernel().now(); }

  [[nodiscard]] Duration time_for(std::uint32_t bytes, Packet& packet);
  Task<Reply> get(const Request& request, Packet& packet);
  Task<Reply> write(const Request& request, Packet& packet);
  Task<Reply> ask(Bucket::Peer& peer, Request request, Time awaited_until = kTimeMax);
  Task<bool> copy(Bucket::Peer& peer, std::uint64_t key);
  Task<void> start_copy(Bucket::Peer& peer, std::uint64_t key, Duration delay = 0s);
  Task<void> repeat_copies(Bucket::Peer& peer);

  Bucket& bucket_;
  const ObjectStore::Options& options_;
  RandomStream random_;
  OperationId get_;
  OperationId delete_;
  OperationId copy_;  // from another region
  OperationId ask_;   // likewise
};

}  // namespace napkin::components
