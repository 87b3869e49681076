#include "models/common/embedded/holds.h"

#include <algorithm>

#include "models/algorithms/hash/mix.h"
#include "models/common/embedded/held_cache.h"
#include "models/common/embedded/held_reader.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

using structures::Structure;
using structures::StructureKind;
using structures::StructureKinds;

constexpr auto kGet = static_cast<std::size_t>(HeldCacheOperation::kGet);

bool is_miss(const Reply& reply) {
  return reply.status == Status::kNotFound && reply.version != kKnownToBeMissing;
}

/// All structures, and caches.
std::vector<const StructureKind*> held_kinds() {
  std::vector<const StructureKind*> kinds = StructureKinds::all();
  const auto place =
      std::ranges::upper_bound(kinds, held_cache_kind().name, {}, &StructureKind::name);
  kinds.insert(place, &held_cache_kind());
  return kinds;
}

std::vector<Variant> structure_keys() {
  std::vector<Variant> variants;
  for (const StructureKind* const kind : held_kinds()) {
    variants.push_back({kind->name, &kind->keys()});
  }
  return variants;
}

const StructureKind* read_kind(const Node& node, const ReadContext& context) {
  std::vector<std::string> names;
  for (const StructureKind* const kind : held_kinds()) {
    names.push_back(kind->name);
  }
  const Node kind = node.at("kind");
  if (!kind || !kind.is_scalar()) {
    context.diagnostics.error(node, "expected a structure", "write {kind: counters}");
    return nullptr;
  }
  const bool is_cache = kind.text() == held_cache_kind().name;
  const StructureKind* const found =
      is_cache ? &held_cache_kind() : StructureKinds::find(kind.text());
  if (found == nullptr) {
    context.diagnostics.error(
        kind, quote(kind.text()) + " is not a structure", suggestion(kind.text(), names));
  }
  return found;
}

}  // namespace

Value<HeldKeys> held_value() {
  ValueInfo info{.type = ValueType::kVariant};
  info.variants = std::make_shared<VariantInfo>(
      VariantInfo{.key = "kind", .all = structure_keys, .common = +[]() -> const DeclarationInfo& {
                    return declaration_of<NoKeys>().info();
                  }});
  return {std::move(info),
          [](const Node& node,
             const ValueInfo&,
             const ReadContext& context) -> std::optional<HeldKeys> {
            const StructureKind* const kind = read_kind(node, context);
            if (kind == &held_cache_kind()) {
              const HeldCacheKeys keys =
                  declaration_of<HeldCacheKeys>().read(node, context, {"kind"});
              return HeldKeys{
                  kind, plan_of(keys), keys.behind, keys.lease.has_value(), cache_profile_of(keys)};
            }
            return kind == nullptr
                       ? std::nullopt
                       : std::optional(HeldKeys{kind, kind->read(node, context, {"kind"}), {}});
          }};
}

std::optional<std::size_t> find_held(const HoldsKeys& holds, std::string_view name) {
  const auto found = std::ranges::find(holds, name, &HoldsKeys::value_type::first);
  return found == holds.end() ? std::nullopt
                              : std::optional(static_cast<std::size_t>(found - holds.begin()));
}

Held::Held(const HoldsKeys& holds, Host& host, Owner owner, const Directory& directory)
    : holds_(holds),
      host_(host),
      owner_(owner),
      random_(host.region().seed(), host.name(), "held structures"),
      counts_(holds.size()) {
  host_.add_listener(*this);
  for (const auto& [name, held] : holds) {
    // The name of the store is checked with the steps that read the cache, and there may be none.
    const bool has_store = held.behind && directory.find(held.behind->call.component) != nullptr;
    readers_.push_back(has_store ? std::make_unique<HeldReader>(
                                       *held.behind, held.has_lease, name, host, directory)
                                 : nullptr);
  }
}

Held::~Held() = default;

Reply Held::apply(const HeldOperation& operation, const Request& request) {
  const Reply reply = perform(operation, request);
  if (!is_cache(operation.structure)) [[likely]] {
    return reply;
  }
  if (operation.operation == kGet) {
    count_lookups(operation.structure, request, reply);
  } else if (HeldReader* const reader = readers_[operation.structure].get()) {
    reader->on_change(object_of(request));
  }
  return reply;
}

Reply Held::perform(const HeldOperation& operation, const Request& request) {
  return perform_in(operation.structure,
                    structures::Command{.operation = operation.operation,
                                        .key = request.key,
                                        .user = request.user,
                                        .value = request.value,
                                        .bytes = request.bytes,
                                        .content = request.content,
                                        .now = host_.local_time(),
                                        .random = random_.next()});
}

/// Identifies an object of a cache among those of all users.
std::uint64_t Held::object_of(const Request& request) const {
  return owner_ == Owner::kUser ? algorithms::mix64(request.user, request.key) : request.key;
}

bool Held::is_cache(std::size_t structure) const {
  return holds_[structure].second.kind == &held_cache_kind();
}

