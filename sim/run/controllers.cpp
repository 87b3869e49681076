#include "sim/run/controllers.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/component/simulator_limit.h"
#include "sim/measure/pooled_evidence.h"
#include "sim/run/calendar/control_forecast.h"
#include "sim/run/counters.h"
#include "sim/run/damping.h"
#include "sim/run/instances.h"
#include "sim/run/later/control_course.h"
#include "sim/run/scripted_control.h"
#include "sim/run/watch/interval_reader.h"

namespace napkin {

namespace {

constexpr std::size_t kEventsMax = 100;  // of one controller

std::size_t members_of(const Component& component) {
  std::size_t members = 0;
  for (std::size_t index = 0; index < component.endpoints().size(); ++index) {
    members += is_member(component, index) ? 1 : 0;
  }
  return members;
}

std::size_t live_members_of(const Component& component) {
  std::size_t live = 0;
  for (std::size_t index = 0; index < component.endpoints().size(); ++index) {
    live += is_member(component, index) && is_live(component.endpoints()[index]->host()) ? 1U : 0U;
  }
  return live;
}

const ScalingRules& rules_of(const Control& control, const Controllers::Components& components) {
  return scaling_rules_of(**std::ranges::find(components, control.name, &Component::name));
}

/// A keeper for each component that the controller changes.
std::vector<InstanceKeeper> keepers_of(const Control& control,
                                       const Controllers::Components& components) {
  std::vector<InstanceKeeper> keepers;
  for (const auto& component : components) {
    if (component->is_named_by(control.component)) {
      keepers.emplace_back(*component, rules_of(control, components).replace_after);
    }
  }
  return keepers;
}

}  // namespace

/// One controller with the components that it changes.
class Controllers::Loop {
 public:
  Loop(const Control& control, World& world, const Components& components)
      : control_(control),
        world_(world),
        reader_(control.measure, world, components),
        forecast_(control, world, components),
        changed_(keepers_of(control, components)),
        size_(control.is_size && !changed_.empty()
                  ? static_cast<double>(members_of(changed_.front().component()))
                  : control.from),
        up_(Damping::Way::kUp, rules_of(control, components).up, size_),
        down_(Damping::Way::kDown, rules_of(control, components).down, size_),
        course_(control, rules_of(control, components).down),
        due_(control.every),
        has_own_bound_(control.has_own_bound) {
    if (control.script) {
      script_.emplace(control, world.seed());
    }
    if ((control.add || control.script) && !control.is_size) {
      change(control.from, Time{0});
    }
  }

  void restart(Time now) {
    reader_.restart(now);
    forecast_.restart(now);
  }

  void carry_over(Time now) { reader_.carry_over(now); }

  void resume(Time now) {
    reader_.resume(now);
    forecast_.restart(now);
  }

  [[nodiscard]] Time due() const { return due_; }

  [[nodiscard]] Time next_change() const {
    Time next = kTimeMax;
    for (const auto& change : changes_) {
      next = std::min(next, change->due());
    }
    return next;
  }

  void decide(const MeanLoad& estimate) {
    const Time now = next_period();
    const Health health = control_.is_size ? replace_failed(now) : Health{};
    const std::optional<double> measured = reader_.read(world_.calendar().instant_of(now));
    act(estimate
            ? forecast_.reading(estimate(now - control_.every, now), static_cast<double>(live()))
            : measured,
        health,
        now);
  }

  /// The first component that has an instance which is down or starting; null if none has.
  [[nodiscard]] const Component* incomplete() const {
    const auto first = std::ranges::find_if(changed_, [](const InstanceKeeper& keeper) {
      return live_members_of(keeper.component()) < members_of(keeper.component());
    });
    return first == changed_.end() ? nullptr : &first->component();
  }

  /// The time from one decision to the next; 0 if it has ended.
  [[nodiscard]] Duration period() const { return due_ == kTimeMax ? 0s : control_.every; }

