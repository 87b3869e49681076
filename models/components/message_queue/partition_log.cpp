#include "models/components/message_queue/partition_log.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

using algorithms::DeliveryQueue;

std::uint64_t PartitionLog::Piece::bytes() const {
  std::uint64_t bytes = 0;
  for (const std::optional<Message>& message : messages) {
    bytes += message ? message->request.bytes : 0;
  }
  return bytes;
}

PartitionLog::PartitionLog(std::size_t partition,
                           const std::vector<DeliveryQueue::Options>& consumers,
                           MessageBook& book)
    : partition_(partition), book_(&book), groups_(consumers.begin(), consumers.end()) {}

std::optional<Message> PartitionLog::find(std::uint64_t number) const {
  const auto found = std::find_if(log_.rbegin(), log_.rend(), [number](const auto& message) {
    return message && message->number == number;
  });
  return found == log_.rend() ? std::nullopt : *found;
}

PartitionLog::Offset PartitionLog::append(const Message& message) {
  const Offset offset = end();
  log_.emplace_back(message);
  positions_.append();
  unsaved_bytes_ += message.request.bytes;
  if (message.number != 0) {
    numbers_.first_sight(message.number, message.published);
  }
  return offset;
}

void PartitionLog::crash(bool disk_lost) {
  for (const std::optional<Message>& message : log_) {
    if (message) {
      book_->cut(partition_, *message);
    }
  }
  cut(disk_lost ? 0 : positions_.durable.records);
  if (disk_lost) {
    terms_ = {};
    numbers_ = algorithms::DeduplicationWindow({});
    first_ = 0;
    positions_.cut({});
  }
}

void PartitionLog::follow(const algorithms::LeaderEpochs& terms, Offset end) {
  terms_.truncate(this->end());
  const Offset common = terms_.common_end(this->end(), terms, end);
  for (Offset offset = std::max(common, first_); offset < this->end(); ++offset) {
    if (const std::optional<Message>& message = log_[offset - first_]) {
      book_->cut(partition_, *message);
    }
  }
  cut(common);
  terms_ = terms;
}

/// Messages that it has already are left out: the piece may be the answer to a repeated question.
void PartitionLog::store(const Piece& piece) {
  done_ = 0;
  if (piece.from > end()) {  // the leader has finished the messages in between
    log_.clear();
    first_ = piece.from;
    positions_.end = {piece.from};
  }
  for (std::size_t index = end() - piece.from; index < piece.messages.size(); ++index) {
    if (const std::optional<Message>& message = piece.messages[index]) {
      append(*message);
    } else {
      log_.emplace_back();
      positions_.append();
    }
  }
  for (std::size_t consumer = 0; consumer < groups_.size(); ++consumer) {
    groups_[consumer].finished = piece.finished[consumer];
  }
  while (first_ < piece.first) {  // the piece begins later
    remove_first();
  }
}

void PartitionLog::lead(std::uint64_t term) {
  terms_.truncate(end());
  terms_.assign(term, end());
  std::vector<std::uint64_t> ids;
  for (const std::optional<Message>& message : log_) {
    if (message) {
      ids.push_back(message->id);
    }
  }
  book_->keep_only(partition_, term, ids);
  for (Group& group : groups_) {
    group.ready = DeliveryQueue(group.retries);
    group.states.clear();
    group.tried.clear();
    group.finished = std::clamp(group.finished, first_, end());
  }
  done_ = 0;
  while (is_done(first_ + done_)) {
    ++done_;
  }
}

PartitionLog::Piece PartitionLog::piece(Offset from, std::size_t count) const {
  Piece piece{.first = first_, .from = std::max(from, first_)};
  const auto begin = log_.begin() + static_cast<std::ptrdiff_t>(piece.from - first_);
  const auto left = static_cast<std::size_t>(log_.end() - begin);
  piece.messages.assign(begin, begin + static_cast<std::ptrdiff_t>(std::min(count, left)));
  for (const Group& group : groups_) {
    piece.finished.push_back(group.finished);
  }
  return piece;
}

std::size_t PartitionLog::release(Offset end, Time now) {
  std::size_t most = 0;
  for (Group& group : groups_) {
    std::size_t count = 0;
    for (Offset offset = group.finished + group.states.size(); offset < end; ++offset) {
      most = std::max(most, ++count);
      group.states.push_back(State::kReady);
      if (log_[offset - first_]) {
        group.ready.publish(offset, now);
      } else {
        finish(group, offset);
      }
    }
  }
  return most;
}

std::optional<PartitionLog::Delivery> PartitionLog::receive(std::size_t consumer, Time now) {
  Group& group = groups_[consumer];
  while (const auto next = group.ready.receive(now)) {
    const Offset offset = next->message;
    const auto tried = group.tried.extract(offset);
    if (!group.is_open(offset)) {
      group.ready.acknowledge(next->receipt);  // it was dropped or acknowledged while it waited
      continue;
    }
    group.states[offset - group.finished] = State::kTaken;
    return Delivery{
        offset, next->receipt, *log_[offset - first_], tried ? tried.mapped() : nullptr};
  }
  return std::nullopt;
}

