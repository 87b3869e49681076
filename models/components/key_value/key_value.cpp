#include "models/components/key_value/key_value.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "models/common/calls/caller_pool.h"
#include "models/common/engines/pool_turnover.h"
#include "models/common/replication/unsafe_writes.h"
#include "models/common/servers/key_shares.h"
#include "sim/base/ranges.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/model_path.h"

namespace napkin::components {

namespace {

const ComponentRegistration<KeyValue> registration;

KeyValueOperations operations_in(OperationTable& table) {
  return {.get = table.id("get"),
          .remove = table.id("delete"),
          .store = table.id("store"),
          .fetch = table.id("fetch"),
          .adopt = table.id("adopt"),
          .hold = table.id("hold"),
          .gossip = table.id("gossip"),
          .compare = table.id("compare"),
          .move = table.id("move"),
          .refill = table.id("refill")};
}

/// The mean number of copies that one read asks.
struct CopiesRead {
  double copies = 0;
  bool is_exact = true;  ///< false: a lower bound
};

/// A local read asks the copies of its region. If the regions differ, the smallest one counts.
CopiesRead copies_read(const KeyValueOptions& options) {
  std::int64_t reachable = options.total_copies();
  bool is_exact = true;
  if (options.r.is_local && !options.copies.empty()) {
    for (const auto& [region, count] : options.copies) {
      reachable = count == 0 ? reachable : std::min(reachable, count);
      is_exact = is_exact && count == options.copies.front().second;
    }
  }
  const std::int64_t needed = options.r.is_local ? reachable / 2 + 1 : options.r.copies;
  if (options.read_from == KeyValueOptions::ReadFrom::kAll || needed == reachable) {
    return {static_cast<double>(reachable), is_exact};
  }
  const std::optional<SpeculationDelay>& delay = options.speculate_after;
  const double further = delay && delay->percentile > 0 ? (100 - delay->percentile) / 100.0 : 0;
  return {static_cast<double>(needed) + further, is_exact && (!delay || delay->percentile > 0)};
}

/// Unlike other stores, it spreads the copies of a key over regions and zones, as in `RingBuilder`.
/// So its shares may differ with any method.
void describe_ring(const KeyValueOptions& options, Profile& profile) {
  const KeyPlacement::Options placement{
      .method = options.shard_by,
      .virtual_nodes = static_cast<std::uint32_t>(options.virtual_nodes)};
  describe_placement(placement, profile);
  if (options.shard_by.script) {
    return;
  }
  profile.key_shares = [placement, all = options.total_copies()](const KeyHolders& holders) {
    const auto place_of = [](const KeyHolders::Member& member) {
      return algorithms::Node{
          .id = algorithms::NodeId{member.number}, .zone = member.region, .rack = member.zone};
    };
    return key_shares(placement,
                      collected(holders.members, place_of),
                      static_cast<std::size_t>(holders.copies > 0 ? holders.copies : all),
                      HomesTable::shares_of);
  };
}

}  // namespace

Profile KeyValue::profile(const Options& options) {
  constexpr double kSegmentBytes = 64;
  const auto copies = static_cast<double>(options.total_copies());
  const CopiesRead reads = copies_read(options);
  Profile profile = options.host.profile("nodes", options.nodes);
  describe_ring(options, profile);
  profile.caller_pool = caller_pool_of(options.client);
  profile.operations = {
      {.name = "get",
       .works = {{options.read, reads.copies}},
       .precision = reads.is_exact ? Profile::Precision::kMeans : Profile::Precision::kLowerBound,
       .returns_list = options.has_siblings(),
       .may_do_more = !reads.is_exact,
       .may_do_less = options.r.is_local && options.copies.empty(),
       .rows = options.rows},
      {.name = "put", .works = {{options.write, copies}}},
      {.name = "delete", .works = {{options.write, copies}}}};
  for (Profile::Operation& operation : profile.operations) {
    operation.shard_key = Profile::ShardKey::kKey;
    operation.returns_ring = !operation.returns_list;
  }
  profile.rows = static_cast<std::uint64_t>(options.rows);
  profile.data_bytes = static_cast<double>(options.rows) * options.first_bytes();
  profile.operations[0].reply_bytes = static_cast<double>(options.move_bytes.value_or(0));
  profile.operations[1].copies_sent = copies - 1;
  profile.data_keys = {"rows"};
  if (options.promised() == Options::Promise::kAuto) {
    profile.without_promise =
        "a read need not meet the copies of a write; write strict quorums with r + w above n, or "
        "promise: regular";
  }
  profile.copies_by_region = options.copies;
  profile.instances = "nodes";
  profile.has_members = true;
  profile.settings.push_back(copy_rate_setting());
  profile.plan_move = [options](const MoveCause& cause, MovedSizes sizes) {
    return planned_ring_change(
        options, sizes.try_emplace("nodes", options.nodes).first->second, cause);
  };
  options.disk.add_to(profile);
  if (options.topology == Options::Topology::kControlGroup) {
    profile.instance_steps.front().roles = ControlGroup::roles();
  }
  profile.memory_needs.push_back(
      {"virtual_nodes",
       static_cast<double>(options.nodes * options.virtual_nodes) * kSegmentBytes});
  return profile;
}

KeyValue::KeyValue(const ComponentContext& context, const Options& options)
    : WithMembers(context,
                  options.client.value_or(ClientKeys{}).over({.eject_for = options.eject_for}),
                  {}),
      options_(options),
      operations_(operations_in(context.world.operations())),
      spread_(context.regions.empty() ? std::vector{&context.region} : context.regions),
      observer_(options.keep == Options::Keep::kUnsettled ? WriteObserver::Kind::kLog
                : options.has_siblings()                  ? WriteObserver::Kind::kSiblings
                                                          : WriteObserver::Kind::kValues,
                static_cast<std::size_t>(options.total_copies())),
      samples_(context.world.regions().size()),
      rings_(options_) {
  constexpr std::int64_t kComparedRowsMax = 10'000'000;
  options_.stated_bytes = context.stated_bytes;
  const bool compares_all = options.compare_every > Duration::zero() && !options.copy_rate &&
                            options.rows <= kComparedRowsMax &&
                            options_.start_bytes() == options.start_bytes();
  options_.refills_by_stream = options_.start_bytes() > 0 && !compares_all;
  std::map<RegionId, std::size_t> placed;
  while (std::ssize(nodes_) < options_.nodes) {
    Region& place = *spread_[nodes_.size() % spread_.size()];
    add_node(place, placed[place.id()]++);
  }
  ring_ = Content::of(rings_.ring(nodes_.size(), 1));
  ordered_ = ring_.as<KeyValueRing>().nodes;
  if (!gossips()) {
    control_ = std::make_unique<RingControl>(*this, spread_, operations_, rings_, ring_);
  }
  for (const auto& region : context.world.regions()) {
    const bool is_first = region.get() == &this->region();
    views_.push_back(
        {.ring = ring_, .random = random(is_first ? "routing" : "routing from " + region->name())});
  }
  for (const auto& node : nodes_) {
    node->adopt(view_in(node->host().region()).ring);
  }
}

KeyValue::~KeyValue() = default;

void KeyValue::add_node(Region& region, std::size_t zone) {
  const std::size_t number = nodes_.size();
  const std::string address = fmt::format("{}[{}]", name(), number);
  Host::Options host_options = options_.host.host(address, region, zone);
  host_options.disk = options_.disk.options();
  Host& host = add_host(region, std::move(host_options));
  nodes_.push_back(std::make_unique<KeyValueNode>(
      host,
      KeyValueNode::Setup{.number = static_cast<std::uint32_t>(number),
                          .options = options_,
                          .operations = operations_,
                          .observer = observer_,
                          .detection = detection_,
                          .sample = samples_[static_cast<std::size_t>(region.id())],
                          .rings = gossips() ? &rings_ : nullptr,
                          .values = options_.keeps_values ? &values_ : nullptr}));
  options_.host.limit(*nodes_.back());
  add_endpoint(*nodes_.back());
  rings_.add(*nodes_.back());
  host.add_listener(*this);
}

std::optional<double> KeyValue::set(std::string_view key, double value) {
  return key == copy_rate_setting().name ? set_copy_rate(options_.copy_rate, value)
                                         : Component::set(key, value);
}

std::vector<DataMove> KeyValue::all_moves() const {
  std::vector<DataMove> all = moves();
  for (const auto& node : nodes_) {
    all = joined(std::move(all), node->fetches().refills());
  }
  return all;
}

/// A change that has begun again without a dead node counts with its last streams.
std::vector<DataMove> KeyValue::moves() const {
  std::vector<DataMove> moves;
  const auto& changes = control_ ? control_->changes() : changes_;
  for (const auto& [first, times] : changes) {
    const auto next = changes.upper_bound(first);
    std::uint64_t epoch = first;
    for (const auto& node : nodes_) {
      epoch = std::max(
          epoch, node->fetches().last_change(next == changes.end() ? UINT64_MAX : next->first));
    }
    DataMove move{.kind = MoveKind::kRingChange, .since = times.first};
    move.caught_up_at = move.switched_at = move.ended_at = times.second;
    for (const auto& node : nodes_) {
      node->fetches().add_to(move, epoch);
    }
    if (!move.streams.empty()) {
      moves.push_back(std::move(move));
    }
  }
  return moves;
}

bool KeyValue::is_settled() const {
  if (control_) {
    return control_->is_done();
  }
  std::set<std::uint64_t> epochs;
  for (const auto& node : nodes_) {
    if (node->host().up()) {  // the others learn the ring later
      epochs.insert(node->epoch());
    }
  }
  return epochs.size() <= 1 && ring_.as<KeyValueRing>().nodes == ordered_;
}

std::vector<Host*> KeyValue::find_hosts(const Address& address) const {
  const std::span steps(address.steps());
  return control_ && steps.size() > depth() + 1 && steps[depth() + 1].name == "control"
             ? control_->group().find_hosts(steps.subspan(depth() + 1))
             : Component::find_hosts(address);
}

void KeyValue::restart_statistics() {
  Component::restart_statistics();
  for (const auto& node : nodes_) {
    if (StorageEngine* const engine = node->disk().engine()) {
      engine->restart_statistics();
    }
  }
}

std::optional<std::uint64_t> KeyValue::ring_version() const {
  return ring().as<KeyValueRing>().epoch;
}

bool KeyValue::run_regions_apart(std::size_t first) {
  if (observer_.history() != nullptr || options_.has_siblings()) {
    return false;
  }
  observer_.share_from(first);
  detection_.share_from(first);
  return true;
}

/// A request since the last frame comes first, and then one without its quorum.
InsideState KeyValue::inside() const {
  const auto interest = [](const QuorumSample& one) {
    return std::tuple(one.last.has_value(), !one.is_wanted, one.last && !one.last->is_met);
  };
  InsideState state{.quorum = std::ranges::max_element(samples_, {}, interest)->last};
  for (QuorumSample& one : samples_) {
    one.is_wanted = true;
  }
  return state;
}

RingState KeyValue::key_owners() const {
  const auto& known = ring().as<KeyValueRing>();
  const auto first_owners = [](const HomesTable& table) {
    return sample_owners(
        [&table](std::uint64_t hash) { return algorithms::number_of(table.homes(hash).front()); });
  };
  RingState shown{.names = collected(known.members, &Endpoint::address),
                  .owners = first_owners(known.homes)};
  if (known.more && known.stage == KeyValueRing::Stage::kCopy) {
    shown.next = first_owners(*known.more);
  }
  return shown;
}

std::string KeyValue::layout() const {
  return fmt::format("{} nodes", ordered_.size());
}

void KeyValue::report_notices(Notices& notices) const {
  constexpr std::int64_t kReadsMin = 100;
  std::int64_t reads = 0;
  std::int64_t not_found = 0;
  for (const auto& node : nodes_) {
    for (const OperationCounts& counts : node->counts()) {
      if (counts.operation == operations_.get) {
        not_found += counts.by_status[static_cast<std::size_t>(Status::kNotFound)];
        reads += counts.by_status[static_cast<std::size_t>(Status::kOk)];
      }
    }
  }
  reads += not_found;
  if (reads >= kReadsMin && 2 * not_found > reads) {
    notices.add(NoticeCode::kEmptyReads,
                name(),
                worded("{empty_percent:.0f}% of the reads of {store} found nothing: only written "
                       "keys and those below {store}.rows exist",
                       {{"empty_percent",
                         100 * static_cast<double>(not_found) / static_cast<double>(reads)},
                        {"store", name()}}));
  }
  report_siblings(notices);
  note_unsafe_disks(notices);
}

/// A write that waits for one copy depends on one disk. One that waits only for the copies of one
/// region depends on the disks of that region.
void KeyValue::note_unsafe_disks(Notices& notices) const {
  const QuorumSize& w = options_.w;
  const auto has_lost_disk = [](const auto& one) { return one->has_lost_disk(); };
  if (observer_.acknowledged_writes() == 0 || std::ranges::none_of(nodes_, has_lost_disk)) {
    return;
  }
  std::int64_t unsafe = !w.is_local && w.copies == 1 ? 1 : 0;  // copies that were lost together
  for (const auto& [place, copies] : options_.copies) {
    const auto is_safe = [&](const auto& one) {
      return one->host().region().name() == place && !one->has_lost_disk();
    };
    if ((w.is_local || w.copies <= copies) && std::ranges::none_of(nodes_, is_safe)) {
      unsafe = std::max(unsafe, copies);
    }
  }
  if (unsafe > 0 && unsafe < options_.total_copies()) {
    note_unsafe_writes(name(),
                       {.because = unsafe == 1 ? "acknowledges writes that only one node has"
                                               : "acknowledges writes that only one region has",
                        .remedy = fmt::format("write w: {}", unsafe + 1),
                        .per_second = static_cast<double>(observer_.acknowledged_writes()) /
                                      std::max(to_seconds(kernel().now()), 1e-3)},
                       notices);
  }
}

void KeyValue::report_siblings(Notices& notices) const {
  constexpr std::size_t kSiblingsMax = 20;  // conflicts between clients that read first have fewer
  const WriteObserver::SiblingWrites& writes = observer_.siblings_written();
  std::size_t most = 0;
  for (const auto& node : nodes_) {
    const KeyCopies& copies = node->copies();
    for (std::uint32_t slot = 0; writes.blind > 0 && slot < copies.slots(); ++slot) {
      const Content siblings = copies.at(slot).siblings;
      most = siblings.empty() ? most : std::max(most, siblings.as<Siblings>().size());
    }
  }
  if (most > kSiblingsMax) {
    notices.add(
        NoticeCode::kSiblings,
        name(),
        worded("a key of {store} has {versions} conflicting versions, because {blind_percent:.0f}% "
               "of the writes do not say which ones they replace; read first, and pass the reply "
               "on: {{call: {store}.get, as: old}}, {{call: {store}.put, value: old}}",
               {{"store", name()},
                {"versions", most},
                {"blind_percent",
                 100 * static_cast<double>(writes.blind) / static_cast<double>(writes.all)}}));
  }
}

void KeyValue::limit_jump(JumpLimit& limit) const {
  PoolTurnover::limit_jump(*this, limit);
}

void KeyValue::add_stocks(Time now, std::vector<Stock>& stocks) {
  Component::add_stocks(now, stocks);
  std::vector<Stock> streams;
  if (std::ranges::all_of(
          nodes_, [&streams](const auto& node) { return node->fetches().add_stocks(streams); })) {
    stocks.insert(stocks.end(), streams.begin(), streams.end());
  }
}

}  // namespace napkin::components
