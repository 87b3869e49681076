#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "reports/html/chart.h"
#include "reports/html/replay_data.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports::html {

namespace {

Json count_json(std::uint64_t count) {
  return count;
}

Json texts_json(const std::vector<std::string>& texts) {
  return collected(texts, [](const std::string& text) { return printable(text); });
}

/// Writes states as short arrays, because a page has hundreds of them.
class InsideWriter {
 public:
  explicit InsideWriter(std::vector<std::string>& names) : names_(names) {}

  Json state(const InsideState& inside) {
    Json::Object object;
    if (!inside.shards.empty()) {
      object.emplace("shardCount", count_json(inside.shard_count));
      object.emplace("shards", collected(inside.shards, [this](auto& one) { return shard(one); }));
    }
    if (!inside.partitions.empty()) {
      object.emplace("partitionCount", count_json(inside.partition_count));
      object.emplace("consumers",
                     collected(inside.consumers, [this](auto& one) { return name(one); }));
      object.emplace("partitions",
                     collected(inside.partitions, [this](auto& one) { return partition(one); }));
    }
    if (inside.quorum) {
      object.emplace("quorum", quorum(*inside.quorum));
    }
    if (inside.move) {
      object.emplace("move", move(*inside.move));
    }
    return object;
  }

 private:
  /// -1 for an empty text.
  Json name(const std::string& text) {
    if (text.empty()) {
      return -1;
    }
    const auto [found, is_new] = numbers_.try_emplace(text, names_.size());
    if (is_new) {
      names_.push_back(printable(text));
    }
    return count_json(found->second);
  }

  Json shard(const InsideState::Shard& shard) {
    Json::Array members;
    for (const InsideState::Member& member : shard.members) {
      Json::Array terms;
      for (const auto& [term, before] : member.terms) {
        terms.emplace_back(Json::Array{term, before});
      }
      members.emplace_back(Json::Array{name(member.address),
                                       static_cast<int>(member.role),
                                       member.term,
                                       member.end,
                                       member.applied,
                                       std::move(terms)});
    }
    return Json::Array{count_json(shard.number), shard.votes, std::move(members)};
  }

  Json partition(const InsideState::Partition& partition) {
    return Json::Array{count_json(partition.number),
                       name(partition.leader),
                       partition.backlog,
                       collected(partition.readers, [this](auto& one) { return name(one); })};
  }

  Json quorum(const InsideState::Quorum& quorum) {
    Json::Array copies;
    for (const InsideState::Quorum::Copy& copy : quorum.copies) {
      copies.emplace_back(
          Json::Array{name(copy.address), static_cast<int>(copy.state), copy.is_owner});
    }
    return Json::Object{{"n", count_json(quorum.n)},
                        {"r", count_json(quorum.r)},
                        {"w", count_json(quorum.w)},
                        {"write", quorum.is_write},
                        {"met", quorum.is_met},
                        {"place", rounded_for_page(quorum.place)},
                        {"copies", std::move(copies)}};
  }

  Json move(const InsideState::Move& move) {
    Json::Array flows;
    for (const InsideState::Move::Flow& flow : move.flows) {
      flows.emplace_back(
          Json::Array{count_json(flow.from), count_json(flow.to), rounded_for_page(flow.share)});
    }
    return Json::Object{{"stages", collected(move.stages, [this](auto& one) { return name(one); })},
                        {"stage", count_json(move.stage)},
                        {"text", name(move.text)},
                        {"flows", std::move(flows)},
                        {"share", rounded_for_page(move.share)},
                        {"rows", rounded_for_page(move.rows)},
                        {"copied", move.copied}};
  }

  std::vector<std::string>& names_;
  std::map<std::string, std::size_t> numbers_;
};

}  // namespace

Json insides_json(const Replay::Part& part, std::vector<std::string>& names) {
  InsideWriter writer(names);
  Json::Array changes;
  for (const auto& [frame, inside] : part.insides) {
    changes.emplace_back(Json::Array{count_json(frame), writer.state(inside)});
  }
  return changes;
}

Json rings_json(const Replay::Part& part) {
  Json::Array changes;
  for (const auto& [frame, ring] : part.rings) {
    changes.emplace_back(Json::Array{
        count_json(frame),
        Json::Object{
            {"names", texts_json(ring.names)}, {"owners", ring.owners}, {"next", ring.next}}});
  }
  return changes;
}

}  // namespace napkin::reports::html
