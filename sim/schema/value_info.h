#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/schema/key_class.h"
#include "sim/schema/lumping.h"
#include "sim/yaml/node.h"

namespace napkin {

struct DeclarationInfo;
struct VariantInfo;

/// The type of the value of a key.
enum class ValueType : std::uint8_t {
  kText,
  kBoolean,   ///< true or false, nothing else
  kQuantity,  ///< a number with its unit, see ValueInfo::unit
  kChoice,    ///< one of a few words
  kAddress,   ///< a part of the model, `threads.shard[3].primary`
  kLaw,       ///< a distribution of quantities of ValueInfo::unit
  kFormula,   ///< a quantity, a distribution, or arithmetic over variables of the request
  kList,
  kMap,      ///< user-defined names, all with the same type of value
  kObject,   ///< keys of a nested declaration
  kVariant,  ///< keys of one of several declarations; the value of one key selects it
  kNode,     ///< any value; the code of the declaration reads it
};

/// The smallest or largest allowed quantity, as declared.
struct Bound {
  Quantity limit;
  bool inclusive = true;
  std::string text;  ///< `0s`
};

/// The type of a value with its bounds.
struct ValueInfo {
  ValueType type = ValueType::kNode;
  QuantityKind unit = QuantityKind::kNumber;
  std::optional<Bound> lower{};  ///< of the quantity; of a list or map, the number of its items
  std::optional<Bound> upper{};
  std::vector<std::string> choices{};            ///< words for a quantity; last steps of an address
  std::shared_ptr<const ValueInfo> element{};    ///< of a list or map
  const DeclarationInfo& (*nested)() = nullptr;  ///< of an object; may be recursive
  std::shared_ptr<const VariantInfo> variants{};
  /// The choices whose algorithms declare too little for arithmetic. A choice with `nested` keys
  /// may also be a script, which declares nothing.
  std::vector<std::string> unknown_choices{};

  [[nodiscard]] bool takes_script() const {
    return type == ValueType::kChoice && nested != nullptr;
  }

  /// The keys of an object, or of the objects in a list or map; null if there are none.
  [[nodiscard]] const DeclarationInfo* object() const {
    return type == ValueType::kObject ? &nested() : element ? element->object() : nullptr;
  }
};

/// One of several maps that are selected by the value of a key, as components are by `kind`.
struct Variant {
  std::string name;  ///< the value of the key
  const DeclarationInfo* declaration = nullptr;
};

struct VariantInfo {
  std::string key;                               ///< `kind`
  std::vector<Variant> (*all)() = nullptr;       ///< by name
  const DeclarationInfo& (*common)() = nullptr;  ///< keys that all of them share