void Held::count_lookups(std::size_t cache, const Request& request, const Reply& reply) {
  const bool has_keys =
      !request.content.empty() && request.content.as<structures::Arguments>().keys;
  const std::size_t lookups =
      has_keys ? request.content.as<structures::Arguments>().keys->size() : 1;
  const std::size_t misses =
      has_keys ? structures::missing_keys(reply).size() : (is_miss(reply) ? 1 : 0);
  counts_[cache].hits += static_cast<std::int64_t>(lookups - misses);
  counts_[cache].misses += static_cast<std::int64_t>(misses);
}

CacheCounts Held::counts(std::size_t structure) const {
  CacheCounts sum = counts_[structure];
  for_each_copy(structure, [&sum](const Structure& cache) { sum += counts_of(cache); });
  return sum;
}

void Held::keep_counts() {
  for (std::size_t index = 0; index < counts_.size(); ++index) {
    if (is_cache(index)) {
      counts_[index].evicted = counts(index).evicted;
    }
  }
}

void Held::restart_statistics() {
  counts_.assign(counts_.size(), {});
  for (std::size_t index = 0; index < counts_.size(); ++index) {
    for_each_copy(index, [](Structure& copy) { copy.restart_statistics(); });
  }
}

void Held::report_slow_processes(SlowProcesses& processes) const {
  for (std::size_t index = 0; index < holds_.size(); ++index) {
    for_each_copy(index, [&](const Structure& copy) { copy.report_slow_processes(processes); });
  }
}

void Held::settle(const std::shared_ptr<const SettledCache>& cache) {
  const std::uint64_t seed =
      RandomStream(host_.region().seed(), host_.name(), "objects of " + cache->name).next();
  for_each_copy(find_held(holds_, cache->name).value(),
                [&](Structure& copy) { settle_held(copy, cache, seed); });
}

bool Held::must_read_behind(const HeldOperation& operation, const Reply& reply) const {
  return readers_[operation.structure] != nullptr && operation.operation == kGet && is_miss(reply);
}

Task<Reply> Held::read_behind(HeldOperation operation, Request request) {
  HeldReader& reader = *readers_[operation.structure];
  const std::uint64_t object = object_of(request);
  std::optional<HeldReader::Lease> lease;
  while (reader.has_leases() && !(lease = reader.lease(object))) {
    co_await reader.wait(object, request);
    if (host_.kernel().now() >= request.deadline) {
      co_return Reply::failed(Status::kTimeout);
    }
    const Reply found = perform(operation, request);
    if (!is_miss(found)) {
      co_return found;
    }
  }
  const Reply reply = co_await reader.read(request);
  const bool may_keep = !lease || lease->end();
  if (may_keep && (reply.ok() || reply.status == Status::kNotFound)) {
    keep(operation, std::move(request), reply);
  }
  co_return reply;
}

/// Keeps the reply of the component behind a cache.
void Held::keep(HeldOperation operation, Request request, const Reply& reply) {
  using Operation = HeldCacheOperation;
  operation.operation =
      static_cast<std::size_t>(reply.ok() ? Operation::kPut : Operation::kPutMissing);
  request.value = reply.value;
  request.bytes = reply.bytes;
  request.content = Content();
  if (!reply.content.empty() || reply.version != 0) {
    request.content = Content::of(structures::Arguments{.value = passed(reply)});
  }
  static_cast<void>(perform(operation, request));
}

std::vector<PartMeasure> with_held_caches(
    std::span<const PartMeasure> own,
    const HoldsKeys& holds,
    const std::function<const Held&(const Component&, std::size_t instance)>& held_by) {
  std::vector<PartMeasure> all(own.begin(), own.end());
  for (std::size_t index = 0; index < holds.size(); ++index) {
    const auto& [name, held] = holds[index];
    if (held.kind != &held_cache_kind()) {
      continue;
    }
    Measures<Component> measures;
    add_cache_measures(measures, [held_by, index](const Component& holder, std::size_t instance) {
      return held_by(holder, instance).counts(index);
    });
    for (PartMeasure& measure : std::move(measures).take()) {
      measure.info.name.insert(0, name + ".");
      all.push_back(std::move(measure));
    }
  }
  return all;
}

HeldInMemory::HeldInMemory(const HoldsKeys& holds,
                           Host& host,
                           std::uint64_t number,
                           const Directory& directory)
    : Held(holds, host, Owner::kHost, directory) {
  for (const auto& [name, held] : holds) {
    infos_.push_back({.number = number, .rows = held.plan.rows(directory)});
  }
  make_structures();
}

Reply HeldInMemory::perform_in(std::size_t structure, const structures::Command& command) {
  Reply reply = structures::perform(*structures_[structure], command);
  report_limit(host(), structures_[structure]->reached_limit());
  return reply;
}

void HeldInMemory::for_each_copy(std::size_t structure, const Visitor& visit) const {
  visit(*structures_[structure]);
}

void HeldInMemory::host_crashed(DiskFate) {
  keep_counts();
  make_structures();
}

void HeldInMemory::make_structures() {
  structures_.clear();
  for (std::size_t index = 0; index < holds().size(); ++index) {
    structures_.push_back(holds()[index].second.plan.make(infos_[index]));
  }
}

}  // namespace napkin::components
