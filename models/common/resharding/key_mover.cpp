// A member's view of the shards, and the choice of the requests that it serves. See key_copy.cpp
// for the copy of the keys.
#include "models/common/resharding/key_mover.h"

#include <algorithm>

#include "models/structures/arguments.h"
#include "sim/net/gather.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

namespace {

/// The interval at which a member checks whether it has become the primary.
constexpr Duration kLook = 100ms;

constexpr Duration kMoveTimeout = 1s;

/// The rows of a request or a record: those that a transaction changes, or the one with `key`.
structures::List rows_of(std::uint64_t key, const Content& content) {
  structures::List rows;
  if (!content.empty()) {
    for (const structures::Change& change : content.as<structures::Arguments>().changes) {
      rows.push_back(change.key);
    }
  }
  return rows.empty() ? structures::List{key} : rows;
}

}  // namespace

MoverSetup::MoverSetup(OperationTable& operations,
                       const ShardList& all_shards,
                       const std::vector<Endpoint*>& control_group,
                       std::optional<StoreFlaw> planted_flaw)
    : shards(all_shards),
      control(control_group),
      adopt(operations.id("adopt")),
      fetch(operations.id("fetch")),
      import(operations.id("import")),
      find_map(operations.id("find_map")),
      flaw(planted_flaw) {}

KeyMover::KeyMover(StoreMember& member, const MoverSetup& setup, Content map)
    : Endpoint(member.host(), member.address()),
      member_(member),
      setup_(setup),
      map_(std::move(map)),
      known_in_(member.term()),
      cleaned_(this->map().epoch),
      view_(this->map().shards(), setup.shards, health_) {
  member.use_gate(*this);
  host().add_listener(*this);
  host().run_in_background([this] { return work(); });
}

Task<Reply> KeyMover::handle(const Request& request, Packet&) {
  if (request.content.holds<KeyBatch>()) {
    return send_rows(request.content.as<KeyBatch>());
  }
  return request.operation == setup_.fetch ? send_keys(request) : carry_out(request);
}

void KeyMover::adopt(const Content& map) {
  if (map.as<ShardMap>().epoch > this->map().epoch) {
    map_ = map;
    for (auto& [owner, source] : sources_) {
      source.is_final = false;  // after a cut-over has given up, the owner accepts writes again
    }
    changed_.notify();
    wanted_.notify();
  }
}

/// Without replicas, no other member can have adopted a newer map.
bool KeyMover::knows_map() const {
  return known_in_ == member_.term() || setup_.movers[shard()].size() == 1;
}

KeyMover::Verdict KeyMover::judge(std::uint64_t key, bool changes, Time asked) {
  const ShardMap& map = this->map();
  if (!changes && !member_.leads()) {  // a replica, which promises no recent data
    return map.reader(key) == shard() ? Verdict::kServe : Verdict::kReject;
  }
  if (!knows_map()) {
    return Verdict::kWait;
  }
  if (changes && map.holds(key) && setup_.flaw != StoreFlaw::kWritesDuringSwitch) {
    return Verdict::kWait;
  }
  const std::size_t owner = map.writer(key);
  if (changes || owner == shard()) {
    const bool serves = changes ? owner == shard() : map.may_read(key, shard());
    return serves ? Verdict::kServe : Verdict::kReject;
  }
  if (!map.may_read(key, shard())) {
    return Verdict::kReject;
  }
  Source& source = sources_[owner];
  if (source.is_final || (map.holds(key) && has_piece(source)) ||
      (!map.plan.splits && source.complete_since >= asked)) {
    return Verdict::kServe;
  }
  source.is_wanted = true;
  wanted_.notify();
  return Verdict::kWait;
}

/// The first row decides which shard a transaction is for; all of them must be there, see
/// StoreMember::is_scattered. A batch that arrives after its deadline, or in a later stage, may be
/// older than the data here.
KeyMover::Verdict KeyMover::judge(const Request& request, bool changes, Time asked) {
  if (request.operation == setup_.import) {
    const bool is_present =
        host().kernel().now() < request.deadline && request.user == map().copies;
    return is_present ? Verdict::kServe : Verdict::kReject;
  }
  if (request.content.empty()) [[likely]] {
    return judge(request.key, changes, asked);
  }
  const structures::List rows = rows_of(request.key, request.content);
  const bool waits = std::ranges::any_of(
      rows, [&](std::uint64_t row) { return judge(row, changes, asked) == Verdict::kWait; });
  return waits ? Verdict::kWait : judge(rows.front(), changes, asked);
}

bool KeyMover::is_open(const Request& request, bool changes) {
  return judge(request, changes, host().kernel().now()) == Verdict::kServe;
}

