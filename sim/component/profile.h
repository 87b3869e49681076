#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint8_t
#include <functional>
#include <limits>
#include <memory>
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <utility>
#include <vector>  // vector

#include "sim/base/quantity.h"
#include "sim/component/call_reference.h"
#include "sim/component/load_shape.h"
#include "sim/component/planned_move.h"
#include "sim/random/law.h"

namespace napkin {

struct CacheProfile;
struct KeyHolders;
struct KeyShares;

/// One step in the addresses of a component's hosts, behind the name of the component: the
/// `shard[3]` of `rows.shard[3].node[1]`, or the `[2]` of `web[2]`.
struct InstanceStep {
  std::string name;                  ///< "shard"; empty: the index follows the component's name
  std::int64_t count = 0;            ///< at the start of the run; indices count from 0
  std::vector<std::string> roles{};  ///< names for the instance that has a role now: "primary"
};

/// A setting that a timeline may change while the component runs.
struct SettingInfo {
  std::string name;
  QuantityKind unit = QuantityKind::kNumber;
  /// If not 0, it can only grow, from this value up to `most`.
  double least = 0;
  double most = 0;
};

/// The settings of components with hosts of their own.
[[nodiscard]] std::vector<SettingInfo> host_settings();

/// The estimated memory that a key needs when the component is built.
struct MemoryNeed {
  std::string key;   ///< "connected"
  double bytes = 0;  ///< roughly: within a factor of two
};

/// The description of a component before it is built: its operations, what each request costs and
/// causes, its servers, and the names that a scenario may use. The checks of a scenario, the
/// forecasts and the comparison with queueing theory read it.
///
/// A kind fills it from its options; `HostKeys::profile` fills what concerns the hosts:
///
///     Profile Record::profile(const Options& options) {
///       Profile profile = options.host.profile();
///       profile.operations = {{.name = "read", .works = {{options.read}}},
///                             {.name = "write", .works = {{options.write}}}};
///       return profile;
///     }
struct Profile {
  enum class Discipline : std::uint8_t { kFirstComeFirstServed, kShared, kOther };

  /// Equal groups of servers, each with its own queue: usually the cores of each instance.
  struct Servers {
    std::int64_t instances = 1;
    std::int64_t each = 1;  ///< servers of an instance
    Discipline discipline = Discipline::kFirstComeFirstServed;
    bool are_added = false;  ///< their number grows with the load
    std::string role{};      ///< "replicas", if other servers of the component do other work
    double speed = 1;        ///< of each while all of them work
    std::int64_t most = 0;   ///< the limit of `each`, if servers are added
  };

  /// The result of an earlier call, on which a step depends.
  struct Lookup {
    CallReference call;  ///< empty for the cache that the component itself is
    bool misses = true;  ///< the step needs "not found"; otherwise a hit
    std::string key{};   ///< as `Call::key`
  };

  /// The frequency of a step behind lookups. It refines its `times`.
  struct Chance {
    double times = 0;  ///< if all lookups have the needed result; 0: only a run shows it
    std::vector<Lookup> after{};
    bool is_rare = false;  ///< it does not happen while nothing fails
  };

  /// Pieces of work that a request causes.
  struct Work {
    Law time;                 ///< of one piece, in nanoseconds
    double times = 1;         ///< number of pieces: the mean
    std::size_t servers = 0;  ///< where it is done: an index of `Profile::servers`
    bool in_order = false;    ///< an instance does one piece after the other, on one core
    std::size_t lane = 0;     ///< an index of `Operation::lanes`
    Chance chance{};
    bool is_batched = false;   ///< pieces that wait for a core together cost only one of them
    bool is_per_kb = false;    ///< it is repeated for each kB of the request
    double written_times = 1;  ///< `times`, if each factor that only a run shows is 1
  };

  /// The time for which a request takes one unit of a limit.
  enum class Use : std::uint8_t {
    kCall,        ///< the round trip of the call that has the limit
    kRequest,     ///< its whole time at the instance
    kWork,        ///< its time on a core
    kSerialWork,  ///< `Operation::serial_ns`, and its other work divided by the cores
    kFixed,       ///< `Limit::each`
    kPause,       ///< `Limit::each`; all cores of the instance stop meanwhile
    kBytes,       ///< `Limit::each` for each byte that the instance sends
    kBytesIn,     ///< the same for each byte that it receives
    kUnknown,     ///< only a run shows it
    kNamedRow,  ///< `Limit::each`, if the operation locks a stated row, or one with a constant key
    kAnyRow,    ///< the same for all keys; the busiest row counts
    kBlock,     ///< the time of the `Operation::blocks` with its name
    kBlockOfKey,  ///< the same, but each key has the limit; the busiest key counts
    kCallOfKey,   ///< as kCall, but each key belongs to one unit; the busiest unit counts
  };

