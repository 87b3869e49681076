#include "models/algorithms/base/registry.h"
#include "models/algorithms/placement/hash_ring.h"
#include "models/algorithms/placement/jump.h"
#include "models/algorithms/placement/ketama.h"
#include "models/algorithms/placement/maglev.h"
#include "models/algorithms/placement/modulo.h"
#include "models/algorithms/placement/placement.h"
#include "models/algorithms/placement/range_placement.h"
#include "models/algorithms/placement/redis_slots.h"
#include "models/algorithms/placement/rendezvous.h"
#include "models/algorithms/placement/slot_ring.h"

namespace napkin::algorithms {
namespace {

using MadePlacement = std::unique_ptr<Placement>;

template <class Method>
MadePlacement make(const PlacementOptions&) {
  return std::make_unique<Method>();
}

MadePlacement make_maglev(const PlacementOptions& options) {
  return std::make_unique<MaglevPlacement>(
      MaglevPlacement::Options{.table_size = options.table_size, .seed = options.seed});
}

MadePlacement make_rendezvous(const PlacementOptions& options) {
  return std::make_unique<RendezvousPlacement>(options.seed);
}

MadePlacement make_ring(const PlacementOptions& options) {
  return std::make_unique<HashRing>(
      HashRing::Options{.virtual_nodes = options.virtual_nodes, .seed = options.seed});
}

MadePlacement make_slot_ring(const PlacementOptions& options) {
  return std::make_unique<SlotRing>(options.slots);
}

Registry<PlacementRegistration::Maker, PlacementTraits>& known_placements() {
  using Moves = PlacementTraits::Moves;
  constexpr PlacementTraits kLeast{.moves = Moves::kShareOfNew};
  constexpr PlacementTraits kRing{.moves = Moves::kShareOfNew, .has_tokens = true};
  static Registry<PlacementRegistration::Maker, PlacementTraits> known(
      "placement",
      {
          {"jump", make<JumpPlacement>, kLeast},
          {"ketama", make<KetamaRing>, kRing},
          {"maglev", make_maglev, kLeast},
          {"modulo", make<ModuloPlacement>, {.moves = Moves::kByRemainder}},
          {"range", make<RangePlacement>, kLeast},
          {"redis_slots", make<RedisSlots>, kLeast},
          {"rendezvous", make_rendezvous, kLeast},
          {"ring", make_ring, kRing},
          {"slot_ring", make_slot_ring, kRing},
      });
  return known;
}

}  // namespace

std::span<const std::string_view> placement_names() {
  return known_placements().names();
}

std::unique_ptr<Placement> make_placement(std::string_view name, const PlacementOptions& options) {
  return known_placements().at(name).make(options);
}

PlacementTraits placement_traits(std::string_view name) {
  return known_placements().at(name).traits;
}

PlacementRegistration::PlacementRegistration(std::string_view name,
                                             Maker make,
                                             const PlacementTraits& traits) {
  known_placements().add({name, make, traits});
}

}  // namespace napkin::algorithms
