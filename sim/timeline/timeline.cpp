#include "sim/timeline/timeline.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/net/world.h"

namespace napkin {

/// Schedules one effect: the pending event is its next start or end.
class Timeline::Recurrence final : public Event {
 public:
  Recurrence(Effect effect, const TimelineEntry& entry, Occurrences occurrences)
      : kernel_(effect.region->kernel()),
        calendar_(effect.region->world().calendar()),
        effect_(std::move(effect)),
        text_(entry.describe(effect_.host)),
        target_(effect_.host.empty() ? entry.verb->target() : effect_.host),
        entry_(entry),
        occurrences_(std::move(occurrences)) {
    expect_next();
  }

  ~Recurrence() { kernel_.cancel(*this); }

  void run() override {
    changed_at_ = is_on_ ? *span_.end : span_.start;
    if (is_on_) {
      is_on_ = false;
      end_watch();
      effect_.end();
      expect_next();
      return;
    }
    ++times_;
    TimelineEvent event{
        .since = span_.start, .until = span_.end, .target = target_, .verb = entry_.kind->traits};
    EventWatch watch =
        effect_.watch && events_.size() < kEventsMax ? effect_.watch() : EventWatch{};
    effect_.start(event);
    if (events_.size() < kEventsMax) {
      watches_.push_back(std::move(watch));
      event.name = entry_.kind->name();
      event.words = entry_.verb->words();
      events_.push_back(std::move(event));
      progress_.push_back(effect_.progress ? std::exchange(*effect_.progress, {})
                                           : EventProgress());
    }
    if (span_.end && *span_.end != kTimeMax && effect_.end) {
      is_on_ = true;
      kernel_.schedule_at(calendar_.instant_of(*span_.end), *this);
    } else {
      expect_next();
    }
  }

  [[nodiscard]] std::string describe() const override { return "timeline: " + text_; }

  [[nodiscard]] Time due() const {
    return !pending() ? kTimeMax : is_on_ ? *span_.end : span_.start;
  }

  [[nodiscard]] Time changed_at() const { return changed_at_; }

  void follow_calendar() {
    if (const Time date = due(); date != kTimeMax) {
      kernel_.cancel(*this);
      kernel_.schedule_at(calendar_.instant_of(date), *this);
    }
  }

  /// True if it affects only one host, which has its own times.
  [[nodiscard]] bool is_of_one_host() const { return !effect_.host.empty(); }

  [[nodiscard]] std::int64_t times() const { return times_; }

  /// The first ones. Their texts follow the description of the entry.
  [[nodiscard]] const std::vector<TimelineEvent>& events() const { return events_; }

  /// One of its events with its whole text, and its outcome so far.
  [[nodiscard]] TimelineEvent completed(std::size_t index) const {
    TimelineEvent event = events_[index];
    event.text = text_ + event.text;
    if (progress_[index]) {
      event.outcome = progress_[index]();
      event.happened = !event.outcome.is_missed();
    }
    if (const EventWatch& watch = watches_[index]; watch.idle_because && event.happened) {
      event.idle_because = watch.idle_because();
    }
    return event;
  }

 private:
  void end_watch() {
    if (std::cmp_equal(times_, watches_.size()) && watches_.back().idle_because &&
        !watches_.back().outlasts_end) {
      watches_.back() = EventWatch::known(true, watches_.back().idle_because());
    }
  }

  void expect_next() {
    if (const std::optional<Occurrences::Span> next = occurrences_.next()) {
      span_ = *next;
      kernel_.schedule_at(calendar_.instant_of(span_.start), *this);
    }
  }

