#include "sim/run/watch/replay_watch.h"

#include <algorithm>

#include "sim/component/inside.h"
#include "sim/component/roster.h"
#include "sim/stats/weighting.h"

namespace napkin {

namespace {

constexpr int kRegularFrames = 200;
constexpr std::size_t kExtraFramesMax = 300;  // after events and decisions
constexpr int kPausesPerFrame = 10;           // in which it looks for new decisions
constexpr std::size_t kRingsMax = 100;
constexpr std::size_t kTrafficMax = 1000;  // pairs of components

template <class Value>
void note_change(Replay::Changes<Value>& changes, std::size_t frame, Value value) {
  if (changes.empty() ? !(value == Value{}) : !(changes.back().second == value)) {
    changes.emplace_back(frame, std::move(value));
  }
}

/// The sides of the partitions that exist now.
class PartitionSides {
 public:
  explicit PartitionSides(World& world) {
    for (const auto& region : world.regions()) {
      for (const auto& host : region->hosts()) {
        ++senders_[host->blocks_from];
        ++receivers_[host->blocks_to];
      }
      const auto is_cut_from = [&region](const auto& other) {
        return other != region && region->line_to(other->id()).blocks != 0 &&
               region->hosts().size() <= other->hosts().size();
      };
      cut_regions_.push_back(std::ranges::any_of(world.regions(), is_cut_from));
    }
  }

  /// True if one partition keeps the host from at least as many hosts as are on its own side.
  [[nodiscard]] bool is_cut_off(const Host& host) const {
    for (std::uint64_t bits = host.blocks_from; bits != 0; bits &= bits - 1) {
      const std::uint64_t lowest = bits & ~(bits - 1);
      if (count(senders_, lowest) <= count(receivers_, lowest)) {
        return true;
      }
    }
    return cut_regions_[static_cast<std::size_t>(host.region().id())];
  }

 private:
  using Hosts = std::map<std::uint64_t, std::size_t>;  // by their bits

  static std::size_t count(const Hosts& hosts, std::uint64_t bit) {
    std::size_t sum = 0;
    for (const auto& [bits, number] : hosts) {
      sum += (bits & bit) != 0 ? number : 0;
    }
    return sum;
  }