  /// The variant that the value of the key selects; null if the value is missing or unknown.
  [[nodiscard]] const DeclarationInfo* find(std::string_view name) const;
};

/// How the value of a key changes in a slice of the system, such as a quarter of it.
enum class Scaling : std::uint8_t {
  kFixed,      ///< not at all: copies of a shard, cores of an instance, times
  kInstances,  ///< a number of instances; the slice must divide it
  kAmount,     ///< users, rows or workers of the whole system; rounded down, but at least 1
  kLoad,       ///< a factor of the load
  kKeyRange,   ///< a distribution of keys, whose range is an amount
};

/// The fact that a key states about a system. The SystemModel finds keys by their role, and never
/// by their name.
enum class KeyRole : std::uint8_t {
  kNone,
  kTimeout,      ///< how long one attempt of a call, a probe or a wait for a pool may take
  kRetry,        ///< a map that repeats the calls of the map around it; it has the next two keys
  kRetries,      ///< the attempts after the first one
  kRetryBudget,  ///< the most retries, as a share of the first attempts
  kLifetime,     ///< how long data is kept; it delays no recovery
  kPause,        ///< a time for which the steps of a request rest by their own choice
  kPeriod,       ///< a timer that first acts after this time, without any fault
  kMemory,       ///< bytes that a cache or a buffer takes in each instance
  kMemoryLimit,  ///< bytes of a whole instance, with its caches and buffers
  kCopies,       ///< instances that have each piece of data: a number, or one for each region
  kShards,       ///< the parts of the data; more of them relieve a disk
  kCpuTime,      ///< work that takes a core
  kRowBytes,
  kStorageEngine,  ///< a kind that has such a key is a database
  kTransferPrice,  ///< dollars for each GB that it sends to users
  kAvoidance,      ///< how long callers avoid a failed server before they try it again
  kProbing,        ///< unless it is `requests`, the callers of its map try that server without harm
  kCheckPeriod,    ///< the time between two health checks
  kChecksToFail,   ///< so many of them take a server out
  kSuccessesInRow,   ///< so many checks or test calls bring a server back, or close a breaker
  kRetryWait,        ///< before a failed call or message is tried again
  kRedelivery,       ///< both of kRetryWait and kPeriod: a failed message rests for so long
  kFailuresInRow,    ///< so many failed calls open a breaker, or take a server out
  kTimeoutsInRow,    ///< the same, if only timeouts count
  kCountedFailures,  ///< a list of the results that count as such failures
  kFailureShare,     ///< of the calls in a window, which has the same effect
  kFailureWindow,
  kCallsToJudge,     ///< the least number of calls in that window
  kProbedOperation,  ///< that a check calls
  kReadiness,        ///< a probe of the component itself, which takes an instance out
  kLiveness,         ///< the same, but it restarts the instance
};

/// By default, the retries a second that each caller may send on top of a `KeyRole::kRetryBudget`.
inline constexpr double kRetriesBeyondBudget = 10;

/// A value of another key of the same map, on which the effect of a key depends.
struct KeyCondition {
  std::string key;
  std::vector<std::string> values;  ///< given or by default; empty: any value that is given
  bool is_needed = true;            ///< false: it takes the effect away
  std::string except_key{};         ///< the condition does not apply if this key has `except_value`
  std::string except_value{};
};

/// A declared key.
struct KeyInfo {
  std::string name;
  ValueInfo value{};
  bool required = false;
  bool optional = false;                      ///< optional, without a default
  std::optional<std::string> default_text{};  ///< as a user would write it
  std::string help{};
  /// The default applies only if the map contains one of these keys; empty: always.
  std::vector<std::string> goes_with{};
  /// The default does not apply if the map contains this key; empty: always.
  std::string replaced_by{};
  Scaling scaling = Scaling::kFixed;
  std::vector<KeyCondition> conditions{};
  KeyRole role = KeyRole::kNone;
  std::optional<KeyClass> key_class{};  ///< a test requires it for each plain value of a component
  std::vector<LeverMove> moves{};
  std::string_view usual_least{};  ///< that an operator would set; empty: only its bound limits it
  std::string_view usual_most{};
  std::string_view structural_words{};  ///< choices that no experiment takes or leaves
  std::string_view ranked_words{};      ///< choices by their guarantee, the weakest first
  std::string_view risk_of_weaker{};
  std::optional<Lumping> lumps{};  ///< as declared, see `lumping_of`
};

/// All keys of one map of a scenario. The parser, the error messages, the help and the JSON Schema
/// use it.
struct DeclarationInfo {
  std::string about;
  std::vector<KeyInfo> keys;
  std::string topic{};  ///< the help topic that explains it, `steps`; may be empty
  /// The type of value of user-defined names in the same map; null: only declared keys are allowed.
  std::shared_ptr<const ValueInfo> others{};

  /// The key with this name; null if it does not exist.
  [[nodiscard]] const KeyInfo* find(std::string_view name) const;
  [[nodiscard]] std::vector<std::string> names() const;
};

/// The decision whether a key can make a lump. Only a distribution, a formula, a share, a count or
/// a size has to declare one, unless it is a capacity or a part of the design. Nothing if it lacks
/// it.
[[nodiscard]] std::optional<Lumping> lumping_of(const KeyInfo& key);

/// Whether the default of a key applies in a map: the key has a default and is missing, and the map
/// contains the keys that the default depends on.
[[nodiscard]] bool is_default_in_force(const KeyInfo& key, const Node& map);

/// Why a key has no effect in a map: "without ttl", "with replication: async". Empty if it has one.
[[nodiscard]] std::string why_inert(const KeyInfo& key,
                                    const DeclarationInfo& declaration,
                                    const Node& map);

/// A description for messages: "a duration such as 5ms", "one of lru, lfu", "a list of durations".
[[nodiscard]] std::string description_of(const ValueInfo& value);

/// "at least 1", "more than 0s, at most 1h"; empty without bounds.
[[nodiscard]] std::string bounds_of(const ValueInfo& value);

/// Mistakes in the declaration itself: a default outside its bounds, a key that is neither required
/// nor optional and has no default, or a duplicate key. Empty if there are none.
[[nodiscard]] std::vector<std::string> mistakes_of(const DeclarationInfo& declaration);

/// Set the bounds of a value as scenario text in its unit; for a list or map, bounds of the number
/// of items. Bounds of counts and sizes can only be narrowed, because the type of the member sets
/// the initial ones. Throw std::invalid_argument if the text is not a valid quantity, or would
/// widen the bounds.
void set_lower(ValueInfo& value, std::string_view text, bool inclusive);
void set_upper(ValueInfo& value, std::string_view text, bool inclusive);

}  // namespace napkin
