#include "models/components/message_queue/message_book.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

MessageBook::MessageBook(std::size_t partitions,
                         std::vector<OperationRecorder*> work,
                         const Kernel* clock,
                         std::size_t regions)
    : work_(std::move(work)),
      clock_(clock),
      partitions_(partitions),
      terms_(partitions),
      last_ids_(regions),
      opened_in_(partitions),
      removed_bytes_(partitions),
      opened_bytes_(partitions),
      owed_(work_.size(), opened_in_),
      discards_(work_.size()) {}

bool MessageBook::Entry::is_done() const {
  return !shares.empty() && std::ranges::none_of(shares, &Share::is_open);
}

/// Work of another region is recorded when it ends, with the right duration.
OperationRecorder::Place MessageBook::begin(std::size_t consumer, Duration ago) const {
  return work_[consumer]->begin(clock_->now() - ago);
}

/// Regions number their messages by the time, so that they need no common counter.
std::uint64_t MessageBook::next_id(Time now, std::size_t region) {
  if (clock_ == nullptr) {
    return opened_ + 1;
  }
  std::uint64_t& last = last_ids_[region];
  last = std::max(last + 1, static_cast<std::uint64_t>(now.count()) / last_ids_.size());
  return last * last_ids_.size() + region;
}

template <class Change>
void MessageBook::with_entry(std::size_t partition, std::uint64_t id, Change change) {
  record_.note([&entries = partitions_[partition], id, change] {
    if (const auto entry = entries.find(id); entry != entries.end()) {
      change(entries, entry);
    }
  });
}

void MessageBook::open(std::size_t partition,
                       std::uint64_t term,
                       Message& message,
                       std::size_t region) {
  message.id = next_id(message.published, region);
  Entry entry{.published = message.published,
              .intended = message.request.intended,
              .term = term,
              .bytes = message.request.bytes,
              .shares = std::vector<Share>(work_.size())};
  record_.note([this,
                partition,
                id = message.id,
                number = message.number,
                entry = std::move(entry)]() mutable {
    ++opened_;
    ++opened_in_[partition];
    for (std::vector<std::int64_t>& owed : owed_) {
      ++owed[partition];
    }
    entry.is_repeated = number != 0 && !numbers_.first_sight(number, entry.published);
    for (std::size_t consumer = 0; clock_ == nullptr && consumer < work_.size(); ++consumer) {
      entry.shares[consumer].place = work_[consumer]->begin(entry.intended);
    }
    bytes_ += entry.bytes;
    opened_bytes_[partition] += entry.bytes;
    partitions_[partition].emplace_hint(partitions_[partition].end(), id, std::move(entry));
    longest_.record(static_cast<double>(++waiting_));
  });
}

void MessageBook::accept(std::size_t partition, const Message& message) {
  with_entry(partition, message.id, [](Entries&, auto entry) { ++entry->second.acceptances; });
}

void MessageBook::withdraw(std::size_t partition, std::uint64_t id) {
  with_entry(partition, id, [](Entries&, auto entry) { --entry->second.acceptances; });
}

SharedRecord::Later<bool> MessageBook::sent(std::size_t partition,
                                            const Message& message,
                                            std::size_t consumer) {
  return record_.ask([this, partition, id = message.id, consumer] {
    const auto entry = partitions_[partition].find(id);
    if (entry == partitions_[partition].end()) {
      ++duplicated_;  // a new leader does not know yet that all are done with it
      return true;
    }
    Share& share = entry->second.shares[consumer];
    const bool is_duplicate = share.was_sent || !share.is_open || entry->second.is_repeated;
    duplicated_ += is_duplicate ? 1 : 0;
    share.was_sent = true;
    return is_duplicate;
  });
}

void MessageBook::taken(std::size_t consumer,
                        const SharedRecord::Later<bool>& was_duplicate,
                        Time time) {
  record_.note([this, consumer, was_duplicate, time] {
    if (was_duplicate.get()) {
      work_[consumer]->count_repeated(time);
    }
  });
}

void MessageBook::unsent(std::size_t partition,
                         const Message& message,
                         std::size_t consumer,
                         const SharedRecord::Later<bool>& was_duplicate) {
  record_.note([this, partition, id = message.id, consumer, was_duplicate] {
    const auto entry = partitions_[partition].find(id);
    if (was_duplicate.get()) {
      duplicated_ -= duplicated_ > 0 ? 1 : 0;  // the warm-up may have ended meanwhile
    } else if (entry != partitions_[partition].end()) {
      entry->second.shares[consumer].was_sent = false;
    }
  });
}

