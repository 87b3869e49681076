#include "models/components/sql/row_locks.h"

#include <algorithm>
#include <optional>
#include <span>

#include "models/algorithms/hash/mix.h"
#include "models/components/sql/options.h"
#include "sim/base/ranges.h"
#include "sim/station/signal.h"
#include "sim/stats/notice.h"

namespace napkin::components {

void declare_locks(Declaration<SqlOptions>& keys) {
  using Options = SqlOptions;
  keys.choice<Options::Locks>("locks",
                              &Options::locks,
                              {{"named", Options::Locks::kNamed},
                               {"all", Options::Locks::kAll},
                               {"none", Options::Locks::kNone}})
      .otherwise("named")
      .help(
          "writes that lock their row until they commit; named: those to the stated rows, with "
          "changes, or with a constant key; all: each key is one row; none: as for inserts, or a "
          "store without locks")
      .design();
}

/// Takes the locks of its rows one after the other. Its end releases them, also in a crash.
class RowLocks::Transaction {
 public:
  /// `rows` must outlive it. Without `is_measured`, it counts for the load of a row only if it
  /// waits.
  Transaction(RowLocks& locks, std::span<const std::uint64_t> rows, bool is_measured)
      : locks_(locks), rows_(rows), is_measured_(is_measured) {}

  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;

  ~Transaction() {
    for (const std::uint64_t row : rows_.first(is_measured_ ? taken_ : 0)) {
      locks_.loads_.add(row, now(), -1, 0);
      locks_.loads_.count(row, true);
    }
    if (place_) {
      leave_queue();
      locks_.loads_.add(rows_[taken_], now(), 0, -1);
      locks_.loads_.count(rows_[taken_], false);
    }
    for (const std::uint64_t row : rows_.first(taken_)) {
      release(row);
    }
  }

  [[nodiscard]] bool has_all() const { return taken_ == rows_.size(); }

  /// False if it has to wait.
  bool ask_for_next() {
    const std::uint64_t row = rows_[taken_];
    const std::size_t held = locks_.held_.size();
    const std::uint32_t slot = locks_.held_.insert(row);
    if (locks_.held_.size() > held) {
      if (is_measured_) {
        locks_.loads_.add(row, now(), 1, 0);
      }
      ++taken_;
      return true;
    }
    is_measured_ = true;
    locks_.loads_.add(row, now(), 0, 1);
    locks_.queues_.resize(std::max(locks_.queues_.size(), locks_.held_.slot_count()));
    place_ = locks_.queues_[slot].insert(locks_.queues_[slot].end(), this);
    ++locks_.waiting_;
    return false;
  }

  [[nodiscard]] Signal::Waiting wait(Time deadline) {
    return granted_.wait(locks_.host_.tasks(), deadline);
  }

  [[nodiscard]] bool waits() const { return place_.has_value(); }

 private:
  [[nodiscard]] Time now() const { return locks_.host_.kernel().now(); }

  void leave_queue() {
    locks_.queues_[locks_.held_.find(rows_[taken_])].erase(place_.value());
    place_.reset();
    --locks_.waiting_;
  }

  /// Passes the lock to the transaction that has waited longest.
  void release(std::uint64_t row) {
    const std::uint32_t slot =
        locks_.waiting_ == 0 ? algorithms::IdSlots::kNone : locks_.held_.find(row);
    if (slot >= locks_.queues_.size() || locks_.queues_[slot].empty()) {
      locks_.held_.erase(row);
      return;
    }
    Transaction& next = *locks_.queues_[slot].front();
    next.leave_queue();
    locks_.loads_.add(row, now(), 1, -1);
    ++next.taken_;
    next.granted_.notify();
  }