  Kernel& kernel_;
  const Calendar& calendar_;
  Effect effect_;
  std::string text_;
  std::string target_;
  const TimelineEntry& entry_;
  Occurrences occurrences_;
  Occurrences::Span span_;
  bool is_on_ = false;
  Time changed_at_ = Time::min();
  std::int64_t times_ = 0;
  std::vector<TimelineEvent> events_;
  std::vector<EventProgress> progress_;  // of each event; may be empty
  std::vector<EventWatch> watches_;      // likewise
};

/// The effects of one entry have the same times in every region, because their streams have the
/// same name.
Timeline::Timeline(const ScenarioPlan& plan,
                   World& world,
                   const std::vector<std::unique_ptr<Component>>& components)
    : system_(world, components) {
  for (const TimelineEntry& entry : plan.keys.timeline) {
    const std::string stream = fmt::format("timeline[{}]", entries_.size());
    Recurrences& recurrences = entries_.emplace_back();
    for (Effect& effect : entry.verb->effects(system_, entry.when)) {
      const RandomStream random(world.seed(), stream, "times of " + effect.host);
      recurrences.push_back(
          std::make_unique<Recurrence>(std::move(effect), entry, Occurrences(entry.when, random)));
    }
  }
}

Timeline::~Timeline() = default;

Time Timeline::due() const {
  Time due = kTimeMax;
  for (const Recurrences& entry : entries_) {
    for (const auto& recurrence : entry) {
      due = std::min(due, recurrence->due());
    }
  }
  return due;
}

Time Timeline::changed_at() const {
  Time last = Time::min();
  for (const Recurrences& entry : entries_) {
    for (const auto& recurrence : entry) {
      last = std::max(last, recurrence->changed_at());
    }
  }
  return last;
}

void Timeline::follow_calendar() {
  for (const Recurrences& entry : entries_) {
    for (const auto& recurrence : entry) {
      recurrence->follow_calendar();
    }
  }
}

std::vector<TimelineEvent> Timeline::events() const {
  std::vector<TimelineEvent> events;
  for (std::size_t entry = 0; entry < entries_.size(); ++entry) {
    const std::size_t before = events.size();
    add_events(entries_[entry], events);
    for (std::size_t index = before; index < events.size(); ++index) {
      events[index].entry = entry;
    }
  }
  if (events.size() > kEventsOfAllMax) {
    const std::size_t left_out = events.size() - kEventsOfAllMax;
    events.resize(kEventsOfAllMax);
    events.push_back({events.back().since, std::nullopt, fmt::format("{} more events", left_out)});
  }
  return events;
}

/// One entry may act in several regions or directions at the same times: that is one event.
void Timeline::add_events(const Recurrences& of_one_entry, std::vector<TimelineEvent>& events) {
  std::multimap<Time, std::pair<std::size_t, const Recurrence*>> all;
  std::int64_t times = 0;
  for (const auto& recurrence : of_one_entry) {
    for (std::size_t index = 0; index < recurrence->events().size(); ++index) {
      all.emplace(recurrence->events()[index].since, std::pair(index, recurrence.get()));
    }
    times = recurrence->is_of_one_host() ? times + recurrence->times()
                                         : std::max(times, recurrence->times());
  }
  const std::size_t before = events.size();
  for (const auto& [start, one] : all) {
    if (events.size() - before == kEventsMax) {
      break;
    }
    TimelineEvent event = one.second->completed(one.first);
    const auto identity = [](const TimelineEvent& of) {
      return std::tie(of.since, of.until, of.text, of.happened, of.target);
    };
    const auto same = std::find_if(
        events.begin() + static_cast<std::ptrdiff_t>(before),
        events.end(),
        [&](const TimelineEvent& other) { return identity(other) == identity(event); });
    if (same == events.end()) {
      events.push_back(std::move(event));
    } else {
      same->hosts.merge(event.hosts);
      same->components.merge(event.components);
      same->idle_because = event.idle_because.empty() ? "" : same->idle_because;
      same->outcome = event.outcome.state > same->outcome.state ? event.outcome : same->outcome;
    }
  }
  const std::int64_t left_out = times - static_cast<std::int64_t>(events.size() - before);
  if (events.size() - before == kEventsMax && left_out > 0) {
    events.push_back({events.back().since, std::nullopt, fmt::format("{} more times", left_out)});
  }
}

}  // namespace napkin
