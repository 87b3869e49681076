#pragma once

#include <cstdint>  // uint8_t, uint64_t
#include <string>   // string
#include <utility>  // move
#include <vector>   // vector

#include "sim/net/request.h"

namespace napkin::structures {

struct Command;

/// The result of an operation besides its status. For several keys, numbers are added up and lists
/// are joined.
enum class Result : std::uint8_t {
  kNone,
  kNumber,
  kList,
  kNewestFirst,  ///< a list, the largest first; so are joined lists
};

/// An operation as its structure declares it.
struct OperationInfo {
  std::string name;
  std::string help{};
  Result result = Result::kNone;
  bool any_server = false;  ///< any server can answer; otherwise the key of the request decides
  /// Keys with the same result are on the same server; null: each key has its own place.
  std::uint64_t (*placed_by)(std::uint64_t key) = nullptr;
  bool logged = true;         ///< its changes must survive a crash
  bool always_finds = false;  ///< it never answers "not found"

  [[nodiscard]] bool returns_list() const {
    return result == Result::kList || result == Result::kNewestFirst;
  }
};

/// The operations of a structure. A structure declares them beside its keys:
///
///     void declare(Operations<Counters>& operations) {
///       operations.add("read", &Counters::read)
///           .returns(Result::kNumber)
///           .help("returns the value of the counter");
///     }
template <class S>
class Operations {
 public:
  using Function = Reply (S::*)(const Command&);

  /// Further properties of an operation.
  class Row {
   public:
    explicit Row(OperationInfo& operation) : operation_(operation) {}

    /// One line that describes the effect and the reply.
    Row& help(std::string text) {
      operation_.help = std::move(text);
      return *this;
    }

    Row& returns(Result result) {
      operation_.result = result;
      return *this;
    }

    /// Any server can answer, because the result does not depend on a key.
    Row& any_server() {
      operation_.any_server = true;
      return *this;
    }

    /// Keys for which `place` returns the same number are on the same server.
    Row& placed_by(std::uint64_t (*place)(std::uint64_t key)) {
      operation_.placed_by = place;
      return *this;
    }

    /// It changes nothing, or nothing that must survive a crash. So it does not wait for the disk.
    Row& unlogged() {
      operation_.logged = false;
      return *this;
    }

    /// It never answers "not found", so a cache in front of it can start settled.
    Row& always_finds() {
      operation_.always_finds = true;
      return *this;
    }

   private:
    OperationInfo& operation_;
  };

  Row add(std::string name, Function function) {
    functions_.push_back(function);
    return Row(infos_.emplace_back(OperationInfo{.name = std::move(name)}));
  }

  [[nodiscard]] const std::vector<OperationInfo>& infos() const { return infos_; }

  [[nodiscard]] const std::vector<Function>& functions() const { return functions_; }

 private:
  std::vector<OperationInfo> infos_;
  std::vector<Function> functions_;
};

template <class S>
const Operations<S>& operations_of() {
  static const Operations<S> kOperations = [] {
    Operations<S> operations;
    declare(operations);  // found beside the structure
    return operations;
  }();
  return kOperations;
}

}  // namespace napkin::structures
