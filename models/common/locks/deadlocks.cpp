#include "models/common/locks/deadlocks.h"

#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"

namespace napkin::components {

std::uint64_t Deadlocks::add(const Claim& claim) {
  nested_ += claim.outer != 0 ? 1 : 0;
  claims_.emplace_hint(claims_.end(), ++last_, claim);
  return last_;
}

/// A deadlock lasts until a wait is given up, so that is the time to search. In a long queue, only
/// some of these moments get a search.
void Deadlocks::remove(std::uint64_t number, Time now) {
  constexpr std::size_t kClaimsForEachWait = 64;
  const auto claim = claims_.find(number);
  if (claim->second.waits && nested_ > 0 && first_.empty() &&
      (++unchecked_ * kClaimsForEachWait >= claims_.size() || now - checked_ >= 100ms)) {
    first_ = describe();
    unchecked_ = 0;
    checked_ = now;
  }
  nested_ -= claim->second.outer != 0 ? 1 : 0;
  claims_.erase(claim);
}

std::vector<const Deadlocks::Claim*> Deadlocks::stuck() const {
  std::vector<const Claim*> waiting;
  for (const auto& [number, claim] : claims_) {
    if (claim.waits) {
      waiting.push_back(&claim);
    }
  }
  while (true) {
    std::map<const Pool*, Pool::Holders> kept;  // by requests that wait; never iterated
    std::set<std::uint64_t> counted;
    for (const Claim* const claim : waiting) {
      for (auto outer = claims_.find(claim->outer);
           outer != claims_.end() && counted.insert(outer->first).second;
           outer = claims_.find(outer->second.outer)) {
        kept[outer->second.pool].add(outer->second.amount);
      }
    }
    std::set<const Pool*> blocked;  // no claim overtakes another one
    std::vector<const Claim*> left;
    for (const Claim* const claim : waiting) {
      if (blocked.contains(claim->pool) ||
          !kept[claim->pool].admit(claim->amount, claim->pool->maximum())) {
        blocked.insert(claim->pool);
        left.push_back(claim);
      }
    }
    if (left.size() == waiting.size()) {
      return left;
    }
    waiting = std::move(left);
  }
}

std::string Deadlocks::describe() const {
  std::set<std::string> waits;
  for (const Claim* const claim : stuck()) {
    if (const auto outer = claims_.find(claim->outer); outer != claims_.end()) {
      const std::string_view held = outer->second.resource;
      const char* const which = held != claim->resource             ? ""
                                : outer->second.pool == claim->pool ? "more of "
                                                                    : "another key of ";
      waits.insert(fmt::format("hold {} and wait for {}{}", held, which, claim->resource));
    }
  }
  return waits.empty() ? ""
                       : fmt::format("A deadlock in {} lasts until a wait times out: requests {}",
                                     name(),
                                     fmt::join(waits, ", while others "));
}

void Deadlocks::report_notices(Notices& notices) const {
  if (const std::string text = first_.empty() ? describe() : first_; !text.empty()) {
    notices.add(NoticeCode::kDeadlock, name(), text);
  }
}

}  // namespace napkin::components
