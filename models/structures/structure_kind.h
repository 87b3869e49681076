#pragma once

#include <cstdint>      // int64_t, uint8_t, uint64_t
#include <functional>   // function
#include <map>          // map
#include <memory>       // make_unique, unique_ptr
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <vector>       // vector

#include "models/structures/id_range.h"
#include "models/structures/servers.h"
#include "models/structures/structure.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"
#include "sim/component/structure_room.h"
#include "sim/component/trials.h"
#include "sim/history/store_history.h"
#include "sim/schema/declaration.h"

namespace napkin::structures {

/// The information that a copy of a structure gets besides its keys.
struct CopyInfo {
  /// Different for each copy of a structure that has servers of its own, in all regions. Copies
  /// with a number from 0 to 1023 can use it as the number of their machine.
  std::uint64_t number = 0;
  std::uint64_t rows = 0;  ///< of the component that the key `of` names
};

/// Returns the shard of a key.
using ShardOfKey = std::function<std::size_t(std::uint64_t key)>;

/// A structure as the scenario describes it: read and checked, not yet built.
struct StructurePlan {
  std::function<std::unique_ptr<Structure>(const CopyInfo&)> make;
  double bytes = 0;                   ///< memory that each copy needs from the start
  std::optional<PartReference> of{};  ///< the component whose rows it refers to
  std::uint64_t own_rows = 0;         ///< of this structure, for others that refer to it
  /// All keys have the same initial state. Then one copy can serve many users.
  bool has_equal_keys = false;
  /// CPU times of operations, by name, if they are not that of the servers.
  std::map<std::string, Law> works{};
  /// Distributes the keys over a number of shards; empty if `shard_by` does.
  std::function<ShardOfKey(std::size_t shards)> placement{};
  IdRange id_range{};

  /// The rows of that component; 0 without one.
  [[nodiscard]] std::uint64_t rows(const Directory& directory) const {
    return of ? directory.profile(of->name).rows : 0;
  }
};

/// The guarantee that a structure gives its callers about its results.
enum class StructurePromise : std::uint8_t {
  kOneOrder,       ///< each key is like a single object that executes one call after another
  kUniqueResults,  ///< no two calls get the same result
  kNothing,        ///< the results depend on time
};

/// A kind of structure, such as `counters`.
struct StructureKind {
  std::string name;
  StructurePromise promise = StructurePromise::kOneOrder;
  bool one_server = false;  ///< its state cannot be sharded
  const DeclarationInfo& (*keys)() = nullptr;
  const std::vector<OperationInfo>& (*operations)() = nullptr;
  const std::vector<PartMeasure>& (*measures)() = nullptr;
  StructurePlan (*read)(const Node&,
                        const ReadContext&,
                        const std::vector<std::string>& other_keys) = nullptr;
};

/// All linked kinds by name. The registrations fill it before main().
class StructureKinds {
 public:
  /// Throws std::logic_error when the name is taken.
  static void add(StructureKind kind);
  /// Null when there is none.
  [[nodiscard]] static const StructureKind* find(std::string_view name);
  /// In alphabetical order.
  [[nodiscard]] static std::vector<const StructureKind*> all();
};

/// The measures of a structure on servers of its own. A structure declares them beside its keys:
///
///     void declare(StructureMeasures<Counters>& measures) {
///       measures.final_value("sum", "", &Counters::sum).help("sum of all counters");
///     }
template <class S>
class StructureMeasures {
 public:
  /// A state of which only the value at the end of a window counts.
  template <class Number>
  auto final_value(std::string name, std::string counted, Number (S::*read)() const) {
    return measures_.final_value(std::move(name), std::move(counted), reader(read));
  }

  /// A state that rises and falls, see `Measures::level`.
  template <class Number>
  auto level(std::string name, std::string counted, Number (S::*read)() const) {
    return measures_.level(std::move(name), std::move(counted), reader(read));
  }

  /// A count of something that happened. `restart_statistics` of the structure sets it to 0.
  template <class Number>
  auto total(std::string name, std::string counted, Number (S::*read)() const) {
    return measures_.total(std::move(name), std::move(counted), reader(read));
  }

  /// Those of all stores.
  void add(const StoreMeasures& common) { common.add_to(measures_); }

  [[nodiscard]] std::vector<PartMeasure> take() && { return std::move(measures_).take(); }

 private:
  template <class Number>
  static auto reader(Number (S::*read)() const) {
    return [read](const StructureServers& servers, std::size_t server) {
      return servers.is_primary(server)
                 ? Reading((static_cast<const S&>(servers.structure(server)).*read)())
                 : Reading(0.0, 0.0);
    };
  }

