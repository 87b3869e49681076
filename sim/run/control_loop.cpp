#include "sim/run/control_loop.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/component/simulator_limit.h"

namespace napkin {

namespace {

constexpr std::size_t kEventsMax = 100;  // of one controller

const ScalingRules& rules_of(const Control& control, const Controllers::Components& components) {
  return scaling_rules_of(**std::ranges::find(components, control.name, &Component::name));
}

/// A keeper for each component that the controller changes.
std::vector<InstanceKeeper> keepers_of(const Control& control,
                                       const Controllers::Components& components) {
  std::vector<InstanceKeeper> keepers;
  for (const auto& component : components) {
    if (component->is_named_by(control.component)) {
      keepers.emplace_back(*component, control, rules_of(control, components).replace_after);
    }
  }
  return keepers;
}

/// The timeline undoes such a change itself, so the controller must not undo it too.
bool is_resized_for_a_time(const ScenarioPlan& plan, const Control& control) {
  return std::ranges::any_of(plan.keys.timeline, [&](const TimelineEntry& entry) {
    return (entry.when.lasting || entry.when.mttr) &&
           entry.verb->move_at(control.component).value_or(MoveCause{}).added != 0;
  });
}

}  // namespace

/// Runs in the region of the changed component.
class ControlLoop::Change final : public Event {
 public:
  Change(Region& region, const Control& control, Time when, std::function<void()> action)
      : kernel_(region.kernel()),
        calendar_(region.world().calendar()),
        control_(control),
        when_(when),
        action_(std::move(action)) {
    kernel_.schedule_at(calendar_.instant_of(when_), *this);
  }

  void follow_calendar() {
    if (pending()) {
      kernel_.cancel(*this);
      kernel_.schedule_at(calendar_.instant_of(when_), *this);
    }
  }

  ~Change() { kernel_.cancel(*this); }

  void run() override { action_(); }

  [[nodiscard]] Time due() const { return pending() ? when_ : kTimeMax; }

  [[nodiscard]] std::string describe() const override { return "controller " + control_.name; }