  RowLocks& locks_;
  std::span<const std::uint64_t> rows_;
  std::size_t taken_ = 0;
  bool is_measured_;
  std::optional<std::list<Transaction*>::iterator> place_;  // while it waits
  Signal granted_;
};

/// As many writes may wait for locks as for the cores. Requires: `is_measured`, or only one row.
template <class SortedRows>
Task<Reply> RowLocks::locked(const Request& request,
                             SortedRows rows,
                             bool is_measured,
                             Task<Reply> write) {
  Transaction transaction(*this, rows, is_measured);
  while (!transaction.has_all()) {
    if (transaction.ask_for_next()) {
      continue;
    }
    static constexpr Holdup kByLock{Holdup::Kind::kResource, kName};
    host_.mark(request.trace, kByLock);
    if (std::cmp_greater(waiting_, host_.options().cores.queue_max)) {
      co_return Reply::failed(Status::kOverloaded);
    }
    const Time since = host_.kernel().now();
    co_await transaction.wait(request.deadline);
    host_.note(request.trace, kByLock, since);
    if (transaction.waits()) {
      co_return Reply::failed(Status::kTimeout);
    }
  }
  Task<Reply> commit = std::move(write);  // a crash ends it before the transaction
  co_return co_await std::move(commit);
}

/// Counts a write. True if its row is popular. Only the busiest row shows in a result, so the many
/// other ones need no measurement, which would cost more than their locks.
bool RowLocks::note_write(std::uint64_t row) {
  constexpr std::size_t kPlaces = 256;
  constexpr int kPopularScore = 3;
  constexpr int kScoreMax = 16;
  recent_.resize(kPlaces);
  Recent& recent = recent_[row % kPlaces];
  recent.row = recent.score == 0 ? row : recent.row;
  recent.score = recent.row == row ? std::min(recent.score + 1, kScoreMax) : recent.score - 1;
  return recent.row == row && recent.score >= kPopularScore;
}

RowLocks::Rows RowLocks::rows_of(const std::vector<structures::Change>& changes,
                                 std::size_t table) const {
  Rows rows;
  for (const structures::Change& change : changes) {
    const auto* const named = find_in(store_.tables, change.table, &TableList::value_type::first);
    const std::size_t own =
        named == nullptr ? table : static_cast<std::size_t>(named - store_.tables.data());
    if (!inserts_into(own)) {
      add_once(rows, algorithms::mix64(change.key, own));
    }
  }
  std::ranges::sort(rows);
  return rows;
}

Task<Reply> RowLocks::guarded(const Request& request, Task<Reply> write) {
  const std::size_t table = Tables::table_of(store_.rules.of(request.operation).number);
  if (!request.content.empty()) {
    if (const auto& changes = request.content.as<structures::Arguments>().changes;
        !changes.empty()) {
      return locked(request, rows_of(changes, table), true, std::move(write));
    }
  }
  if (inserts_into(table)) {
    return write;
  }
  const std::uint64_t row = algorithms::mix64(request.key, table);
  if (store_.locks_all || store_.named_rows.contains({request.operation, request.key})) {
    return locked(request, OneRow{row}, true, std::move(write));
  }
  if (is_stated(table, request.key)) {
    return locked(request, OneRow{row}, note_write(row), std::move(write));
  }
  return unlocked_.wants_next() ? sampled(request, row, std::move(write)) : std::move(write);
}

Task<Reply> RowLocks::sampled(const Request& request, std::uint64_t row, Task<Reply> write) {
  const Time since = host_.kernel().now();
  const Reply reply = co_await std::move(write);
  if (is_answer(reply.status)) {
    unlocked_.add(row,
                  since,
                  host_.kernel().now() - since,
                  Law::to_duration(store_.rules.of(request.operation).work.mean()));
  }
  co_return reply;
}

ResourceState RowLocks::state(Time now) const {
  ResourceState state = loads_.state(now);
  state.name = kName;
  return state;
}

/// The tail of the times in an M/M/1 queue grows with 1 / (1 - load). For the 99.9th percentile,
/// the factor is 7 mean times. Near the full load, the sample is too rough for that formula.
void note_unlocked_writes(const std::string& store,
                          const std::vector<const HotKeys*>& servers,
                          Notices& notices) {
  constexpr double kCalmLock = 0.2;
  constexpr double kFullLock = 0.8;
  constexpr double kTailFactor = 7;
  const auto hottest = std::ranges::max_element(servers, {}, &HotKeys::busy);
  const double busy = hottest == servers.end() ? 0 : (*hottest)->busy();
  if (busy < kCalmLock) {
    return;
  }
  const bool is_full = busy >= kFullLock;
  notices.add_gap(
      NoticeCode::kLimitGap,
      store,
      worded("The writes to the hottest key of {store} took no row lock, but would {effect}. State "
             "its rows if they update one row, or set locks: none if they insert rows",
             {{"store", store},
              {"effect", is_full ? "keep it nearly always busy" : "sometimes wait for it"}}),
      {.worsens = {std::string(is_full ? Risk::kCapacity : Risk::kLatency)},
       .effect = "real updates of the hottest row of " + store + " would queue for its lock",
       .component = store,
       .seconds = is_full ? 0 : to_seconds((*hottest)->hold()) * kTailFactor * busy / (1 - busy),
       .remedy = "write rows if the writes are updates, or locks: none if they are inserts"});
}

}  // namespace napkin::components
