#include "models/common/replication/store_observer.h"

#include <algorithm>

#include "models/structures/arguments.h"
#include "sim/net/turns.h"

namespace napkin::components {

Time StoreObserver::unsafe_since(bool fails_over) const {
  Time since = unsafe_since_;
  for (const auto& [shard, crash] : lone_primaries_) {
    since = fails_over ? std::min(since, crash.second) : since;
  }
  return since;
}

void StoreObserver::found_primary(std::size_t shard, std::size_t member, Time now) {
  Turns::take();
  if (const auto crash = lone_primaries_.extract(shard); crash && crash.mapped().first != member) {
    unsafe_since_ = std::min(unsafe_since_, crash.mapped().second);
  }
  for (PrimaryLosses* const losses : {&losses_, &restores_}) {
    const auto lost = losses->without_since.find(shard);
    if (lost != losses->without_since.end()) {
      losses->total += now - lost->second;
      ++losses->count;
      losses->without_since.erase(lost);
    }
  }
}

void StoreObserver::cut(std::uint32_t shard, std::uint64_t term, algorithms::LogPosition end) {
  for (auto& [key, writes] : writes_) {
    std::erase_if(writes, [&](const Write& write) {
      return write.shard == shard && write.term == term && write.position > end;
    });
  }
}

void StoreObserver::add_write(const Request& request,
                              std::uint32_t shard,
                              std::uint64_t term,
                              algorithms::LogPosition position,
                              Time now) {
  const std::string_view operation = store_.name_of(request.operation);
  if (!operation.empty()) {
    history_->executed(request, operation, now);
    return;
  }
  std::vector<structures::Change> changes;
  if (!request.content.empty()) {
    changes = request.content.as<structures::Arguments>().changes;
  }
  const auto note = [&](const Request& write) {
    writes_[write.key].push_back({.shard = shard,
                                  .term = term,
                                  .position = position,
                                  .version = ++versions_,
                                  .removes = changes.empty() && store_.removes(request.operation)});
    history_->wrote(write, versions_, now);
  };
  if (changes.empty()) {
    note(request);
  }
  for (const structures::Change& change : changes) {
    Request one = request;  // a transaction writes several keys, so no call is the write of one
    one.key = change.key;
    note(one);
  }
}

void StoreObserver::add_moved(const Request& request,
                              std::uint32_t shard,
                              std::uint64_t term,
                              algorithms::LogPosition position) {
  for (const structures::KeyData& moved : request.content.as<structures::Arguments>().moved) {
    writes_[moved.key].push_back(
        {.shard = shard, .term = term, .position = position, .version = moved.version});
  }
}

void StoreObserver::add_read(const Request& request,
                             std::uint32_t shard,
                             const MemberLog& log,
                             algorithms::LogPosition visible,
                             Time now) {
  const std::string_view operation = store_.name_of(request.operation);
  if (!operation.empty()) {
    history_->executed(request, operation, now);
    return;
  }
  history_->read(request, last_write(request.key, shard, log, visible));
}

std::uint64_t StoreObserver::last_write(std::uint64_t key,
                                        std::uint32_t shard,
                                        const MemberLog& log,
                                        algorithms::LogPosition last) const {
  const auto known = writes_.find(key);
  if (known == writes_.end()) {
    return 0;
  }
  const std::vector<Write>& writes = known->second;
  const auto found = std::find_if(writes.rbegin(), writes.rend(), [&](const Write& write) {
    return write.shard == shard && write.position <= last && !log.is_undone(write.position) &&
           log.terms.epoch_of(write.position.records - 1) == write.term;
  });
  if (found != writes.rend()) {
    return found->version;
  }
  // A key that did not exist when it moved here has no record in this shard. The shard before may
  // have later writes that it never confirmed.
  const auto removal = std::find_if(writes.rbegin(), writes.rend(), [&](const Write& write) {
    return write.removes && write.shard != shard;
  });
  return removal != writes.rend() ? removal->version : 0;
}

}  // namespace napkin::components