  void limit_jump(JumpLimit& limit) const {
    limit.end_at(next_change());
    if (due_ == kTimeMax) {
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

  void read_stretch(bool begins) { forecast_.read_stretch(world_.horizon(), begins); }

  void accept_stretch(Duration stretch, double load) {
    forecast_.accept(stretch, load, static_cast<double>(live()));
  }

  /// Decides for a period of a jump.
  void decide_skipped(const MeanLoad& load) {
    const Time now = next_period();
    const Health health{.live = live()};
    act(forecast_.reading(load(now - control_.every, now), static_cast<double>(health.live)),
        health,
        now);
  }

  /// After a change, the next reading must not include the time before it.
  void follow_calendar(bool has_changed) {
    for (const auto& change : changes_) {
      change->follow_calendar();
    }
    if (has_changed) {
      static_cast<void>(reader_.read(world_.horizon()));
    }
  }

  [[nodiscard]] std::vector<TimelineEvent> events() const {
    std::vector<TimelineEvent> events = events_;
    if (times_ > events_.size()) {
      events.push_back({.since = events_.back().since,
                        .text = fmt::format(
                            "{} makes {} more changes", control_.name, times_ - events_.size())});
    }
    return events;
  }

  void report_slow_processes(SlowProcesses& processes) const {
    course_.report_slow_processes(size_, due_, processes);
  }

 private:
  /// Runs in the region of the changed component.
  class Change final : public Event {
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

  struct Health {
    std::size_t live = 0;      ///< instances; of several components, the largest number
    std::size_t starting = 0;  ///< likewise
    bool is_whole = true;      ///< all members are live or starting
  };

  /// Returns the date of the decision that is due.
  Time next_period() {
    std::erase_if(changes_, [](const auto& change) { return !change->pending(); });
    return std::exchange(due_, add_checked(due_, control_.every));
  }

  [[nodiscard]] std::size_t live() const {
    std::size_t most = 1;
    for (const InstanceKeeper& keeper : changed_) {
      most = std::max(most, live_members_of(keeper.component()));
    }
    return most;
  }

  void act(std::optional<double> measured, const Health& health, Time now) {
    // No window or step limits the way back to the maximum, as in Kubernetes.
    const bool follows = control_.keep || (script_ && control_.is_size);
    if (follows && size_ > control_.to) {
      down_.changed(now, control_.to - size_);
      change(control_.to, now);
      return;
    }
    if (!measured) {
      return;
    }
    if (follows) {
      follow(*measured, health, now);
    } else if (script_) {
      course_.recommended(now, *measured, size_, size_);
      change(script_->decide(*measured, size_, now), now);
    } else {
      judge(*measured, now);
    }
  }

  void schedule(const InstanceKeeper& keeper, Time when, std::function<void()> action) {
    changes_.push_back(
        std::make_unique<Change>(keeper.component().region(), control_, when, std::move(action)));
  }

  Health replace_failed(Time now) {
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

  /// While instances are dead or silent, the measure understates the demand. Then the size does
  /// not fall. Starting ones are left out, so that one which never gets ready does not hold the
  /// others.
  void follow(double measured, const Health& health, Time now) {
    if (health.live == 0) {
      return;
    }
    const auto live = static_cast<double>(health.live);
    double wanted =
        script_ ? script_->decide(measured, live, now) : size_for(control_, measured, live);
    if (!health.is_whole || !changes_.empty()) {
      wanted = std::max(wanted, size_);
    } else if (wanted < size_) {
      wanted = std::min(wanted + static_cast<double>(health.starting), size_);
    }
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

  void judge(double measured, Time now) {
    course_.recommended(now, measured, size_, size_);
    const bool holds = control_.below ? measured < *control_.below : measured > *control_.above;
    if (!holds) {
      due_ = control_.resumes ? due_ : kTimeMax;
      if (control_.otherwise) {
        change(*control_.otherwise, now);
      }
    } else if (control_.add) {
      const double next = round_to_digits(size_ + *control_.add, 9);  // 0.21, not 0.2100...04
      change(std::clamp(next, control_.from, control_.to), now);
    }
  }

  /// New instances need time to start; all other changes have an effect at once.
  void change(double value, Time now) {
    const double by = value - size_;
    if (by == 0 && now > Time{0}) {
      return;
    }
    const Time when = control_.is_size && by > 0 ? add_checked(now, control_.takes) : now;
    if (control_.is_size && value >= control_.to && !has_own_bound_) {
      report_limit(*changed_.front().component().hosts().front(),
                   "a controller starts at most 10,000 instances; write to in the controller");
    }
    course_.changed(when, by);
    size_ = value;
    cool_until_ = add_checked(when, control_.cool_down);
    for (InstanceKeeper& keeper : changed_) {
      schedule(keeper, when, [this, &keeper, by, value] { apply(keeper, by, value); });
    }
    note(value, when);
  }

  void apply(InstanceKeeper& keeper, double by, double value) const {
    Component& component = keeper.component();
    if (!control_.is_size) {
      component.set(control_.setting, value);
      return;
    }
    keeper.resize(static_cast<std::int64_t>(by));
    Region& region = component.region();
    region.decisions().add_path(&component, to_string(DecisionType::kScaled));
    region.decisions().add({.time = region.kernel().now(),
                            .type = DecisionType::kScaled,
                            .component = component.name(),
                            .instance = component.name(),
                            .value = static_cast<std::int64_t>(members_of(component))});
  }

  /// Each value holds until the next one.
  void note(double value, Time since) {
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

  const Control& control_;
  World& world_;
  IntervalReader reader_;
  ControlForecast forecast_;
  std::vector<InstanceKeeper> changed_;
  std::vector<std::unique_ptr<Change>> changes_;
  std::vector<TimelineEvent> events_;
  std::size_t times_ = 0;  // that it made a change
  double size_ = 0;        // with the instances that are starting
  Damping up_;
  Damping down_;
  ControlCourse course_;
  std::optional<ScriptedControl> script_;
  Time due_;
  bool has_own_bound_;  // the scenario gives the highest value
  Time cool_until_{0};
};

Controllers::Controllers(const ScenarioPlan& plan, World& world, const Components& components) {
  for (const Control& control : plan.controls) {
    loops_.push_back(std::make_unique<Loop>(control, world, components));
  }
}

Controllers::~Controllers() = default;

void Controllers::restart(Time now) {
  for (const auto& loop : loops_) {
    loop->restart(now);
  }
}

void Controllers::carry_over(Time now, const std::function<void()>& restart_statistics) {
  for (const auto& loop : loops_) {
    loop->carry_over(now);
  }
  restart_statistics();
  for (const auto& loop : loops_) {
    loop->resume(now);
  }
}

Time Controllers::due() const {
  Time due = kTimeMax;
  for (const auto& loop : loops_) {
    due = std::min(due, loop->due());
  }
  return due;
}

Time Controllers::next_change() const {
  Time next = kTimeMax;
  for (const auto& loop : loops_) {
    next = std::min(next, loop->next_change());
  }
  return next;
}

void Controllers::decide(const MeanLoad& estimate) {
  const Time now = due();
  for (const auto& loop : loops_) {
    if (loop->due() == now) {
      loop->decide(estimate);
    }
  }
}

void Controllers::limit_jump(JumpLimit& limit) const {
  for (const auto& loop : loops_) {
    loop->limit_jump(limit);
  }
}

void Controllers::forget_readings() {
  for (const auto& loop : loops_) {
    loop->follow_calendar(true);
  }
}

bool Controllers::awaits_instances() const {
  return std::ranges::any_of(loops_,
                             [](const auto& loop) { return loop->incomplete() != nullptr; });
}

Duration Controllers::longest_period() const {
  Duration longest{0};
  for (const auto& loop : loops_) {
    longest = std::max(longest, loop->period());
  }
  return longest;
}

void Controllers::read_stretch(bool begins) {
  for (const auto& loop : loops_) {
    loop->read_stretch(begins);
  }
}

Time Controllers::decide_skipped(const Jump& jump, double seen, const MeanLoad& load) {
  for (const auto& loop : loops_) {
    loop->accept_stretch(jump.stretch, seen);
  }
  while (true) {
    const Time until = std::min(jump.until(), next_change());
    const Time now = due();
    if (now >= until) {
      return until;
    }
    for (const auto& loop : loops_) {
      if (loop->due() == now) {
        loop->decide_skipped(load);
      }
    }
  }
}

void Controllers::follow_calendar(const Jump& jump) {
  const bool has_changed = next_change() == jump.until();
  for (const auto& loop : loops_) {
    loop->follow_calendar(has_changed);
  }
}

void Controllers::report_slow_processes(SlowProcesses& processes) const {
  for (const auto& loop : loops_) {
    loop->report_slow_processes(processes);
  }
}

std::vector<TimelineEvent> Controllers::events() const {
  std::vector<TimelineEvent> events;
  for (const auto& loop : loops_) {
    std::ranges::move(loop->events(), std::back_inserter(events));
  }
  return events;
}

}  // namespace napkin
