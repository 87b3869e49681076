#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/net/endpoint.h"
#include "sim/random/law.h"

namespace napkin::components {

/// The newest state of a key.
struct StoredObject {
  std::uint64_t value = 0;
  std::uint32_t bytes = 0;
  bool is_deleted = false;
  bool is_cut = false;  ///< it is larger than a message can be
  Time written{0};
  std::uint64_t writer = 0;  ///< the number of its bucket from 1; 0: it existed at the start

  /// Of two writes in different regions, the later one stays in all.
  [[nodiscard]] bool replaces(const StoredObject& other) const {
    return std::tie(written, writer) >= std::tie(other.written, other.writer);
  }
};

/// The objects of one region. No crash loses any of them.
class Bucket {
 public:
  /// The objects that exist at the start: the keys below `objects`. They need no memory.
  struct Start {
    std::uint64_t objects = 0;
    Law bytes{};
    std::uint64_t seed = 0;
    std::string name{};
  };

  /// The bucket of another region.
  struct Peer {
    std::vector<std::shared_ptr<Target>> clients{};  ///< by the zone that calls
    std::size_t entrances = 0;
    std::map<std::uint64_t, Time> unsent{};  ///< the keys that it may lack, with their last attempt
  };

  Bucket(Start start, std::uint64_t number) : start_(std::move(start)), number_(number) {}

  [[nodiscard]] std::uint64_t number() const { return number_; }

  /// Nothing if the key is unknown here; a deleted one is known.
  [[nodiscard]] std::optional<StoredObject> find(std::uint64_t key) const;

  /// Keeps the object, unless the key has a newer one.
  void store(std::uint64_t key, const StoredObject& object);

  [[nodiscard]] std::int64_t objects() const {
    return static_cast<std::int64_t>(start_.objects) + added_;
  }

  /// The objects of the start count with their mean size.
  [[nodiscard]] double bytes() const {
    return static_cast<double>(start_.objects) * start_.bytes.mean() +
           static_cast<double>(added_bytes_);
  }

  /// The nearest one first.
  std::vector<Peer> peers;

 private:
  Start start_;
  std::uint64_t number_;
  std::unordered_map<std::uint64_t, StoredObject> changed_;  // never iterated
  std::int64_t added_ = 0;
  std::int64_t added_bytes_ = 0;
};

}  // namespace napkin::components