std::int64_t PartitionLog::commit(std::size_t consumer, Offset end, Time now) {
  std::int64_t count = 0;
  while (groups_[consumer].finished < end) {
    const std::optional<Delivery> next = receive(consumer, now);
    if (!next) {
      break;
    }
    acknowledge(consumer, *next, now);
    ++count;
  }
  return count;
}

bool PartitionLog::acknowledge(std::size_t consumer, const Delivery& delivery, Time now) {
  groups_[consumer].ready.acknowledge(delivery.receipt);
  const bool is_open = groups_[consumer].is_open(delivery.offset);
  if (is_open) {
    finish(consumer, delivery, Status::kOk, now);
  }
  return is_open;
}

bool PartitionLog::retry(std::size_t consumer, const Delivery& delivery, Time now) {
  Group& group = groups_[consumer];
  if (!group.is_open(delivery.offset)) {  // the worker of an earlier attempt has finished it
    group.ready.acknowledge(delivery.receipt);
    return true;
  }
  const std::size_t dead_before = group.ready.dead_letters().size();
  group.ready.fail(delivery.receipt, now);
  if (group.ready.dead_letters().size() > dead_before) {
    finish(consumer, delivery, Status::kUnavailable, now);
    return false;
  }
  group.states[delivery.offset - group.finished] = State::kReady;
  group.tried[delivery.offset] = delivery.tried;
  return true;
}

void PartitionLog::bury(std::size_t consumer, const Delivery& delivery, Time now) {
  groups_[consumer].ready.reject(delivery.receipt);
  finish(consumer, delivery, Status::kUnavailable, now);
}

bool PartitionLog::drop_oldest(Time now) {
  for (Offset offset = first_; offset < end(); ++offset) {
    if (log_[offset - first_] && !is_taken(offset) && !is_done(offset)) {
      drop(offset);
      remove_finished(now);
      return true;
    }
  }
  return false;
}

bool PartitionLog::expire(Time limit, Time now) {
  bool was_awaited = false;
  for (Offset offset = first_; offset < end(); ++offset) {
    const std::optional<Message>& message = log_[offset - first_];
    if (message && message->published >= limit) {
      break;
    }
    if (message && !is_taken(offset)) {
      was_awaited = was_awaited || (!groups_.empty() && !is_done(offset));
      drop(offset);
    }
  }
  remove_finished(now);
  return was_awaited;
}

bool PartitionLog::is_taken(Offset offset) const {
  return std::any_of(groups_.begin(), groups_.end(), [offset](const Group& group) {
    return offset >= group.finished && offset - group.finished < group.states.size() &&
           group.states[offset - group.finished] == State::kTaken;
  });
}

bool PartitionLog::is_finished(Offset offset) const {
  return std::all_of(groups_.begin(), groups_.end(), [offset](const Group& group) {
    return group.finished > offset;
  });
}

/// Also true for a message that has overtaken an earlier one.
bool PartitionLog::is_done(Offset offset) const {
  return !groups_.empty() && std::ranges::all_of(groups_, [offset](const Group& group) {
    return offset < group.finished + group.states.size() && !group.is_open(offset);
  });
}

void PartitionLog::finish(std::size_t consumer, const Delivery& delivery, Status status, Time now) {
  book_->finish(partition_, delivery.message, consumer, status, now);
  finish(groups_[consumer], delivery.offset);
  remove_finished(now);
}

void PartitionLog::finish(Group& group, Offset offset) {
  if (offset < group.finished || offset - group.finished >= group.states.size()) {
    return;
  }
  const bool was_open =
      std::exchange(group.states[offset - group.finished], State::kFinished) != State::kFinished;
  done_ += was_open && is_done(offset) ? 1 : 0;
  while (!group.states.empty() && group.states.front() == State::kFinished) {
    group.states.pop_front();
    ++group.finished;
  }
}

void PartitionLog::drop(Offset offset) {
  book_->lose(partition_, *log_[offset - first_]);
  log_[offset - first_].reset();
  for (Group& group : groups_) {
    finish(group, offset);
  }
}

/// A dropped message stays until the consumer groups know that it is gone. Without consumer groups,
/// messages stay until they are too old.
void PartitionLog::remove_finished(Time now) {
  while (!log_.empty() && (groups_.empty() ? !log_.front() : is_finished(first_))) {
    if (log_.front()) {
      book_->remove(partition_, *log_.front(), now);
    }
    remove_first();
  }
}

void PartitionLog::remove_first() {
  log_.pop_front();
  done_ -= done_ > 0 ? 1 : 0;
  ++first_;
}

/// Removes the messages from `end` on. Their publishers may send them again.
void PartitionLog::cut(Offset end) {
  done_ = 0;
  while (!log_.empty() && this->end() > end) {
    if (log_.back()) {
      numbers_.forget(log_.back()->number);
    }
    log_.pop_back();
    positions_.cut({this->end() - 1});
  }
}

}  // namespace napkin::components
