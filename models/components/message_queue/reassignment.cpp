// Where the copies of the partitions go when brokers join or leave.

#include <algorithm>
#include <tuple>

#include "models/components/message_queue/queue_state.h"

namespace napkin::components {

namespace {

class Reassignment {
 public:
  Reassignment(const QueueState& state, const BrokerOrder& order)
      : order_(order), copies_(order.places.size()), leaders_(order.places.size()) {
    for (const PartitionState& partition : state.partitions) {
      count(lists_.emplace_back(partition.target.empty() ? partition.brokers : partition.target),
            1);
    }
    for (std::size_t number = 0; number < lists_.size(); ++number) {
      replace_removed(lists_[number], state.partitions[number].brokers);
    }
    // A copy that leads takes its load along, so these move first.
    for (const bool only_leaders : {true, false}) {
      while (even_copies(only_leaders)) {
      }
    }
    while (even_leaders()) {
    }
  }

  [[nodiscard]] const BrokerList& of(std::size_t partition) const { return lists_[partition]; }

 private:
  void count(const BrokerList& list, int sign) {
    leaders_[list.front()] += sign;
    for (const std::uint32_t broker : list) {
      copies_[broker] += sign;
    }
  }

  void move(BrokerList& list, std::size_t slot, std::uint32_t broker) {
    count(list, -1);
    list[slot] = broker;
    count(list, 1);
  }

  /// The other copies in the region of the broker, and those in its zone.
  [[nodiscard]] std::pair<int, int> crowding(const BrokerList& list,
                                             std::size_t slot,
                                             std::uint32_t broker) const {
    std::pair<int, int> others;
    for (std::size_t other = 0; other < list.size(); ++other) {
      if (other != slot && is_member(list[other])) {
        others.first += order_.places[list[other]].first == order_.places[broker].first ? 1 : 0;
        others.second += order_.places[list[other]] == order_.places[broker] ? 1 : 0;
      }
    }
    return others;
  }

  [[nodiscard]] bool is_member(std::uint32_t broker) const {
    return std::ranges::binary_search(order_.members, broker);
  }

  /// `holders` still have a copy, because an earlier move has not ended.
  void replace_removed(BrokerList& list, const BrokerList& holders) {
    for (std::size_t slot = 0; slot < list.size(); ++slot) {
      if (!is_member(list[slot])) {
        move(list, slot, std::ranges::min(order_.members, {}, [&](std::uint32_t one) {
               return std::tuple(has_broker(list, one),
                                 crowding(list, slot, one),
                                 !has_broker(holders, one),
                                 copies_[one]);
             }));
      }
    }
  }

  /// Each broker with the most copies that it can give away gives one away. True if one has moved.
  bool even_copies(bool only_leaders) {
    BrokerList by_load = order_.members;
    std::ranges::sort(
        by_load, {}, [this](std::uint32_t one) { return std::pair(copies_[one], one); });
    for (int load = copies_[by_load.back()]; load > copies_[by_load.front()] + 1; --load) {
      bool has_moved = false;
      for (BrokerList& list : lists_) {
        for (std::size_t slot = 0; slot < (only_leaders ? 1 : list.size()); ++slot) {
          has_moved =
              (copies_[list[slot]] == load && give_away(list, slot, only_leaders)) || has_moved;
        }
      }
      if (has_moved) {
        return true;
      }
    }
    return false;
  }

  bool give_away(BrokerList& list, std::size_t slot, bool with_lead) {
    const std::uint32_t from = list[slot];
    std::uint32_t best = from;
    for (const std::uint32_t to : order_.members) {
      if (copies_[to] < std::min(copies_[from] - 1, copies_[best]) &&
          (!with_lead || leaders_[to] < leaders_[from] - 1) && !has_broker(list, to) &&
          crowding(list, slot, to) <= crowding(list, slot, from)) {
        best = to;
      }
    }
    move(list, slot, best);
    return best != from;
  }

  bool even_leaders() {
    bool has_changed = false;
    for (BrokerList& list : lists_) {
      const auto idlest =
          std::ranges::min_element(list, {}, [this](std::uint32_t one) { return leaders_[one]; });
      if (leaders_[*idlest] < leaders_[list.front()] - 1) {
        count(list, -1);
        std::iter_swap(idlest, list.begin());
        count(list, 1);
        has_changed = true;
      }
    }
    return has_changed;
  }

  const BrokerOrder& order_;
  std::vector<int> copies_;  // by broker
  std::vector<int> leaders_;
  std::vector<BrokerList> lists_;  // by partition
};

}  // namespace

void reassign(QueueState& state, const BrokerOrder& order) {
  const Reassignment targets(state, order);
  for (std::size_t number = 0; number < state.partitions.size(); ++number) {
    PartitionState& partition = state.partitions[number];
    if (targets.of(number) == (partition.target.empty() ? partition.brokers : partition.target)) {
      continue;
    }
    partition.target = targets.of(number);
    for (const std::uint32_t broker : partition.target) {
      if (!has_broker(partition.brokers, broker)) {
        partition.brokers.push_back(broker);
      }
    }
    ++partition.version;
    ++state.version;
    ++state.routes;
  }
}

}  // namespace napkin::components
