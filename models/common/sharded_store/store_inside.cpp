// The state of a store for the replay: roles and logs of its members, the owners of its keys, and
// moves between shards. This code reads all members, but decides nothing.
#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "models/common/replication/raft_member.h"
#include "models/common/resharding/key_moves.h"
#include "models/common/resharding/shard_map.h"
#include "models/common/sharded_store/sharded_store.h"
#include "sim/base/numbers.h"

namespace napkin::components {

namespace {

constexpr std::size_t kShownShardsMax = 4;
constexpr std::size_t kShownMembersMax = 9;
constexpr std::size_t kShownTermsMax = 5;
constexpr std::size_t kShownFlowsMax = 24;

/// With Raft, the log of the member has only the applied entries.
void add_raft_state(const RaftServer& server, InsideState::Member& shown) {
  const auto& log = server.algorithm().state().log;
  shown.end = log.last_index();
  for (auto index = std::max(shown.applied + 1, log.first_index()); index <= shown.end; ++index) {
    if (shown.terms.empty() || shown.terms.back().first != log.term_at(index)) {
      shown.terms.emplace_back(log.term_at(index), index - 1);
    }
  }
  if (server.algorithm().role() == algorithms::RaftRole::kCandidate) {
    shown.role = InsideState::Member::Role::kCandidate;
  }
}

InsideState::Member shown_member(const StoreMember& member) {
  using Role = InsideState::Member::Role;
  InsideState::Member shown{
      .address = member.address(),
      .role = member.host().up() && member.leads() ? Role::kLeader : Role::kFollower,
      .term = member.term(),
      .end = member.log().end.records,
      .applied = member.log().applied.records};
  for (const auto& start : member.log().terms.starts()) {
    if (start.offset < shown.end) {
      shown.terms.emplace_back(start.epoch, start.offset);
    }
  }
  if (const auto* const voter = dynamic_cast<const RaftMember*>(&member)) {
    add_raft_state(voter->raft(), shown);
  }
  if (shown.terms.size() > kShownTermsMax) {
    shown.terms.erase(shown.terms.begin(), shown.terms.end() - kShownTermsMax);
  }
  return shown;
}

std::string stage_sentence(const ShardMap& map) {
  switch (map.stage) {
    case ShardMap::Stage::kCopy:
      return "The next shards copy the rows and follow their changes. The present shards serve "
             "all requests.";
    case ShardMap::Stage::kRead:
      return fmt::format("The next shards answer the reads of {} of the moving keys.",
                         reports::percent(map.plan.reads[map.step]));
    case ShardMap::Stage::kStop:
      return "Writes of the moving keys wait until the next shards have all changes.";
    case ShardMap::Stage::kKeep:
      return "The next shards own the keys. The former shards keep copies, for a rollback.";
    case ShardMap::Stage::kSettled:
      break;
  }
  return "No rows move.";
}

InsideState::Move shown_move(const KeyMoves& moves) {
  const ShardMap& map = moves.map();
  InsideState::Move move{
      .stages = {"copy rows", "shift reads", "stop writes", "keep old rows", "settled"},
      .text = (map.rolls_back && map.next ? "Rollback. " : "") + stage_sentence(map),
      .copied = moves.copied()};
  move.stage = (static_cast<std::size_t>(map.stage) + move.stages.size() - 1) % move.stages.size();
  const bool is_reversed = map.stage == ShardMap::Stage::kKeep;  // see ShardMap
  for (const KeyFlow& flow : *map.flows) {
    move.share += flow.share;
    if (move.flows.size() < kShownFlowsMax) {
      move.flows.push_back(
          {is_reversed ? flow.to : flow.from, is_reversed ? flow.from : flow.to, flow.share});
    }
  }
  move.rows = move.share * map.plan.rows;
  return move;
}

}  // namespace

/// Shows the shards with a fault first, then those that have had most terms.
InsideState ShardedStore::inside() const {
  InsideState state{.shard_count = shards()};
  std::multimap<std::pair<bool, std::uint64_t>, std::size_t, std::greater<>> ranked;
  for (std::size_t shard = 0; is_replicated() && shard < shards(); ++shard) {
    std::pair<bool, std::uint64_t> rank;
    for (std::size_t number = 0; number < size_of(shard); ++number) {
      const Host& host = member(shard, number).host();
      rank.first = rank.first || !host.up() || host.paused();
      rank.second = std::max(rank.second, member(shard, number).term());
    }
    ranked.emplace(rank, shard);
  }
  for (auto next = ranked.begin(); next != ranked.end() && state.shards.size() < kShownShardsMax;
       ++next) {
    InsideState::Shard shown{.number = next->second, .votes = uses_raft()};
    for (std::size_t number = 0; number < std::min(size_of(shown.number), kShownMembersMax);
         ++number) {
      if (!addresses_[shown.number].is_gone(number)) {
        shown.members.push_back(shown_member(member(shown.number, number)));
      }
    }
    state.shards.push_back(std::move(shown));
  }
  if (moves_) {
    state.move = shown_move(*moves_);
  }
  return state;
}

std::optional<std::uint64_t> ShardedStore::ring_version() const {
  if (moves_) {
    return moves_->map().epoch;
  }
  return shards() > 1 ? std::optional<std::uint64_t>(0) : std::nullopt;
}

RingState ShardedStore::key_owners() const {
  RingState ring{.owners = placement().sample()};
  for (std::size_t shard = 0; shard < shards(); ++shard) {
    ring.names.push_back(fmt::format("{}.shard[{}]", name(), shard));
  }
  if (moves_ && moves_->map().next && moves_->map().stage != ShardMap::Stage::kKeep) {
    ring.next = moves_->map().next->sample();
  }
  return ring;
}

}  // namespace napkin::components