  /// The part of a store for which a caller has one pool.
  enum class PoolScope : std::uint8_t { kComponent, kShard, kServer };

  /// The workers of a consumer. With kOfReplica, each of its replicas has `Limit::size` of them.
  enum class Workers : std::uint8_t { kNone, kTotal, kOfReplica };

  /// A resource besides the cores: a pool, a quota, a lock, a network card.
  struct Limit {
    std::string name;  ///< of the resource; equal names share it if `is_shared`
    double size = 1;   ///< for the whole component, or for each instance if `is_of_instance`
    bool is_of_instance = true;
    bool is_shared = false;
    Node node{};  ///< its settings in the scenario
    Use use = Use::kCall;
    double each = 0;    ///< nanoseconds
    std::string key{};  ///< that changes it, below `node` or else below the component
    Workers workers = Workers::kNone;  ///< if its units are such
    double total_max = 0;  ///< with Workers::kOfReplica: of all replicas together; 0: no limit
    PoolScope scope = PoolScope::kComponent;
    Duration saves_for{0};   ///< what it leaves unused within so long a time pays for a peak
    std::int64_t quota = 0;  ///< of a rate limiter: the value of `key`
    bool kills = false;      ///< one request too many restarts the instance
    Law pauses{};            ///< with kPause: the time of one

    /// True if its size follows the number of instances of this callee.
    [[nodiscard]] bool grows_with(const Profile& callee) const {
      return workers == Workers::kOfReplica && callee.are_instances_interchangeable;
    }

    /// Its units if the callee has so many instances.
    [[nodiscard]] double size_for(const Profile& callee, double callee_instances) const {
      const double all = grows_with(callee) ? size * callee_instances : size;
      return total_max > 0 && total_max < all ? total_max : all;
    }
  };

  /// The work, delays and calls in one lane follow each other. Lane 0 is the request itself.
  struct Lane {
    std::size_t parent = 0;
    /// The first of the lanes that run at the same time as this one, or instead of it. The parent
    /// waits for the longest of them.
    std::size_t fork = 0;
    double share = 1;  ///< of its time, for which the parent waits
  };

  /// A call that a request causes.
  struct Call {
    CallReference to;
    double times = 1;     ///< the mean; 0 if it is known only after a run
    bool certain = true;  ///< every request causes it; false if that depends on chance or a result
    bool has_keys = false;        ///< for several keys at once
    bool is_awaited = true;       ///< the request waits for the reply
    Law bytes{};                  ///< of the message; 0 if it is small or unknown
    std::vector<Limit> limits{};  ///< held during the call
    /// The pool that its connection comes from, which may belong to a block around the call.
    std::optional<Limit> pool{};
    Node all_shards{};  ///< the key that sends it to each shard of the callee; absent without one
    std::size_t lane = 0;    ///< an index of `Operation::lanes`
    bool passes_key = true;  ///< it has the key of the request
    std::optional<double> constant_key{};
    bool passes_bytes = false;  ///< it has the size of the request
    std::optional<Law> keys{};  ///< if it draws them
    double busiest_share = 0;   ///< of the calls, at one instance; 0: they are spread evenly
    std::int64_t batch = 1;     ///< the most messages that a consumer fetches at once
    Chance chance{};
    std::string key{};         ///< the formula of its key, such as "user"; empty if `passes_key`
    std::string reply_name{};  ///< by which steps refer to its reply
    double reply_passed = 0;   ///< the share of the operation's replies that have its reply's size
    bool has_unknown_bytes = false;  ///< a formula gives them, and not the size of a reply
    double written_times = 1;        ///< as for `Work`
    bool needs_row = false;          ///< after "not found", the request ends without success
  };

  /// Steps that one request repeats, or does at the same time.
  struct Burst {
    double times = 1;          ///< that a request enters it; 0 if only a run shows it
    double written_times = 1;  ///< as for `Work`
    bool is_rare = false;      ///< as for `Chance`
    Law repeats{};
    double at_once = 1;
    /// Its pieces are these ranges of the works, the delays and the calls of its operation.
    std::pair<std::size_t, std::size_t> works{};
    std::pair<std::size_t, std::size_t> delays{};
    std::pair<std::size_t, std::size_t> calls{};
  };

  /// Steps that hold a unit of a limit together.
  struct Block {
    std::string limit;     ///< a name among `Profile::limits`
    std::size_t lane = 0;  ///< that has exactly these steps
    Call entry{};          ///< how often a request enters it, and with which key; it has no target
  };

  /// The field of a request that decides which server must answer it.
  enum class ShardKey : std::uint8_t { kNone, kKey, kUser };

