#include "sim/run/instances.h"

#include <algorithm>
#include <string>
#include <utility>

namespace napkin {

namespace {

/// A partition between two groups of servers isolates neither group, because both still reach their
/// users. A region without users has only its servers to compare with.
bool is_cut_off(const Host& host) {
  std::size_t users = 0;
  std::size_t users_blocked = 0;
  std::size_t servers = 0;
  std::size_t servers_blocked = 0;
  for (const auto& other : host.region().hosts()) {
    const bool is_server = other->options().in_data_centre;
    ++(is_server ? servers : users);
    if ((host.blocks_from & other->blocks_to) != 0) {
      ++(is_server ? servers_blocked : users_blocked);
    }
  }
  return users > 0 ? users_blocked == users && servers_blocked > 0 : 2 * servers_blocked > servers;
}

}  // namespace

bool is_live(const Host& host) {
  return host.serves() && (!host.paused() || host.pauses_itself()) &&
         (host.blocks_from == 0 || !is_cut_off(host));
}

InstanceKeeper::Census InstanceKeeper::inspect(Time now) {
  Census census;
  for (std::size_t index = 0; index < component_.endpoints().size(); ++index) {
    if (!is_member(component_, index)) {
      continue;
    }
    ++census.members;
    const Host& host = component_.endpoints()[index]->host();
    if (is_live(host)) {
      ++census.live;
      failures_.erase(index);
      continue;
    }
    if (host.up() && !host.serves()) {
      ++census.starting;
      failures_.erase(index);
      continue;
    }
    Failure& failure = failures_.try_emplace(index, Failure{.since = now}).first->second;
    const bool has_exited = !host.up() && host.crash_manner() == CrashManner::kProcessDies;
    const bool is_near = &host.region() == &component_.region();  // regions share nothing
    if (is_near && !failure.is_reported && (has_exited || now - failure.since >= replace_after_)) {
      failure.is_reported = true;
      census.failed.push_back(index);
    }
  }
  return census;
}

Roster::Places InstanceKeeper::places() const {
  return {.is_live = is_live, .is_usable = [this](const Host::Options& host) {
            return !component_.region().is_down(host);
          }};
}

void InstanceKeeper::replace(std::size_t index) {
  Host& host = component_.endpoints()[index]->host();
  const auto failure = failures_.find(index);
  if (failure == failures_.end() || !std::exchange(failure->second.is_reported, false) ||
      is_live(host) || !is_member(component_, index)) {
    return;
  }
  if (auto* const roster = dynamic_cast<Roster*>(&component_)) {
    if (roster->replace_instance(index, places())) {
      record_decision(component_.region(), DecisionType::kReplaced, host);
    }
  } else if (!host.up() && places().is_usable(host.options())) {
    host.restart();
    record_decision(component_.region(), DecisionType::kReplaced, host);
  }
}

void InstanceKeeper::resize(std::int64_t by) {
  const Roster::Places usable = places();
  if (auto* const roster = dynamic_cast<Roster*>(&component_)) {
    while (by > 0 && roster->start_instance(usable)) {
      --by;
    }
  }
  // In a place that is down, the remaining instances fail.
  if (by != 0) {
    component_.resize(by);
  }
}

}  // namespace napkin