  Measures<StructureServers> measures_;
};

/// Registers the structure `S` when constructed, and a component kind with servers that hold it:
///
///     const StructureRegistration<Counters> registration;
///
/// S must have:
/// - the base `StructureOf<S>`;
/// - `static constexpr std::string_view kKind`;
/// - a struct `Options` with a function `declare`, for its keys;
/// - a constructor from (const Options&, const CopyInfo&);
/// - `void declare(Operations<S>&)` beside it.
///
/// S may have:
/// - `void declare(StructureMeasures<S>&)` beside it;
/// - `static constexpr bool kOneServer`, if an operation may concern several keys;
/// - `static constexpr StructurePromise kPromise`, unless it is kOneOrder;
/// - `static double bytes(const Options&)`, the memory of an empty copy, if keys determine it;
/// - `static StructureRoom room(const Options&)`, if it can be full;
/// - `static bool has_equal_keys(const Options&)`, see StructurePlan;
/// - `static std::uint64_t rows(const Options&)`, the rows that others may refer to;
/// - `static std::map<std::string, Law> works(const Options&)`, see StructurePlan;
/// - `static ShardOfKey placement(const Options&, std::size_t shards)`, see StructurePlan;
/// - `static IdRange id_range(const Options&)`, if its callers give out ids themselves;
/// - an option `of`, if its data refers to the rows of another component.
template <class S>
class StructureRegistration {
  static constexpr bool kIsOneServer = requires { S::kOneServer; };

 public:
  StructureRegistration() {
    StructureKinds::add({
        .name = std::string(S::kKind),
        .promise = promise(),
        .one_server = kIsOneServer,
        .keys = +[]() -> const DeclarationInfo& {
          return declaration_of<typename S::Options>().info();
        },
        .operations =
            +[]() -> const std::vector<OperationInfo>& { return operations_of<S>().infos(); },
        .measures = &measures,
        .read = &read,
    });

    ComponentKinds::add({
        .name = std::string(S::kKind),
        .keys = +[]() -> const DeclarationInfo& {
          static const DeclarationInfo kKeys = keys_with_servers(kind());
          return kKeys;
        },
        .actions = &actions_of_servers,
        .read =
            +[](const Node& node,
                const ReadContext& context,
                const std::vector<std::string>& other_keys) {
              return read_with_servers(kind(), node, context, other_keys);
            },
    });
    if constexpr (requires { &S::room; }) {
      declare_room(S::kKind, [](const Node& keys) {
        Diagnostics known;
        return S::room(declaration_of<typename S::Options>().read(keys, known));
      });
    }
    if (promise() != StructurePromise::kNothing) {
      TrialKinds::add(std::string(S::kKind), [] { return trials_with_servers(kind()); });
    }
    add_measures(
        S::kKind, +[] {
          std::vector<MeasureInfo> infos;
          for (const PartMeasure& measure : measures()) {
            infos.push_back(measure.info);
          }
          return infos;
        });
  }

 private:
  static constexpr StructurePromise promise() {
    if constexpr (requires { S::kPromise; }) {
      return S::kPromise;
    }
    return StructurePromise::kOneOrder;
  }

  static const StructureKind& kind() { return *StructureKinds::find(S::kKind); }

  static const std::vector<PartMeasure>& measures() {
    static const std::vector<PartMeasure> kMeasures = [] {
      StructureMeasures<S> measures;
      if constexpr (requires { declare(measures); }) {
        declare(measures);
      }
      measures.add({.has_promise = promise() != StructurePromise::kNothing, .usual_loss = 0});
      return std::move(measures).take();
    }();
    return kMeasures;
  }

  static StructurePlan read(const Node& node,
                            const ReadContext& context,
                            const std::vector<std::string>& other_keys) {
    using Options = typename S::Options;
    const Options options = declaration_of<Options>().read(node, context, other_keys);
    StructurePlan plan;
    plan.make = [options](const CopyInfo& info) { return std::make_unique<S>(options, info); };
    if constexpr (requires { S::bytes(options); }) {
      plan.bytes = S::bytes(options);
    }

    if constexpr (requires { S::has_equal_keys(options); }) {
      plan.has_equal_keys = S::has_equal_keys(options);
    }
    if constexpr (requires { S::rows(options); }) {
      plan.own_rows = S::rows(options);
    }
    if constexpr (requires { S::works(options); }) {
      plan.works = S::works(options);
    }
    if constexpr (requires { S::placement(options, 1); }) {
      plan.placement = [options](std::size_t shards) { return S::placement(options, shards); };
    }
    if constexpr (requires { S::id_range(options); }) {
      plan.id_range = S::id_range(options);
    }
    if constexpr (requires { options.of; }) {
      plan.of = options.of;
    }
    return plan;
  }
};

}  // namespace napkin::structures