  /// The level of detail to which a request is known before a run.
  enum class Precision : std::uint8_t {
    kLowerBound,  ///< it may cause more, or less after a failure: that depends on the run
    kMeans,       ///< the mean work and the mean number of calls
    kTimes,       ///< also its duration: it only works, calls, and waits for both
  };

  struct Operation {
    std::string name;
    std::vector<Work> works{};
    std::vector<Call> calls{};
    Precision precision = Precision::kMeans;
    ShardKey shard_key = ShardKey::kNone;  ///< if there is one, a call may have several keys
    bool locks_row = false;
    bool returns_list = false;
    bool returns_ring = false;    ///< a reply may contain the ring of the store
    bool forwards_reply = false;  ///< the reply is that of its call, with the content
    std::vector<Work> delays{};   ///< times without a core
    double serial_ns = 0;    ///< the mean work that only one core of an instance can do at a time
    double reply_bytes = 0;  ///< the mean; 0 if it is small or unknown
    bool has_unknown_sizes = false;  ///< a formula gives the bytes of its reply or of a call
    /// Its duration is not the sum of its work, delay and calls.
    bool overlaps = false;
    std::vector<Lane> lanes{Lane{}};
    double copies_sent = 0;  ///< how often the component passes the bytes of a request on
    double copy_bytes = 0;   ///< the least size of these copies
    std::vector<Block> blocks{};
    std::vector<Call> held_calls{};  ///< to the structures that its component holds
    bool may_do_more = false;        ///< than its works and calls say, even while nothing fails
    bool may_do_less = false;
    /// From this key on, it finds only what was written. Nothing unless it reads a store.
    std::optional<std::uint64_t> rows{};
    std::optional<Law> reply_sizes{};  ///< if one distribution gives `reply_bytes`
    /// A server that calls it sends a message only for this share of its calls.
    double asked_share = 1;
    std::vector<Burst> bursts{};
    std::vector<Work> replies{};  ///< those that steps give a size; `time` has their bytes
    double fail_share = 0;        ///< of the requests, which its own steps fail by chance
    double missing_share = 0;     ///< likewise, but they answer "not found"
    /// A formula decides how long it works or how often it repeats steps.
    bool has_open_amounts = false;
    std::uint64_t stated_rows = 0;  ///< With `locks_row`, the keys below this number have a row.
    /// A condition, or data that `rows` does not describe, decides whether it succeeds.
    bool may_find_nothing = false;

    /// Returns the index of the new lane. `fork` is 0 for the first lane of a fork.
    std::size_t add_lane(Lane lane);
  };

  /// A reply that a formula uses as a number.
  struct NumberUse {
    CallReference from;  ///< the call that it answers
    std::string name;    ///< the one that steps give it
    Node node;           ///< of the formula, for messages
  };

  /// Requests that the component sends on its own.
  struct Source {
    CallReference to;             ///< without a component, an operation of its own
    double per_second = 0;        ///< the mean; 0 for a closed loop, which adapts to the replies
    bool is_poisson = false;      ///< independent of each other, at a constant rate, each sent once
    std::optional<Limit> pool{};  ///< that its connections come from
    double share = 0;             ///< of the rate of `LoadShape::curve`
    Law bytes{};                  ///< of a request
    std::optional<double> constant_key{};
    std::optional<Law> keys{};      ///< nothing if a file has them
    std::optional<Law> users{};     ///< likewise
    bool has_default_keys = false;  ///< the scenario says nothing about their popularity
    double think_ns = 0;            ///< of a closed loop: the mean pause after a reply
    bool is_regular = false;        ///< its requests are evenly spaced
    bool states_new_keys = false;   ///< the scenario says how many keys are new, which may be none
    Law gaps{};  ///< between two requests, or in a closed loop after a reply; 0 unless it is
                 ///< written
    bool has_even_arrivals = false;  ///< together with the other sources of its component
  };

  /// A store that starts without data. Reading it without any write is a mistake.
  struct EmptyStart {
    std::string read;   ///< an operation
    std::string write;  ///< likewise
    std::string key;    ///< that gives it data from the start
  };

  /// The items of the price list that a provider charges.
  struct Charges {
    struct Requests {
      std::string operation;
      std::string item;     ///< for a million requests
      bool stores = false;  ///< each of its regions keeps the bytes, and charges for the request
    };

    std::vector<Requests> requests{};
    double stored_bytes = 0;  ///< in each of its regions
    std::string storage_item{};
    std::string sent_item{};     ///< for data to users, unless the scenario gives a price
    std::string monthly_item{};  ///< once for all copies of the component
    std::string left_out{};      ///< a charge that napkin cannot calculate
  };

