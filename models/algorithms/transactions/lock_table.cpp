#include "models/algorithms/transactions/lock_table.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

bool LockTable::is_compatible(const Lock& lock, const Request& request) {
  return std::ranges::all_of(lock.holders, [&](const auto& holder) {
    return holder.first == request.transaction ||
           (holder.second == Mode::kShared && request.mode == Mode::kShared);
  });
}

bool LockTable::acquire(std::uint64_t transaction, std::uint64_t key, Mode mode) {
  Transaction& owner = transactions_[transaction];
  NAPKIN_CONTRACT(!owner.waits_for.has_value());
  Lock& lock = locks_[key];
  const auto held = lock.holders.find(transaction);
  const bool is_holder = held != lock.holders.end();
  if (is_holder && (held->second == Mode::kExclusive || mode == Mode::kShared)) {
    return true;
  }
  const Request request{transaction, mode};
  if (is_compatible(lock, request) && (is_holder || lock.waiting.empty())) {
    lock.holders[transaction] = mode;
    owner.keys.insert(key);
    return true;
  }
  lock.waiting.insert(is_holder ? lock.waiting.begin() : lock.waiting.end(), request);
  owner.waits_for = key;
  return false;
}

std::vector<std::uint64_t> LockTable::release_all(std::uint64_t transaction) {
  std::vector<std::uint64_t> granted;
  const auto found = transactions_.find(transaction);
  if (found == transactions_.end()) {
    return granted;
  }
  const Transaction ended = std::move(found->second);
  transactions_.erase(found);
  std::set<std::uint64_t> keys = ended.keys;
  if (ended.waits_for.has_value()) {
    std::erase_if(locks_.at(*ended.waits_for).waiting,
                  [&](const Request& request) { return request.transaction == transaction; });
    keys.insert(*ended.waits_for);
  }
  for (const std::uint64_t key : keys) {
    locks_.at(key).holders.erase(transaction);
    grant_waiting(key, &granted);
  }
  return granted;
}

void LockTable::grant_waiting(std::uint64_t key, std::vector<std::uint64_t>* granted) {
  Lock& lock = locks_.at(key);
  while (!lock.waiting.empty() && is_compatible(lock, lock.waiting.front())) {
    const Request request = lock.waiting.front();
    lock.waiting.pop_front();
    lock.holders[request.transaction] = request.mode;
    Transaction& owner = transactions_.at(request.transaction);
    owner.keys.insert(key);
    owner.waits_for.reset();
    granted->push_back(request.transaction);
  }
  if (lock.holders.empty()) {
    locks_.erase(key);
  }
}

std::vector<std::uint64_t> LockTable::blockers(std::uint64_t transaction) const {
  std::vector<std::uint64_t> found;
  const auto owner = transactions_.find(transaction);
  if (owner == transactions_.end() || !owner->second.waits_for.has_value()) {
    return found;
  }
  const Lock& lock = locks_.at(*owner->second.waits_for);
  const auto own = std::ranges::find(lock.waiting, transaction, &Request::transaction);
  const auto conflicts = [&](std::uint64_t other, Mode mode) {
    return other != transaction && (mode == Mode::kExclusive || own->mode == Mode::kExclusive);
  };
  for (const auto& [holder, mode] : lock.holders) {
    if (conflicts(holder, mode)) {
      found.push_back(holder);
    }
  }
  for (auto ahead = lock.waiting.begin(); ahead != own; ++ahead) {
    if (conflicts(ahead->transaction, ahead->mode)) {
      found.push_back(ahead->transaction);
    }
  }
  return found;
}

std::optional<std::uint64_t> LockTable::deadlock_victim(std::uint64_t waiting) const {
  // Depth-first search of the wait-for graph. `path` leads from `waiting` to the current
  // transaction.
  struct Step {
    std::uint64_t transaction;
    std::vector<std::uint64_t> blockers;
  };

  std::set<std::uint64_t> seen{waiting};
  std::vector<Step> path{{waiting, blockers(waiting)}};
  while (!path.empty()) {
    std::vector<std::uint64_t>& left = path.back().blockers;
    if (left.empty()) {
      path.pop_back();
      continue;
    }
    const std::uint64_t next = left.back();
    left.pop_back();
    if (next == waiting) {
      return std::ranges::min_element(path,
                                      {},
                                      [this](const Step& step) {
                                        return std::pair(
                                            transactions_.at(step.transaction).keys.size(),
                                            ~step.transaction);
                                      })
          ->transaction;
    }
    if (seen.insert(next).second) {
      path.push_back({next, blockers(next)});
    }
  }
  return std::nullopt;
}

bool LockTable::is_waiting(std::uint64_t transaction) const {
  const auto found = transactions_.find(transaction);
  return found != transactions_.end() && found->second.waits_for.has_value();
}

std::vector<std::uint64_t> LockTable::holders(std::uint64_t key) const {
  std::vector<std::uint64_t> found;
  const auto lock = locks_.find(key);
  if (lock != locks_.end()) {
    for (const auto& [transaction, mode] : lock->second.holders) {
      found.push_back(transaction);
    }
  }
  return found;
}

}  // namespace napkin::algorithms
