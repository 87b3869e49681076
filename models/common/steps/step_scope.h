#pragma once

#include <cstdint>   // uint8_t, uint32_t
#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "sim/base/quantity.h"
#include "sim/net/packet.h"
#include "sim/yaml/node.h"

namespace napkin::components {

class WriteDebt;

/// The value of a variable. An id needs all bits of a whole number, an amount may have a fraction.
struct StepValue {
  double number = 0;        ///< in base units
  std::uint64_t whole = 0;  ///< rounded down
  /// The variable of a setting follows it, until a step of the request sets the variable.
  const double* setting = nullptr;

  [[nodiscard]] static StepValue of(std::uint64_t whole) {
    return {.number = static_cast<double>(whole), .whole = whole};
  }
};

/// The variables and replies of one request while its steps run.
struct StepFrame {
  const Request& request;
  Packet& packet;
  std::vector<StepValue> variables{};
  std::vector<Reply> replies{};   ///< the latest one first, then the named ones; empty if unused
  std::optional<Reply> answer{};  ///< reply of a `return`: the request has ended
  WriteDebt* debt = nullptr;      ///< of the request
  std::uint32_t rounds = 0;       ///< rounds of all loops
  bool has_responded = false;     ///< the caller has its reply, and does not wait any more
  bool owes = false;              ///< the reply was a success, and `debt` follows the calls
  bool inherits_failure = false;  ///< the last call has failed, not this server
};

/// The place of a name in the frame.
struct StepSlot {
  enum class Place : std::uint8_t {
    kKey,
    kUser,
    kValue,
    kBytes,
    kNow,  ///< since the start of the run
    kVariable,
    kReply,  ///< by its name alone: its value, or its list
    kReplyValue,
    kReplyVersion,
    kReplyBytes,
    kReplyMissing,  ///< the keys that do not exist
  };

  Place place = Place::kKey;
  std::uint32_t index = 0;  ///< of the variable or the reply
  QuantityKind kind = QuantityKind::kNumber;
};

/// The names that the steps of an operation may use: `key`, `user`, `value`, `bytes` and `now` of
/// the request, its variables and its replies. Steps add names in their order.
class StepScope {
 public:
  /// Resolves a name; returns nothing if it is unknown.
  [[nodiscard]] std::optional<StepSlot> find(std::string_view name);

  /// The index of a reply by its name; `reply` is the latest one.
  [[nodiscard]] std::optional<std::uint32_t> find_reply(std::string_view name);

  /// Adds a variable, or finds the existing one. Nothing if that holds another kind of quantity, or
  /// if the name is in use.
  [[nodiscard]] std::optional<std::uint32_t> add_variable(const std::string& name,
                                                          QuantityKind kind);
  /// Adds a named reply; nothing if the name is in use.
  [[nodiscard]] std::optional<std::uint32_t> add_reply(const std::string& name);

  /// A formula uses a reply as a number.
  struct NumberUse {
    std::uint32_t reply = 0;
    Node node;  ///< of the formula
  };

  void note_number_use(NumberUse use) { number_uses_.push_back(std::move(use)); }

  [[nodiscard]] const std::vector<NumberUse>& number_uses() const { return number_uses_; }

  /// All names, for messages.
  [[nodiscard]] std::vector<std::string> names() const;

  [[nodiscard]] std::size_t variables() const { return variables_.size(); }

  [[nodiscard]] bool reads_clock() const { return reads_clock_; }

  /// Number of replies that a frame keeps; 0 if no step uses one.
  [[nodiscard]] std::size_t replies() const { return asks_ ? replies_.size() : 0; }

 private:
  [[nodiscard]] bool is_taken(const std::string& name) const;

  std::vector<std::pair<std::string, QuantityKind>> variables_;
  std::vector<std::string> replies_{"reply"};
  std::vector<NumberUse> number_uses_;
  bool asks_ = false;  // some step uses a reply
  bool reads_clock_ = false;
};

/// The value of a slot in base units of its kind.
[[nodiscard]] double number_at(const StepSlot& slot, const StepFrame& frame, Time now);
/// The same as a whole number, with all 64 bits of the request or reply. Negative numbers become 0.
[[nodiscard]] std::uint64_t whole_at(const StepSlot& slot, const StepFrame& frame, Time now);

/// `number` rounded down to a whole number, from 0 to 2^63.
[[nodiscard]] std::uint64_t to_whole(double number);

}  // namespace napkin::components