 private:
  Kernel& kernel_;
  const Calendar& calendar_;
  const Control& control_;
  Time when_;
  std::function<void()> action_;
};

/// Scrapes and decisions do not wait for each other, so a new sample waits half a period on
/// average.
ControlLoop::ControlLoop(const Control& control,
                         const ScenarioPlan& plan,
                         World& world,
                         const Controllers::Components& components,
                         Controllers::Added& added)
    : control_(control),
      world_(world),
      added_(added),
      reader_(control.measure, world, components),
      forecast_(control, world, components),
      changed_(keepers_of(control, components)),
      size_(control.is_size && !changed_.empty() ? static_cast<double>(changed_.front().size())
                                                 : control.from),
      behind_(changed_.size()),
      up_(Damping::Way::kUp, rules_of(control, components).up, size_),
      down_(Damping::Way::kDown, rules_of(control, components).down, size_),
      course_(control, rules_of(control, components).down),
      decision_due_(control.every),
      scrape_due_(control.scrape ? std::min(*control.scrape, control.every) / 2 : kTimeMax) {
  for (const InstanceKeeper& keeper : changed_) {
    added_.try_emplace(&keeper.component());  // now, because regions may run at the same time
    if (control.is_size && !is_resized_for_a_time(plan, control)) {
      written_.push_back(static_cast<double>(keeper.size()));
    }
  }
  if (control.script) {
    script_.emplace(control, world.seed(), world.regions().front()->script_log());
  }
  if ((control.add || control.script) && !control.is_size) {
    change(control.from, Time{0});
  }
}

ControlLoop::~ControlLoop() = default;

void ControlLoop::restart(Time now) {
  reader_.restart(now);
  forecast_.restart(now);
}

void ControlLoop::resume(Time now) {
  reader_.resume(now);
  forecast_.restart(now);
}

Time ControlLoop::next_change() const {
  Time next = kTimeMax;
  for (const auto& change : changes_) {
    next = std::min(next, change->due());
  }
  return next;
}

bool ControlLoop::samples_at(Time now) {
  if (now == scrape_due_) {
    scrape_due_ = add_checked(now, control_.scrape.value_or(0s));
    return true;
  }
  return !control_.scrape;
}

bool ControlLoop::decides_at(Time now) {
  if (now != decision_due_) {
    return false;
  }
  std::erase_if(changes_, [](const auto& change) { return !change->pending(); });
  decision_due_ = add_checked(now, control_.every);
  return true;
}

ControlLoop::Reading ControlLoop::forecast(const Controllers::MeanLoad& load, Time now) {
  const Time since = std::max(now - control_.scrape.value_or(control_.every), Time{0});
  return {forecast_.reading(load(since, now), static_cast<double>(live()))};
}

void ControlLoop::decide(const Controllers::MeanLoad& estimate) {
  const Time now = due();
  if (samples_at(now)) {
    const std::optional<double> measured = reader_.read(world_.calendar().instant_of(now));
    last_ = estimate ? forecast(estimate, now) : Reading{measured, reader_.sample()};
  }
  if (decides_at(now)) {
    act(control_.is_size ? replace_failed(now) : Health{}, now);
  }
}

void ControlLoop::decide_skipped(const Controllers::MeanLoad& load) {
  const Time now = due();
  if (samples_at(now)) {
    last_ = forecast(load, now);
  }
  if (decides_at(now)) {
    act({.live = live()}, now);
  }
}

const Component* ControlLoop::incomplete() const {
  const auto first = std::ranges::find_if(changed_, [](const InstanceKeeper& keeper) {
    return live_members_of(keeper.component()) < members_of(keeper.component());
  });
  return first == changed_.end() ? nullptr : &first->component();
}

Duration ControlLoop::period() const {
  return due() == kTimeMax ? 0s : std::max(control_.every, control_.scrape.value_or(0s));
}

void ControlLoop::limit_jump(JumpLimit& limit) const {
  limit.end_at(next_change());
  if (due() == kTimeMax) {
    return;
  }
  if (!control_.keep || !control_.is_size || control_.measure.function != "utilisation") {
    limit.refuse(control_.name + " does not scale by utilisation",
                 "let it keep a utilisation, or write a fixed size");
  }
  if (const Component* const waiting = incomplete()) {
    limit.refuse("an instance of " + waiting->name() + " is down or starting",
                 "test the changes of " + control_.name + " in a short run");
  }
}

void ControlLoop::accept_stretch(Duration stretch, double load) {
  forecast_.accept(stretch, load, static_cast<double>(live()));
}

void ControlLoop::follow_calendar(bool has_changed) {
  for (const auto& change : changes_) {
    change->follow_calendar();
  }
  if (has_changed) {
    static_cast<void>(reader_.read(world_.horizon()));
  }
}

std::vector<TimelineEvent> ControlLoop::events() const {
  std::vector<TimelineEvent> events = events_;
  if (times_ > events_.size()) {
    events.push_back(
        {.since = events_.back().since,
         .text = fmt::format("{} makes {} more changes", control_.name, times_ - events_.size())});
  }
  return events;
}

std::size_t ControlLoop::live() const {
  std::size_t most = 1;
  for (const InstanceKeeper& keeper : changed_) {
    most = std::max(most, live_members_of(keeper.component()));
  }
  return most;
}

/// The timeline can change the size too, and the controller goes on from that of its largest
/// region. It ignores the changes of other controllers.
void ControlLoop::adopt_timeline(Time now) {
  if (written_.empty() || !std::ranges::all_of(changed_, &InstanceKeeper::has_roster)) {
    return;
  }
  for (std::size_t index = 0; index < changed_.size(); ++index) {
    const InstanceKeeper& keeper = changed_[index];
    const double size =
        static_cast<double>(keeper.size()) - static_cast<double>(added_.at(&keeper.component()));
    behind_[index] -= size - std::exchange(written_[index], size);
  }
  if (const double least = std::ranges::min(behind_); least != 0) {
    size_ -= least;
    for (double& one : behind_) {
      one -= least;
    }
    cool_until_ = std::max(cool_until_, add_checked(now, control_.cool_down));
  }
}

void ControlLoop::act(const Health& health, Time now) {
  adopt_timeline(now);
  // No window or step limits the way back to the maximum. In Kubernetes, the minimum is the same.
  const bool follows = control_.keep || (script_ && control_.is_size);
  const double bounded = std::clamp(size_, control_.is_kubernetes ? control_.from : 0, control_.to);
  if (follows && bounded != size_) {
    (bounded > size_ ? up_ : down_).changed(now, bounded - size_);
    change(bounded, now);
    return;
  }
  if (!last_.value && !script_) {
    return;
  }
  const double measured = last_.value.value_or(0);
  if (follows) {
    follow(measured, health, now);
  } else if (script_) {
    course_.recommended(now, measured, size_, size_);
    change(script_->decide(last_.value, size_, now), now);
  } else {
    judge(measured, now);
  }
}

void ControlLoop::schedule(const InstanceKeeper& keeper, Time when, std::function<void()> action) {
  changes_.push_back(
      std::make_unique<Change>(keeper.component().region(), control_, when, std::move(action)));
}

ControlLoop::Health ControlLoop::replace_failed(Time now) {
  Health health;
  const Time when = add_checked(now, control_.takes);
  for (InstanceKeeper& keeper : changed_) {
    const InstanceKeeper::Census census = keeper.inspect(now);
    health.live = std::max(health.live, census.live);
    health.is_whole = health.is_whole && census.live + census.starting == census.members;
    health.starting = std::max(health.starting, census.starting);
    for (const std::size_t index : census.failed) {
      schedule(keeper, when, [&keeper, index] { keeper.replace(index); });
      cool_until_ = std::max(cool_until_, add_checked(when, control_.cool_down));
    }
  }
  return health;
}

/// Nothing unless Kubernetes has sampled the utilisation of the pods that it changes. Those that
/// wait for `takes` are not ready yet.
std::optional<PodCensus> ControlLoop::count_pods() const {
  if (!control_.is_kubernetes || changed_.size() != 1 ||
      control_.measure.target.text() != control_.component.text() || last_.sample.uses.empty()) {
    return std::nullopt;
  }
  std::optional<PodCensus> pods = changed_.front().count_pods(last_.sample);
  if (pods) {
    pods->young += std::max(size_ - static_cast<double>(changed_.front().size()), 0.0);
  }
  return pods;
}

/// While instances are dead or silent, the mean understates the demand. Then the size does not
/// fall. Starting ones are left out, so that one which never gets ready does not hold the others.
double ControlLoop::wanted_size(double measured, const Health& health, Time now) {
  if (const std::optional<PodCensus> pods = script_ ? std::nullopt : count_pods()) {
    return pods->counted > 0 ? size_for(control_, *pods, size_) : size_;
  }
  const auto live = static_cast<double>(health.live);
  const double wanted = script_ ? script_->decide(last_.value, live, now)
                                : size_for(control_, measured, live, std::max(live - size_, 0.0));
  if (!health.is_whole) {
    return std::max(wanted, size_);
  }
  return wanted < size_ ? std::min(wanted + static_cast<double>(health.starting), size_) : wanted;
}

void ControlLoop::follow(double measured, const Health& health, Time now) {
  if (health.live == 0) {
    return;
  }
  const double wanted = std::max(wanted_size(measured, health, now), changes_.empty() ? 0 : size_);
  course_.recommended(now, measured, size_, wanted);
  const double higher = up_.allow(now, size_, wanted);
  const double lower = down_.allow(now, size_, wanted);
  const double next = higher > size_ || now < cool_until_ ? higher : lower;
  if (next != size_) {
    up_.changed(now, next - size_);
    down_.changed(now, next - size_);
    change(next, now);
  }
}

void ControlLoop::judge(double measured, Time now) {
  course_.recommended(now, measured, size_, size_);
  const bool holds = control_.below ? measured < *control_.below : measured > *control_.above;
  if (!holds) {
    if (!control_.resumes) {
      decision_due_ = kTimeMax;
      scrape_due_ = kTimeMax;
    }
    if (control_.otherwise) {
      change(*control_.otherwise, now);
    }
  } else if (control_.add) {
    const double next = round_to_digits(size_ + *control_.add, 9);  // 0.21, not 0.2100...04
    change(std::clamp(next, control_.from, control_.to), now);
  }
}

/// New instances need time to start; all other changes have an effect at once.
void ControlLoop::change(double value, Time now) {
  const double by = value - size_;
  if (by == 0 && now > Time{0}) {
    return;
  }
  const Time ready = control_.is_size ? add_checked(now, control_.takes) : now;
  const Time when = by > 0 ? ready : now;
  if (control_.is_size && value >= control_.to && !control_.has_own_bound) {
    report_limit(*changed_.front().component().hosts().front(),
                 "a controller starts at most 10,000 instances; write to in the controller");
  }
  course_.changed(when, by);
  size_ = value;
  cool_until_ = add_checked(when, control_.cool_down);
  for (std::size_t index = 0; index < changed_.size(); ++index) {
    InstanceKeeper& keeper = changed_[index];
    const double own = by + std::exchange(behind_[index], 0);
    schedule(
        keeper, own > 0 ? ready : now, [this, &keeper, own, value] { apply(keeper, own, value); });
  }
  note(value, when);
}

void ControlLoop::apply(InstanceKeeper& keeper, double by, double value) const {
  Component& component = keeper.component();
  if (!control_.is_size) {
    component.set(control_.setting, value);
    return;
  }
  const auto before = static_cast<std::int64_t>(keeper.size());
  keeper.resize(static_cast<std::int64_t>(by));
  added_.at(&component) += static_cast<std::int64_t>(keeper.size()) - before;
  Region& region = component.region();
  region.decisions().add_path(&component, to_string(DecisionType::kScaled));
  region.decisions().add({.time = region.kernel().now(),
                          .type = DecisionType::kScaled,
                          .component = component.name(),
                          .instance = component.name(),
                          .value = static_cast<std::int64_t>(keeper.size())});
}

/// Each value holds until the next one.
void ControlLoop::note(double value, Time since) {
  if (!events_.empty() && times_ == events_.size()) {
    events_.back().until = since;
  }
  if (++times_ <= kEventsMax) {
    const std::string component = control_.component.text();
    const std::string amount = format_quantity(control_.unit, value);
    events_.push_back(
        {.since = since,
         .text = fmt::format(
             "set {}.{} to {} ({})", component, control_.setting, amount, control_.name),
         .words = {.began = fmt::format("{} set the {} of {} to {}",
                                        control_.name,
                                        control_.setting,
                                        component,
                                        amount)}});
  }
}

}  // namespace napkin
