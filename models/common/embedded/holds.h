#pragma once

#include <cstddef>      // size_t
#include <cstdint>      // uint8_t, uint64_t
#include <functional>   // function
#include <memory>       // unique_ptr
#include <optional>     // optional
#include <span>         // span
#include <string>       // string
#include <string_view>  // string_view
#include <utility>      // pair
#include <vector>       // vector

#include "models/common/caching/behind.h"
#include "models/common/caching/measures.h"
#include "models/structures/structure_kind.h"
#include "sim/component/call_reference.h"
#include "sim/component/part_measures.h"
#include "sim/net/host.h"
#include "sim/random/random.h"

namespace napkin::components {

class HeldReader;

/// An entry of `holds`: a structure that is not on servers of its own.
struct HeldKeys {
  const structures::StructureKind* kind = nullptr;
  structures::StructurePlan plan;
  std::optional<BehindKeys> behind{};           ///< of a cache
  bool has_lease = false;                       ///< of a cache
  std::shared_ptr<const CacheProfile> cache{};  ///< without its name; null for other structures
};

/// `holds` of a component, by the names that the steps use.
using HoldsKeys = std::vector<std::pair<std::string, HeldKeys>>;

/// The type of an entry of `holds`.
[[nodiscard]] Value<HeldKeys> held_value();

/// An operation of a held structure, by their indices.
struct HeldOperation {
  std::size_t structure = 0;
  std::size_t operation = 0;
};

/// The index of the structure with this name; nothing if it is not held.
[[nodiscard]] std::optional<std::size_t> find_held(const HoldsKeys& holds, std::string_view name);

/// The structures that the steps on one host call without a message.
class Held : protected HostListener {
 public:
  virtual ~Held();
  Held(const Held&) = delete;
  Held& operator=(const Held&) = delete;

  /// Performs an operation. It takes no time.
  Reply apply(const HeldOperation& operation, const Request& request);

  [[nodiscard]] bool is_cache(std::size_t structure) const;

  /// Of a cache, on all devices if it is there.
  [[nodiscard]] CacheCounts counts(std::size_t structure) const;
  void restart_statistics();

  void report_slow_processes(SlowProcesses& processes) const;

  /// See Component::settle.
  void settle(const std::shared_ptr<const SettledCache>& cache);

  /// True if a cache gave this reply because it has to be filled by `read_behind`.
  [[nodiscard]] bool must_read_behind(const HeldOperation& operation, const Reply& reply) const;

  /// Reads the component behind a cache, which keeps the value.
  [[nodiscard]] Task<Reply> read_behind(HeldOperation operation, Request request);

 protected:
  using Visitor = std::function<void(structures::Structure&)>;

  enum class Owner : std::uint8_t { kHost, kUser };

  /// `holds` and `host` must outlive it. `owner` is the owner of the structures. The structures of
  /// different users have different objects.
  Held(const HoldsKeys& holds, Host& host, Owner owner, const Directory& directory);

  [[nodiscard]] const HoldsKeys& holds() const { return holds_; }

  [[nodiscard]] Host& host() const { return host_; }

  /// Remembers the counts of caches that are about to disappear.
  void keep_counts();

 private:
  virtual Reply perform_in(std::size_t structure, const structures::Command& command) = 0;

  /// Calls `visit` for each copy of a structure.
  virtual void for_each_copy(std::size_t structure, const Visitor& visit) const = 0;

  [[nodiscard]] Reply perform(const HeldOperation& operation, const Request& request);
  void count_lookups(std::size_t cache, const Request& request, const Reply& reply);
  [[nodiscard]] std::uint64_t object_of(const Request& request) const;
  void keep(HeldOperation operation, Request request, const Reply& reply);

  void host_restarted() override {}

  const HoldsKeys& holds_;
  Host& host_;
  Owner owner_;
  RandomStream random_;
  std::vector<std::unique_ptr<HeldReader>> readers_;  // by structure; null unless it is a cache
  std::vector<CacheCounts> counts_;                   // likewise: events that it does not count
};

/// The measures of a component and of the caches that it holds, such as `near.hit_ratio`. `held_by`
/// returns the structures that an instance of the component holds.
[[nodiscard]] std::vector<PartMeasure> with_held_caches(
    std::span<const PartMeasure> own,
    const HoldsKeys& holds,
    const std::function<const Held&(const Component&, std::size_t instance)>& held_by);

/// Structures in the memory of a host. They are empty after a crash.
class HeldInMemory final : public Held {
 public:
  /// `holds` and `host` must outlive it. `number` is that of the host, see CopyInfo.
  HeldInMemory(const HoldsKeys& holds,
               Host& host,
               std::uint64_t number,
               const Directory& directory);

 private:
  Reply perform_in(std::size_t structure, const structures::Command& command) override;
  void for_each_copy(std::size_t structure, const Visitor& visit) const override;
  void host_crashed(DiskFate disk) override;
  void make_structures();

  std::vector<structures::CopyInfo> infos_;  // by structure
  std::vector<std::unique_ptr<structures::Structure>> structures_;
};

/// Structures on the device of each user. A user needs memory only after a change. Only the loss of
/// the disk empties them.
class HeldOnDevices final : public Held {
 public:
  /// `holds` and `host`, which stands for all devices, must outlive it.
  HeldOnDevices(const HoldsKeys& holds, Host& host, const Directory& directory);
  ~HeldOnDevices() override;

 private:
  class Copies;

  Reply perform_in(std::size_t structure, const structures::Command& command) override;
  void for_each_copy(std::size_t structure, const Visitor& visit) const override;
  void host_crashed(DiskFate disk) override;

  std::vector<std::unique_ptr<Copies>> structures_;
};

}  // namespace napkin::components