void MessageBook::finish(
    std::size_t partition, const Message& message, std::size_t consumer, Status status, Time now) {
  with_entry(partition, message.id, [=, this](Entries&, auto entry) {
    if (Share& share = entry->second.shares[consumer]; std::exchange(share.is_open, false)) {
      --owed_[consumer][partition];
      if (discards_[consumer] && !is_answer(status) && entry->second.acceptances > 0) {
        discarded_ += std::exchange(entry->second.is_discarded, true) ? 0 : 1;
      }
      work_[consumer]->end(
          clock_ == nullptr ? share.place : begin(consumer, now - entry->second.intended), status);
      if (entry->second.is_done()) {
        --waiting_;
        lag_.record(static_cast<double>((now - entry->second.published).count()));
      }
    }
  });
}

void MessageBook::remove(std::size_t partition, const Message& message, Time now) {
  with_entry(partition, message.id, [this, now](Entries& entries, Entries::iterator entry) {
    if (!entry->second.is_done()) {
      lag_.record(static_cast<double>((now - entry->second.published).count()));
    }
    removed_bytes_[static_cast<std::size_t>(&entries - partitions_.data())] += entry->second.bytes;
    close(entries, entry);
  });
}

void MessageBook::lose(std::size_t partition, const Message& message) {
  with_entry(partition, message.id, [this](Entries& entries, Entries::iterator entry) {
    lose(entries, entry);
  });
}

void MessageBook::cut(std::size_t partition, const Message& message) {
  with_entry(partition, message.id, [this, partition](Entries& entries, Entries::iterator entry) {
    if (entry->second.term < terms_[partition]) {
      lose(entries, entry);
    }
  });
}

void MessageBook::lose(Entries& entries, Entries::iterator entry) {
  const Entry& gone = entry->second;
  lost_ += gone.acceptances > 0 && !gone.is_done() && !gone.is_discarded ? 1 : 0;
  close(entries, entry);
}

void MessageBook::close(Entries& entries, Entries::iterator entry) {
  const auto partition = static_cast<std::size_t>(&entries - partitions_.data());
  for (std::size_t consumer = 0; consumer < owed_.size(); ++consumer) {
    owed_[consumer][partition] -= entry->second.shares[consumer].is_open ? 1 : 0;
  }
  for (std::size_t consumer = 0; consumer < work_.size(); ++consumer) {
    const Share& share = entry->second.shares[consumer];
    if (share.is_open) {
      work_[consumer]->give_up(clock_ == nullptr ? share.place : begin(consumer, Duration{0}));
    }
  }
  bytes_ -= entry->second.bytes;
  waiting_ -= entry->second.is_done() ? 0 : 1;
  ++closed_;
  entries.erase(entry);
}

void MessageBook::keep_only(std::size_t partition,
                            std::uint64_t term,
                            const std::vector<std::uint64_t>& ids) {
  record_.note([=, this] {
    if (term < terms_[partition]) {
      return;
    }
    terms_[partition] = term;
    Entries& entries = partitions_[partition];
    for (auto entry = entries.begin(); entry != entries.end();) {
      const auto current = entry++;
      if (std::binary_search(ids.begin(), ids.end(), current->first)) {
        current->second.term = term;
      } else {
        lose(entries, current);
      }
    }
  });
}

void MessageBook::restart_statistics(Time now) {
  lost_ = 0;
  unstored_ = 0;
  discarded_ = 0;
  duplicated_ = 0;
  longest_.restart(static_cast<double>(waiting_));
  lag_.restart(static_cast<double>(oldest(now).count()));
}

void MessageBook::restart_peaks(Time now) {
  longest_.restart_recent(static_cast<double>(waiting_));
  lag_.restart_recent(static_cast<double>(oldest(now).count()));
}

Peak MessageBook::lag(Time now) const {
  Peak lag = lag_;
  lag.record(static_cast<double>(oldest(now).count()));
  return lag;
}

/// The age of the oldest unfinished message. One that only a replaced leader has does not wait for
/// consumers, unless its publisher was told so.
Duration MessageBook::oldest(Time now) const {
  Duration oldest{0};
  for (std::size_t partition = 0; partition < partitions_.size(); ++partition) {
    for (const auto& [id, entry] : partitions_[partition]) {
      if (!entry.is_done() && (entry.term >= terms_[partition] || entry.acceptances > 0)) {
        oldest = std::max(oldest, now - entry.published);  // a clock ahead of `now` does not count
        break;
      }
    }
  }
  return oldest;
}

bool MessageBook::balances() const {
  std::uint64_t open = 0;
  std::int64_t owed = 0;
  for (const Entries& entries : partitions_) {
    open += entries.size();
    owed += std::ranges::count_if(entries, [](const auto& one) { return !one.second.is_done(); });
  }
  return opened_ == closed_ + open && waiting_ == owed;
}

}  // namespace napkin::components
