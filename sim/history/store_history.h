#pragma once

#include <cstddef>        // size_t
#include <cstdint>        // int64_t, uint8_t, uint64_t
#include <deque>          // deque
#include <optional>       // optional
#include <span>           // span
#include <string>         // string
#include <string_view>    // string_view
#include <unordered_map>  // unordered_map

#include "sim/history/register_check.h"
#include "sim/net/request.h"

namespace napkin {

class Host;
class RecordedStore;

/// The measure that needs a history: the number of keys that break a promise of their store.
inline constexpr std::string_view kHistoryMeasure = "violations";

/// A recorded call of a client to a store.
struct StoreCall {
  enum class Outcome : std::uint8_t {
    kUnknown,  ///< in doubt: it may take effect at any time, or never
    kDone,
    kFailed,  ///< certainly without effect
  };

  bool writes = false;
  std::uint64_t key = 0;
  std::uint64_t version = 0;  ///< that it wrote or read; 0: none
  const Host* client =
      nullptr;  ///< null for a message that no call sent: a one-way or repeated one
  Time begin{0};
  Time end = kTimeMax;  ///< the client has the answer or gives up; kTimeMax: not yet
  Status status = Status::kTimeout;
  /// Empty for a register: the call reads or writes. Must outlive the call.
  std::string_view operation{};
  Request request{};  ///< as it was sent
  Reply reply{};      ///< that the client got
  /// The network has repeated the request, and any of its copies may have caused the reply.
  bool is_repeated = false;
  /// For several registers: the server has made a call of its own for each of them.
  bool is_divided = false;
  bool is_taken_over = false;  ///< by the server that it was forwarded to

  [[nodiscard]] Outcome outcome() const;
};

/// The calls of all clients to one store, as the clients saw them. The store adds the versions.
class StoreHistory {
 public:
  /// `store` must outlive it.
  StoreHistory(std::string name, const RecordedStore& store)
      : name_(std::move(name)), store_(store) {}

  /// Of the store.
  [[nodiscard]] const std::string& name() const { return name_; }

  /// In the order in which they were sent, within each region.
  [[nodiscard]] const std::deque<StoreCall>& calls() const { return calls_; }

  /// The number of keys whose calls fail a check, such as `is_linearizable`.
  [[nodiscard]] std::int64_t count_violations(bool (*check)(std::span<const RegisterCall>)) const;

  // The store reports:

  /// It begins to write `version` because of `request`. Each write of a key has its own version.
  void wrote(const Request& request, std::uint64_t version, Time now);
  /// It answers `request` with `version`; 0: with the value at the start, or none.
  void read(const Request& request, std::uint64_t version);
  /// It executes `request`. A message that no call sent is a call in doubt.
  void executed(const Request& request, std::string_view operation, Time now);
  /// It divides `request`, which names several keys, and begins a call for each of them.
  void divide(const Request& request);

  /// The call of a request that a server forwards to another one; nothing if no call sent it.
  [[nodiscard]] std::optional<std::size_t> call_of(const Request& request) const;
  /// The other server executes `request` for that call.
  void take_over(const Request& request, std::optional<std::size_t> call);

  // The network reports:

  /// A client sends `request`. Returns the number of the call.
  std::size_t begin(const Host& client, const Request& request);
  void end(std::size_t call, const Reply& reply, Time now);

  void repeat(std::size_t call) { calls_[call].is_repeated = true; }

  /// Another request is at this address now.
  void forget(const Request& request) { sent_.erase(&request); }

 private:
  std::string name_;
  const RecordedStore& store_;
  std::deque<StoreCall> calls_;
  // Never iterated, because the order of addresses varies.
  std::unordered_map<const Request*, std::size_t> sent_;
};

/// A store whose calls can be recorded.
class RecordedStore {
 public:
  /// True if an operation of its users writes a register.
  [[nodiscard]] virtual bool writes(OperationId operation) const = 0;

  /// True if an operation removes the key from its register.
  [[nodiscard]] virtual bool removes(OperationId) const { return false; }

  /// The name of an operation. Empty if the keys are registers, which each call reads or writes.
  [[nodiscard]] virtual std::string_view name_of(OperationId) const { return {}; }

  /// Reports all calls from now on to `history`, which must outlive the run.
  virtual void report_to(StoreHistory& history) = 0;

 protected:
  ~RecordedStore() = default;
};

}  // namespace napkin
