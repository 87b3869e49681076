#include "models/components/key_value/checks/sibling_ledger.h"

#include <algorithm>

namespace napkin::components {

using structures::List;

std::set<std::uint64_t> included_in(std::span<const std::uint64_t> versions,
                                    const std::function<const List*(std::uint64_t)>& replaced_by) {
  std::set<std::uint64_t> included;
  List open(versions.begin(), versions.end());
  while (!open.empty()) {
    const std::uint64_t version = open.back();
    open.pop_back();
    const List* const replaced = included.insert(version).second ? replaced_by(version) : nullptr;
    if (replaced != nullptr) {
      open.insert(open.end(), replaced->begin(), replaced->end());
    }
  }
  return included;
}

std::set<std::uint64_t> SiblingLedger::included_in(std::span<const std::uint64_t> versions,
                                                   const Writes& writes) {
  return components::included_in(versions, [&writes](std::uint64_t version) {
    const auto write = std::ranges::find(writes, version, &Write::version);
    return write == writes.end() ? nullptr : &write->replaced;
  });
}

void SiblingLedger::begin(std::uint64_t key, std::uint64_t version, const List* replaced) {
  const std::uint32_t slot = keys_.insert(key);
  writes_.resize(std::max(writes_.size(), keys_.slot_count()));
  writes_[slot].push_back(
      {.version = version, .replaced = replaced == nullptr ? List() : *replaced});
}

void SiblingLedger::acknowledge(std::uint64_t key, std::uint64_t version) {
  Writes& writes = writes_[keys_.find(key)];
  const auto write = std::ranges::find(writes, version, &Write::version);
  if (write == writes.end()) {
    return;  // a later write has been faster
  }
  write->is_acknowledged = true;
  open_.assign(write->replaced.begin(), write->replaced.end());
  while (!open_.empty()) {
    const auto other = std::ranges::find(writes, open_.back(), &Write::version);
    open_.pop_back();
    if (other != writes.end() && !other->is_replaced) {
      other->is_replaced = true;
      write->replaces_acknowledged = write->replaces_acknowledged || other->is_acknowledged;
      open_.insert(open_.end(), other->replaced.begin(), other->replaced.end());
    }
  }
  std::erase_if(writes, [](const Write& one) { return one.is_replaced; });
}

void SiblingLedger::withdraw(std::uint64_t key, std::uint64_t version) {
  Writes& writes = writes_[keys_.find(key)];
  if (const auto write = std::ranges::find(writes, version, &Write::version);
      write != writes.end()) {
    write->is_acknowledged = write->replaces_acknowledged;
  }
}

List SiblingLedger::newest(std::uint64_t key) const {
  List newest;
  const std::uint32_t slot = keys_.find(key);
  if (slot != algorithms::IdSlots::kNone) {
    for (const Write& write : writes_[slot]) {
      if (write.is_acknowledged) {
        newest.push_back(write.version);
      }
    }
  }
  return newest;
}

ValueLedger::Tally SiblingLedger::tally(const Held& held) const {
  ValueLedger::Tally tally;
  keys_.for_each([&](std::uint64_t key, std::uint32_t slot) {
    const std::vector<List> owners = held(key);
    for (const std::uint64_t version : newest(key)) {
      const auto holders = std::ranges::count_if(owners, [&](const List& siblings) {
        return std::ranges::count(siblings, version) > 0 ||
               included_in(siblings, writes_[slot]).contains(version);
      });
      tally.lost += holders == 0 ? 1 : 0;
      tally.at_risk += holders < std::ssize(owners) ? 1 : 0;
    }
  });
  return tally;
}

}  // namespace napkin::components
