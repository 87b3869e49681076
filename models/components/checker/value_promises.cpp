// The promises about one value for each key: latest and names.
#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "models/components/checker/promise.h"
#include "sim/base/quantity.h"

namespace napkin::components::checking {

namespace {

class LatestPromise final : public Promise {
 public:
  using Promise::Promise;

  void begin(const SeenWrite& write) override { ++uncertain_for(write); }

  void end(const SeenWrite& write) override {
    if (write.outcome == WriteOutcome::kUnknown) {
      return;
    }
    Key& key = keys_[write.key];
    --(terms().is_value_in_reply ? key.unnamed : key.values[*write.value].uncertain);
    if (write.outcome == WriteOutcome::kAcknowledged) {
      key.values[*write.value].acknowledged = write.end;
      const Time before = key.acknowledged.empty() ? write.begin : key.acknowledged.back().begin;
      key.acknowledged.push_back({write.end, std::max(before, write.begin)});
    }
  }

  void read(const SeenRead& read) override {
    static const Key kUnwritten;
    const auto found = keys_.find(read.key);
    const Key& key = found == keys_.end() ? kUnwritten : found->second;
    const auto later = std::ranges::lower_bound(key.acknowledged, due_for(read), {}, &Mark::end);
    const Mark* due = later == key.acknowledged.begin() ? nullptr : &*std::prev(later);
    if (read.value) {
      judge_value(read, key, due);
    } else if (due != nullptr && !(terms().lasts && read.end - due->begin >= *terms().lasts)) {
      count_wrong(Flaw::kMissing,
                  read.end,
                  fmt::format("a read of key {} found nothing, but a write was acknowledged at {}",
                              read.key,
                              moment_text(due->end)));
    } else if (due != nullptr) {
      count_right();
    }
  }

 private:
  /// An acknowledgement, with the latest begin of all writes that were acknowledged until then.
  struct Mark {
    Time end;
    Time begin;
  };

  /// The writes of one value.
  struct Writes {
    std::int64_t uncertain = 0;  // open, or without a reply
    std::optional<Time> acknowledged;
  };

  struct Key {
    std::vector<Mark> acknowledged;
    std::map<std::uint64_t, Writes> values;
    std::int64_t unnamed = 0;  // uncertain writes whose value only the reply would tell
  };

  std::int64_t& uncertain_for(const SeenWrite& write) {
    Key& key = keys_[write.key];
    return write.value ? key.values[*write.value].uncertain : key.unnamed;
  }

  void judge_value(const SeenRead& read, const Key& key, const Mark* due) {
    const auto found = key.values.find(terms().has_values ? *read.value : 0);
    const Writes writes = found == key.values.end() ? Writes{} : found->second;
    const auto report = [&](Flaw flaw, const std::string& reason) {
      count_wrong(
          flaw,
          read.end,
          fmt::format("a read of key {} returned the value {}, {}", read.key, *read.value, reason));
    };
    const bool is_uncertain = writes.uncertain > 0 || (!writes.acknowledged && key.unnamed > 0);
    if (!is_uncertain && !writes.acknowledged && !terms().existing) {
      report(Flaw::kFalse, "which no user has written there");
    } else if (due == nullptr) {
      return;
    } else if (!is_uncertain && writes.acknowledged.value_or(Time{-1}) < due->begin) {
      report(Flaw::kStale, "but a newer write was acknowledged by " + moment_text(due->end));
    } else if (!is_uncertain && terms().lasts &&
               due_for(read) - *writes.acknowledged > *terms().lasts) {
      report(Flaw::kStale,
             "which has expired at " + moment_text(*writes.acknowledged + *terms().lasts));
    } else {
      count_right();
    }
  }

  std::map<std::uint64_t, Key> keys_;
};

class NamesPromise final : public Promise {
 public:
  using Promise::Promise;

  void begin(const SeenWrite& /*write*/) override {}

  void end(const SeenWrite& write) override {
    if (write.outcome != WriteOutcome::kAcknowledged) {
      return;
    }
    const Link owner = keys_.try_emplace(write.reply, Link{write.key, write.end}).first->second;
    const Link name = names_.try_emplace(write.key, Link{write.reply, write.end}).first->second;
    if (terms().names_below && write.reply >= *terms().names_below) {
      count_wrong(
          Flaw::kFalse,
          write.end,
          fmt::format(
              "a write got the name {}, which is not below {}", write.reply, *terms().names_below));
    } else if (owner.to != write.key) {
      count_wrong(
          Flaw::kRepeated,
          write.end,
          fmt::format("the keys {} and {} both got the name {}", owner.to, write.key, write.reply));
    } else if (terms().stable && name.to != write.reply &&
               name.since < write.begin - terms().stale_for && owner.since == write.end) {
      count_wrong(
          Flaw::kRepeated,
          write.end,
          fmt::format("key {} got the name {}, but it has {}", write.key, write.reply, name.to));
    } else if (!terms().has_reads) {
      count_right();
    }
  }

  void read(const SeenRead& read) override {
    const auto found = keys_.find(read.key);
    if (found == keys_.end()) {
      return;
    }
    const Link& key = found->second;
    if (read.value && *read.value != key.to) {
      count_wrong(
          Flaw::kFalse,
          read.end,
          fmt::format("a read of the name {} returned {}, not {}", read.key, *read.value, key.to));
    } else if (key.since >= due_for(read)) {
      return;
    } else if (read.value) {
      count_right();
    } else {
      count_wrong(Flaw::kMissing,
                  read.end,
                  fmt::format("a read of the name {} found nothing, but a user got it at {}",
                              read.key,
                              moment_text(key.since)));
    }
  }

 private:
  struct Link {
    std::uint64_t to;
    Time since;
  };

  std::map<std::uint64_t, Link> keys_;   // by name
  std::map<std::uint64_t, Link> names_;  // by key: the first one
};

}  // namespace

std::unique_ptr<Promise> promise_of_latest(PromiseTerms terms) {
  return std::make_unique<LatestPromise>(std::move(terms));
}

std::unique_ptr<Promise> promise_of_names(PromiseTerms terms) {
  return std::make_unique<NamesPromise>(std::move(terms));
}

void Promise::count_refusal(const SeenWrite& write) {
  count_wrong(
      Flaw::kMissing,
      write.end,
      fmt::format("a write of key {} was refused with {}", write.key, to_string(write.status)));
}

std::string moment_text(Time time) {
  constexpr int kDigits = 4;
  return format_quantity(QuantityKind::kDuration,
                         round_to_digits(static_cast<double>(time.count()), kDigits));
}

}  // namespace napkin::components::checking
