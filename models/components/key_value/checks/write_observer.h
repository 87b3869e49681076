#pragma once

#include <array>     // array
#include <cstdint>   // int64_t, uint32_t, uint64_t
#include <optional>  // optional
#include <vector>    // vector

#include "models/components/key_value/checks/sibling_ledger.h"
#include "models/components/key_value/checks/write_ledger.h"
#include "models/components/key_value/siblings.h"
#include "sim/history/store_history.h"
#include "sim/net/turns.h"

namespace napkin::components {

/// A write, as the nodes of a store report it.
struct ReportedWrite {
  /// The place of a copy that no open write has sent.
  static constexpr std::uint64_t kNowhere = ~std::uint64_t{0};

  std::uint32_t coordinator = 0;
  std::uint64_t place = 0;  ///< among the open writes of its coordinator
  std::uint64_t key = 0;
  std::uint64_t version = 0;
};

/// Tracks all writes of a key-value store, to count those that are lost or at risk. Adds the
/// versions to the history, if there is one. The nodes report to it, and never read from it.
class WriteObserver {
 public:
  enum class Kind : std::uint8_t {
    kValues,    ///< the last writer wins
    kSiblings,  ///< a write replaces the versions that its client has read
    kLog,       ///< no write replaces another one
  };

  /// Each key has this number of `copies`.
  WriteObserver(Kind kind, std::size_t copies) : kind_(kind), log_(copies) {}

  /// Records in `history` which version each call wrote or read.
  void report_to(StoreHistory& history) { history_ = &history; }

  /// Requires: there is no history, and there are no siblings.
  void share_from(std::size_t region) { record_.share_from(region); }

  /// Null if none is recorded.
  [[nodiscard]] StoreHistory* history() const { return history_; }

  /// A coordinator has begun a write because of the `request` of a user.
  void begun(const ReportedWrite& write, const Request& request, Time now) {
    if (history_ != nullptr) [[unlikely]] {
      history_->wrote(request, write.version, now);
    }
    if (kind_ == Kind::kLog) {
      record_.note([this, write] { open(write); });
    } else if (kind_ == Kind::kSiblings) {
      const structures::List* const replaced = replaced_by(request);
      ++siblings_written_.all;
      siblings_written_.blind += replaced == nullptr ? 1 : 0;
      siblings_.begin(write.key, write.version, replaced);
    }
  }

  /// The newest acknowledged version of a key; 0: none.
  [[nodiscard]] SharedRecord::Later<std::uint64_t> newest_acknowledged(std::uint64_t key) const {
    return record_.ask([this, key] { return kind_ == Kind::kValues ? values_.newest(key) : 0; });
  }

  /// With siblings: the acknowledged writes that a read must return, unless they were replaced.
  [[nodiscard]] structures::List acknowledged_siblings(std::uint64_t key) const {
    return kind_ == Kind::kSiblings ? siblings_.newest(key) : structures::List();
  }

  /// A coordinator answers the `request` of a user with this version. `expected` was the newest
  /// acknowledged one when the read began.
  void read(const Request& request,
            std::uint64_t version,
            const SharedRecord::Later<std::uint64_t>& expected) {
    record_.note([this, version, expected] {
      ++reads_.all;
      reads_.current += version >= expected.get() ? 1 : 0;
    });
    if (history_ != nullptr) [[unlikely]] {
      history_->read(request, version);
    }
  }

  /// The same with siblings: the `reply` has them.
  void read(const Request& request, const Reply& reply, const structures::List& expected);

  /// `node` has stored a copy. It counts from now on, even if the reply gets lost.
  void stored(const ReportedWrite& write, std::uint32_t node) {
    if (kind_ == Kind::kLog) {
      record_.note([this, write, node] { add_holder(write, node); });
    }
  }

  /// The write, which began at `since`, was acknowledged at `now`.
  void acknowledged(const ReportedWrite& write, Time since, Time now);

  /// That acknowledgement has reached no caller.
  void unheard(std::uint32_t coordinator, std::uint64_t key, std::uint64_t version);

  /// The coordinator has ended, or died; its place is free.
  void ended(const ReportedWrite& write) {
    if (kind_ == Kind::kLog) {
      record_.note([this, write] { close(write); });
    }
  }

  /// A node has lost all its copies.
  void disk_lost(std::uint32_t node) {
    record_.note([this, node] { log_.lose_disk(node); });
  }

  struct Reads {
    std::int64_t all = 0;
    std::int64_t current = 0;  ///< at least as new as all writes acknowledged before them
    std::int64_t found = 0;    ///< with siblings: reads that returned some
    std::int64_t siblings = 0;
  };

  [[nodiscard]] const Reads& reads() const { return reads_; }

  [[nodiscard]] std::int64_t acknowledged_writes() const { return acknowledged_writes_; }

  /// Writes with siblings.
  struct SiblingWrites {
    std::int64_t all = 0;
    std::int64_t blind = 0;  ///< they replace nothing, because they name no versions that they read
  };

  [[nodiscard]] const SiblingWrites& siblings_written() const { return siblings_written_; }

  /// Acknowledged writes that are gone; nothing if that is not known.
  [[nodiscard]] std::optional<std::int64_t> lost(const ValueLedger::Held& held) const;
  /// Acknowledged writes that some owner misses.
  [[nodiscard]] std::int64_t at_risk(const ValueLedger::Held& held) const;

  /// The same with siblings.
  [[nodiscard]] const SiblingLedger& siblings() const { return siblings_; }

 private:
  struct OpenWrite {
    std::uint64_t key = 0;
    std::uint64_t version = 0;
    bool is_acknowledged = false;
    std::uint32_t count = 0;  // of holders
    std::array<std::uint32_t, LogLedger::kCopiesMax> holders;
  };

  void open(const ReportedWrite& write);
  void add_holder(const ReportedWrite& write, std::uint32_t node);
  void close(const ReportedWrite& write);

  Kind kind_;
  SharedRecord record_;
  StoreHistory* history_ = nullptr;
  LogLedger log_;
  ValueLedger values_;
  SiblingLedger siblings_;
  std::int64_t acknowledged_writes_ = 0;  // since the start of the run
  Reads reads_;
  SiblingWrites siblings_written_;
  std::vector<std::vector<OpenWrite>> open_;  // of a log: by coordinator and place
};

}  // namespace napkin::components