Task<std::optional<Reply>> KeyMover::admit(Request request, bool changes) {
  const Time asked = host().kernel().now();
  Verdict verdict = judge(request, changes, asked);
  // Outside a cut-over, a new primary waits for the map, or a new shard for the last changes.
  const bool waits = verdict == Verdict::kWait;
  const Holdup& reason = holds_writes() ? kByCutOver : knows_map() ? kByCatchUp : kByNoPrimary;
  if (waits) {
    host().mark(request.trace, reason);
  }
  while (verdict == Verdict::kWait && host().kernel().now() < request.deadline) {
    co_await changed_.wait(host().tasks(),
                           std::min(request.deadline, host().kernel().now() + kMoveTimeout));
    verdict = judge(request, changes, asked);
    if (verdict == Verdict::kWait && !member_.leads()) {  // only a primary learns the map
      co_return member_.redirection();
    }
  }
  if (waits) {
    host().note(request.trace, reason, asked);
  }
  switch (verdict) {
    case Verdict::kServe:
      co_return std::nullopt;
    case Verdict::kReject:
      if (!waits) {
        host().mark(request.trace, kByOutdatedMap);
      }
      co_return Reply{.status = Status::kUnavailable, .is_redirect = true, .version = map().epoch};
    case Verdict::kWait:
      break;
  }
  co_return Reply::failed(Status::kTimeout);
}

void KeyMover::applied(const structures::Command& command) {
  digests_.reset();
  if (command.operation == structures::kSetData) {
    copied_[command.key] = {.copies = command.user, .rows = static_cast<double>(command.value)};
    return;
  }
  if (fed_in_ == present_job() && setup_.flaw != StoreFlaw::kForgetsChanges) {
    for (const std::uint64_t key : rows_of(command.key, command.content)) {
      if (map().moves(key)) {
        feed_.note(key);
      }
    }
  }
}

/// Replies when this primary has done its part of a stage.
Task<Reply> KeyMover::carry_out(Request request) {
  adopt(request.content);
  if (request.value == MoverSetup::kAsksForLag) {
    co_return Reply{.status =
                        member_.leads() && has_small_lag() ? Status::kOk : Status::kUnavailable};
  }
  while (member_.leads() && !has_carried_out() && host().kernel().now() < request.deadline) {
    co_await changed_.wait(host().tasks(), request.deadline);
  }
  co_return Reply{
      .status = member_.leads() && has_carried_out() ? Status::kOk : Status::kUnavailable,
      .version = map().epoch};
}

/// A shard asks its sources only now and then, and that pause is no lag.
bool KeyMover::has_small_lag() const {
  const Time now = host().kernel().now();
  const Duration most = map().plan.lag_max.value_or(kNever);
  return job_ == present_job() && std::ranges::all_of(sources_, [&](const auto& entry) {
           const Source& source = entry.second;
           return source.complete_since >= Time{0} &&
                  now - source.complete_since - follow_period() <= most;
         });
}

bool KeyMover::has_carried_out() const {
  using Stage = ShardMap::Stage;
  const Stage stage = map().stage;
  if (stage == Stage::kSettled) {
    return cleaned_ == map().epoch;
  }
  if (stage != Stage::kCopy && stage != Stage::kStop) {
    return true;
  }
  return job_ == present_job() &&
         std::all_of(sources_.begin(), sources_.end(), [&](const auto& entry) {
           if (map().holds_piece) {
             return has_piece(entry.second);
           }
           if (map().has_early_piece() && entry.second.share >= map().piece_end()) {
             return true;
           }
           return stage == Stage::kStop ? entry.second.is_final
                                        : entry.second.complete_since >= Time{0};
         });
}

/// Its tasks while it is the primary.
Task<void> KeyMover::work() {
  while (true) {
    if (member_.leads() && !knows_map()) {
      co_await find_map();
    }
    if (member_.leads() && knows_map()) {
      if (job_ != present_job()) {
        begin_copies();
      }
      if (cleaned_ < map().epoch && map().stage == ShardMap::Stage::kSettled) {
        co_await remove_foreign_keys();
      }
    }
    co_await changed_.wait(host().tasks(), add_checked(host().kernel().now(), kLook));
  }
}

/// Asks the control group. The answer of its leader is for this term only.
Task<void> KeyMover::find_map() {
  const std::uint64_t term = member_.term();
  const Time deadline = add_checked(host().kernel().now(), kMoveTimeout);
  Gather answers(host(), setup_.control.size());
  for (Endpoint* const control : setup_.control) {
    answers.send(*control, Request{.operation = setup_.find_map, .deadline = deadline});
  }
  co_await answers.until(1, deadline);
  for (std::size_t index = 0; index < answers.size() && member_.term() == term; ++index) {
    if (answers.ended(index) && answers.reply(index).ok()) {
      known_in_ = term;
      adopt(answers.reply(index).content);
      changed_.notify();
    }
  }
}

void KeyMover::host_crashed(DiskFate disk) {
  if (disk == DiskFate::kLost) {
    copied_.clear();
    known_in_ = 0;
  }
  digests_.reset();
  fed_in_ = {};
  sources_.clear();
  job_ = {};
  stopped_in_ = {};
  import_patience_ = 1;
}

}  // namespace napkin::components
