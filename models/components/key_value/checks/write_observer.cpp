#include "models/components/key_value/checks/write_observer.h"

#include <algorithm>
#include <span>

namespace napkin::components {

void WriteObserver::open(const ReportedWrite& write) {
  if (write.coordinator >= open_.size()) {
    open_.resize(write.coordinator + 1);
  }
  std::vector<OpenWrite>& writes = open_[write.coordinator];
  if (write.place >= writes.size()) {
    writes.resize(write.place + 1);
  }
  OpenWrite& opened = writes[write.place];
  opened.key = write.key;
  opened.version = write.version;
  opened.is_acknowledged = false;
  opened.count = 0;
}

void WriteObserver::add_holder(const ReportedWrite& write, std::uint32_t node) {
  const bool has_place =
      write.coordinator < open_.size() && write.place < open_[write.coordinator].size();
  OpenWrite* const found = has_place ? &open_[write.coordinator][write.place] : nullptr;
  if (found == nullptr || found->key != write.key || found->version != write.version) {
    log_.add_holder(write.key, write.version, node);  // its coordinator has ended
    return;
  }
  const auto end = found->holders.begin() + found->count;
  if (std::find(found->holders.begin(), end, node) == end && found->count < found->holders.size()) {
    found->holders[found->count++] = node;
  }
}

void WriteObserver::acknowledged(const ReportedWrite& write, Time since, Time now) {
  record_.note([=, this] {
    ++acknowledged_writes_;
    if (kind_ == Kind::kLog) {
      open_[write.coordinator][write.place].is_acknowledged = true;
    } else if (kind_ == Kind::kSiblings) {
      siblings_.acknowledge(write.key, write.version);
    } else {
      values_.record(write.key, write.version, since, now);
    }
  });
}

void WriteObserver::unheard(std::uint32_t coordinator, std::uint64_t key, std::uint64_t version) {
  record_.note([=, this] {
    if (kind_ == Kind::kLog) {
      for (OpenWrite& write : open_[coordinator]) {
        write.is_acknowledged =
            write.is_acknowledged && (write.key != key || write.version != version);
      }
      log_.withdraw(key, version);
    } else if (kind_ == Kind::kSiblings) {
      siblings_.withdraw(key, version);
    } else {
      values_.withdraw(key, version);
    }
  });
}

void WriteObserver::close(const ReportedWrite& write) {
  OpenWrite& ended = open_[write.coordinator][write.place];
  if (ended.is_acknowledged) {
    log_.record(ended.key, ended.version, std::span(ended.holders).first(ended.count));
  }
  ended.version = 0;  // no write has it
}

void WriteObserver::read(const Request& request,
                         const Reply& reply,
                         const structures::List& expected) {
  ++reads_.all;
  const bool is_current = std::ranges::all_of(
      expected, [&reply](std::uint64_t version) { return includes(reply, version); });
  reads_.current += is_current ? 1 : 0;
  reads_.found += reply.value > 0 ? 1 : 0;
  reads_.siblings += static_cast<std::int64_t>(reply.value);
  if (history_ != nullptr) [[unlikely]] {
    history_->read(request,
                   reply.value == 0 ? 0 : reply.content.as<structures::Items>().list->front());
  }
}

std::optional<std::int64_t> WriteObserver::lost(const ValueLedger::Held& held) const {
  if (kind_ != Kind::kLog) {
    return values_.tally(held).lost;
  }
  return log_.is_known() ? std::optional<std::int64_t>(log_.lost()) : std::nullopt;
}

std::int64_t WriteObserver::at_risk(const ValueLedger::Held& held) const {
  return kind_ == Kind::kLog ? static_cast<std::int64_t>(log_.at_risk())
                             : values_.tally(held).at_risk;
}

}  // namespace napkin::components
