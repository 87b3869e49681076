#include "models/structures/list.h"

#include <algorithm>
#include <functional>
#include <limits>

#include "models/algorithms/base/id_slots.h"
#include "models/algorithms/feed/feed_merge.h"

namespace napkin::structures {

namespace {

bool is_newest_first(const List& list) {
  return std::ranges::is_sorted(list, std::greater<>());
}

/// A merged reply has the status with the largest weight.
int weight_of(Status status) {
  return status == Status::kOk ? 0 : is_answer(status) ? 1 : 2;
}

}  // namespace

Reply list_reply(List list, std::size_t first) {
  if (list.size() > first) {
    list.resize(first);
  }
  const std::uint64_t count = list.size();
  constexpr std::uint64_t kBytesMax = std::numeric_limits<std::uint32_t>::max();
  return {.bytes = static_cast<std::uint32_t>(std::min(count * sizeof(std::uint64_t), kBytesMax)),
          .value = count,
          .content = Content::of(Items{.list = std::move(list), .missing = {}})};
}

List joined(std::span<const List> lists) {
  if (lists.size() == 1) {
    return lists.front();
  }
  if (std::ranges::all_of(lists, is_newest_first)) {
    return algorithms::merge_newest(lists, ~std::size_t{0});
  }
  algorithms::IdSlots known;
  List all;
  for (const List& list : lists) {
    for (const std::uint64_t item : list) {
      if (known.find(item) == algorithms::IdSlots::kNone) {
        known.insert(item);
        all.push_back(item);
      }
    }
  }
  return all;
}

Reply merged(std::span<const Reply> replies, std::size_t first) {
  Status status = Status::kOk;
  std::uint64_t sum = 0;
  std::vector<List> lists;
  List missing;
  for (const Reply& reply : replies) {
    status = weight_of(reply.status) > weight_of(status) ? reply.status : status;
    sum += reply.value;
    if (!reply.content.empty()) {
      const auto& items = reply.content.as<Items>();
      missing.insert(missing.end(), items.missing.begin(), items.missing.end());
      if (items.list) {
        lists.push_back(*items.list);
      }
    }
  }
  const bool is_list = !lists.empty() || replies.empty();
  Reply result = is_list ? list_reply(joined(lists), first) : Reply{.value = sum};
  result.status = status;
  if (!missing.empty()) {
    std::optional<List> list = is_list ? result.content.as<Items>().list : std::nullopt;
    result.content = Content::of(Items{.list = std::move(list), .missing = std::move(missing)});
  }
  return result;
}

Reply with_missing_key(Reply reply, std::uint64_t key) {
  if (reply.status == Status::kNotFound) {
    Items items = reply.content.empty() ? Items{} : reply.content.as<Items>();
    items.missing = {key};
    reply.content = Content::of(std::move(items));
  }
  return reply;
}

Reply found_reply(Status status, std::uint64_t key) {
  Reply reply = list_reply(status == Status::kOk ? List{key} : List{}, 1);
  reply.status = status;
  return with_missing_key(std::move(reply), key);
}

const List& missing_keys(const Reply& reply) {
  static const List kNone;
  return reply.content.holds<Items>() ? reply.content.as<Items>().missing : kNone;
}

}  // namespace napkin::structures