  std::vector<Operation> operations{};
  std::vector<NumberUse> number_uses{};
  std::vector<Source> sources{};
  std::vector<Servers> servers{};  ///< those with a limit; empty: none
  /// The copies of each key in each region, if the scenario places them. The pieces of a `Work` go
  /// to different copies, and to those in the region of the caller first.
  std::vector<std::pair<std::string, std::int64_t>> copies_by_region{};
  /// Callers choose any instance, so a smaller fleet has an idle instance less often.
  bool are_instances_interchangeable = false;
  std::int64_t shards = 0;  ///< that a call to all shards reaches; 0: it takes no such call
  /// Each user stays with one of the components that it calls.
  bool spreads_users = false;
  /// So many users have their own breakers and retry budgets, unless a scope says otherwise.
  std::int64_t separate_users = 0;
  /// What acts in periods whose beginning the seed draws: "cpu_limit". Empty if nothing does.
  std::string drawn_phase{};
  /// Requests fill the instances one after the other, and an idle instance ends.
  bool starts_on_demand = false;
  /// All resources besides the cores and those of single calls. Forecasts, objectives and the model
  /// know a resource from its entry here.
  std::vector<Limit> limits{};
  /// The pool that each calling host has for it, unless a call has its own.
  std::optional<Limit> caller_pool{};
  /// The cache that it is, or those that it holds.
  std::vector<std::shared_ptr<const CacheProfile>> caches{};
  /// It sends the requests of a key or a user to the same instance, its own or that of a callee.
  bool has_affinity = false;
  bool has_ring_tokens = false;  ///< they decide the shares of its shards, and no seed changes them
  /// How these members divide the keys, see key_shares.h. The members are the instances of the
  /// first `servers`. Empty if their shares are equal, or if only a run shows them.
  std::function<std::shared_ptr<const KeyShares>(const KeyHolders&)> key_shares{};
  /// The share of the keys that move if its shards grow between these numbers; empty without
  /// shards.
  std::function<double(std::int64_t from, std::int64_t to)> moved_share{};
  std::optional<LoadShape> load{};   ///< of users
  std::optional<Charges> charges{};  ///< of a service that is paid by use, and not by its machines
  /// The keys below this number exist from the start.
  std::uint64_t rows = 0;
  /// Why its settings promise no order of reads and writes, and the edit that would; else empty.
  std::string without_promise{};
  /// One copy of the data that it has from the start. It counts if the scenario has one of the
  /// keys.
  double data_bytes = 0;
  std::vector<std::string> data_keys{};
  /// The same according to `planning.data`. The larger of the two is the size of a store.
  double stated_bytes = 0;
  /// The memory that its open connections take on all instances together.
  double connection_bytes = 0;
  /// The messages that it keeps for its callees before it turns new ones away.
  double backlog_most = std::numeric_limits<double>::infinity();
  bool has_connections = false;  ///< those of devices end at it
  /// It closes a connection that passes through it, and has carried nothing for this time.
  std::optional<Duration> quiet_timeout{};
  /// Components whose rows its data refers to from the start.
  std::vector<PartReference> rows_of{};
  std::optional<EmptyStart> empty_start{};
  /// Requests of users whose replies it compares with the writes of the run, and with no older
  /// data.
  std::vector<CallReference> checked_reads{};

  /// The operations of users that it measures, as results name them.
  std::vector<std::string> measured{};
  /// Operations that it calls later because of a request, and measures from that request on.
  std::vector<std::string> measured_in_background{};
  /// Settings that a timeline may change.
  std::vector<SettingInfo> settings{};
  /// The name of its instances, "replicas", if a timeline may add and remove them; else empty.
  std::string instances{};
  /// A timeline may add, remove and replace its members by name, see sim/component/members.h.
  bool has_members = false;
  /// The replicas that a timeline may add to each shard.
  std::int64_t addable_replicas = 0;
  /// Nothing if no data moves. `sizes` are those after earlier moves. Empty if its data never does.
  std::function<std::optional<PlannedMove>(const MoveCause&, MovedSizes sizes)> plan_move{};
  /// The address steps of its hosts after its name; empty: one host with that name.
  std::vector<InstanceStep> instance_steps{};
  /// The memory to build it, for each key that determines its size.
  std::vector<MemoryNeed> memory_needs{};

  /// Adds both directions of a network card with the key `bandwidth`, unless that is 0.
  void add_card(double bandwidth_bps);

  [[nodiscard]] std::vector<std::string> operation_names() const;

  /// The names of all its resources, for objectives.
  [[nodiscard]] std::vector<std::string> resource_names() const;

  /// The mean time for which a request makes all cores of its instance stop, in nanoseconds.
  [[nodiscard]] double pause_ns() const;

  /// Null if there is none of this name.
  [[nodiscard]] const Operation* find_operation(std::string_view name) const;

  /// Everything that it calls, in the order of the scenario.
  [[nodiscard]] std::vector<const CallReference*> references() const;
};

}  // namespace napkin