  Hosts senders_;
  Hosts receivers_;
  std::vector<bool> cut_regions_;  // a partition between whole regions marks lines, not hosts
};

Replay::Condition condition_of(Host& host, const PartitionSides& sides) {
  using enum Replay::Condition;
  if (!host.up() || host.paused()) {
    return host.up() ? kPaused : kDown;
  }
  if (sides.is_cut_off(host)) {
    return kCutOff;
  }
  // On a shared machine, the speed also depends on the neighbours.
  return host.machine() == nullptr && host.cores().speed() < 1 ? kSlow : kUp;
}

Replay::Instance replay_instance(const Endpoint& endpoint) {
  const Host& host = endpoint.host();
  const bool has_zone = host.region().options().zones > 1 && is_in_a_zone(host);
  return {.address = endpoint.address(),
          .region = host.region().name(),
          .zone = has_zone ? std::optional(host.zone()) : std::nullopt};
}

}  // namespace

ReplayWatch::ReplayWatch(World& world,
                         const std::vector<std::unique_ptr<Component>>& components,
                         const Timeline& timeline,
                         Duration duration)
    : world_(world),
      components_(components),
      timeline_(timeline),
      interval_(std::max(duration / kRegularFrames, Duration{kPausesPerFrame})),
      books_(world.regions().size()),
      ring_versions_(components.size()) {
  for (std::size_t index = 0; index < books_.size(); ++index) {
    world_.regions()[index]->count_traffic_in(&books_[index]);
  }
  for (const auto& component : components_) {
    numbers_.emplace(component.get(), replay_.parts.size());
    Replay::Part& part = replay_.parts.emplace_back(Replay::Part{.name = component->name()});
    const std::vector<Region*> regions = component->regions();
    part.region = regions.size() == 1 ? regions.front()->name() : "";
    for (const auto& recorder : component->recorders()) {
      if (!recorder->is_background()) {
        part.operations.push_back(recorder->name());
      }
    }
  }
}

ReplayWatch::~ReplayWatch() {
  for (const auto& region : world_.regions()) {
    region->count_traffic_in(nullptr);
  }
}

bool ReplayWatch::run_until(Time limit, World::Watch& guard) {
  const Calendar& calendar = world_.calendar();
  Time stop{0};
  do {
    const bool may_add = extra_frames_ < kExtraFramesMax;
    const Time event = may_add ? calendar.instant_of(timeline_.due()) : kTimeMax;
    const Time now = world_.horizon();
    stop = std::min(limit,
                    std::max(now,
                             std::min({calendar.instant_of(due_),
                                       event,
                                       add_checked(now, interval_ / kPausesPerFrame)})));
    if (!world_.run_until(stop, guard)) {
      return false;
    }
    const std::size_t before = std::exchange(decisions_, count_decisions());
    const Time date = calendar.date_of(stop);
    if (date >= due_) {
      due_ = add_checked(due_, interval_);
      look(date);
    } else if (may_add && (stop >= event || decisions_ > before)) {
      ++extra_frames_;
      look(date);
    }
  } while (stop < limit);
  return true;
}

void ReplayWatch::skip(const Jump& jump) {
  const Totals now = traffic_totals();
  const Totals earlier = skipped_;
  const auto estimate_until = [&](Time date) {
    const double work = jump.work() * to_seconds(date - jump.since) / to_seconds(jump.skipped);
    skipped_ = earlier;
    for (const auto& [ends, total] : now) {
      skipped_[ends].sent += weighted(total.sent - at_stretch_[ends].sent, work);
      skipped_[ends].failed += weighted(total.failed - at_stretch_[ends].failed, work);
    }
  };
  for (; due_ < jump.until(); due_ = add_checked(due_, interval_)) {
    estimate_until(std::max(due_, jump.since));
    look(due_);
  }
  estimate_until(jump.until());
}

Replay ReplayWatch::finish() {
  look(std::max(world_.date() - Duration{1}, Time{0}));
  for (auto& [ends, traffic] : traffic_) {
    replay_.traffic.push_back(std::move(traffic));
  }
  return std::move(replay_);
}

std::size_t ReplayWatch::count_decisions() const {
  std::size_t count = 0;
  for (const auto& region : world_.regions()) {
    count += region->decisions().decisions().size();
  }
  return count;
}

void ReplayWatch::look(Time now) {
  if (!replay_.times.empty() && now <= replay_.times.back()) {
    return;
  }
  replay_.times.push_back(now);
  look_at_instances();
  for (std::size_t part = 0; part < components_.size(); ++part) {
    look_inside(part);
  }
  look_at_traffic();
}

void ReplayWatch::look_at_instances() {
  const PartitionSides sides(world_);
  for (std::size_t part = 0; part < components_.size(); ++part) {
    const Component& component = *components_[part];
    std::vector<Replay::Instance>& instances = replay_.parts[part].instances;
    for (std::size_t index = 0; index < component.endpoints().size(); ++index) {
      const Endpoint& endpoint = *component.endpoints()[index];
      if (index == instances.size()) {
        instances.push_back(replay_instance(endpoint));
      }
      note_change(instances[index].conditions,
                  replay_.times.size() - 1,
                  is_member(component, index) ? condition_of(endpoint.host(), sides)
                                              : Replay::Condition::kAbsent);
    }
  }
}

void ReplayWatch::look_inside(std::size_t part) {
  const auto* const shows = dynamic_cast<const ShowsInside*>(components_[part].get());
  if (shows == nullptr) {
    return;
  }
  const std::size_t frame = replay_.times.size() - 1;
  Replay::Part& recorded = replay_.parts[part];
  note_change(recorded.insides, frame, shows->inside());
  const std::optional<std::uint64_t> version = shows->ring_version();
  if (std::exchange(ring_versions_[part], version) != version &&
      recorded.rings.size() <= kRingsMax) {
    // An empty ring ends the record.
    const bool is_known = version && recorded.rings.size() < kRingsMax;
    note_change(recorded.rings, frame, is_known ? shows->key_owners() : RingState{});
  }
}

/// They leave out the skipped time.
ReplayWatch::Totals ReplayWatch::traffic_totals() const {
  Totals totals;
  for (const TrafficBook& book : books_) {
    for (const auto& [ends, counts] : book.all()) {
      const auto caller = numbers_.find(ends.first);
      const auto called = numbers_.find(ends.second);
      if (caller != numbers_.end() && called != numbers_.end() && caller != called) {
        TrafficBook::Counts& total = totals[{caller->second, called->second}];
        total.sent += counts.sent;
        total.failed += counts.failed;
      }
    }
  }
  return totals;
}

void ReplayWatch::look_at_traffic() {
  for (const auto& [ends, total] : traffic_totals()) {
    if (traffic_.size() < kTrafficMax && !traffic_.contains(ends)) {
      const std::vector<std::int64_t> none(replay_.times.size() - 1);
      traffic_[ends] = {
          components_[ends.first]->name(), components_[ends.second]->name(), none, none};
    }
    if (const auto found = traffic_.find(ends); found != traffic_.end()) {
      found->second.sent.push_back(total.sent + skipped_[ends].sent);
      found->second.failed.push_back(total.failed + skipped_[ends].failed);
    }
  }
}

}  // namespace napkin
