#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // uint64_t
#include <optional>  // optional
#include <span>      // span
#include <vector>    // vector

#include "sim/net/request.h"

namespace napkin::structures {

/// Keys, ids, users.
using List = std::vector<std::uint64_t>;

/// The content of a reply that is a list, or that belongs to several keys.
struct Items {
  std::optional<List> list;  ///< nothing: the reply is a number
  List missing;              ///< keys of the request that do not exist
  /// The context of a read from a store with vector clocks. The next write needs it.
  List context{};

  bool operator==(const Items&) const = default;
};

/// A reply with the first items of a list as its content, and their number as its value.
[[nodiscard]] Reply list_reply(List list, std::size_t first);

/// The reply if there is no such list.
[[nodiscard]] inline Reply no_list() {
  Reply reply = list_reply({}, 0);
  reply.status = Status::kNotFound;
  return reply;
}

/// The items of all lists, each once: the largest first if all lists are in this order, otherwise
/// one list after the other.
[[nodiscard]] List joined(std::span<const List> lists);

/// One reply for several keys. Lists are joined, and of these the first items are returned. Other
/// values are added up. Keys that do not exist are left out, and listed as missing. The status is
/// the first failure, or else the first answer other than ok. Without replies, it is an empty list.
[[nodiscard]] Reply merged(std::span<const Reply> replies, std::size_t first);

/// Names the key that a reply belongs to, if it does not exist.
[[nodiscard]] Reply with_missing_key(Reply reply, std::uint64_t key);

/// The reply of a store for one of several keys: a list with this key if it exists.
[[nodiscard]] Reply found_reply(Status status, std::uint64_t key);

/// The keys of the request that do not exist, also if the reply has no list.
[[nodiscard]] const List& missing_keys(const Reply& reply);

}  // namespace napkin::structures
