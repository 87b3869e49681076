#include "models/common/servers/ejections.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

Value<std::vector<Status>> failures_value() {
  return values::list_of(values::choice<Status>({{"refused", Status::kRefused},
                                                 {"reset", Status::kReset},
                                                 {"time_out", Status::kTimeout},
                                                 {"overloaded", Status::kOverloaded},
                                                 {"unavailable", Status::kUnavailable},
                                                 {"rate_limited", Status::kRateLimited}}));
}

void declare(Declaration<EjectKeys>& keys) {
  keys.about("How failed requests eject an instance for the time eject_for");
  keys.key("after", &EjectKeys::after, failures_value())
      .at_least(1)
      .otherwise("[refused, reset]")
      .help("failures that count; time_out is the balancer's own timeout");
  keys.count("failures", &EjectKeys::failures)
      .at_least(1)
      .at_most(1000000)
      .otherwise("1")
      .help("failures that eject an instance");
  keys.choice<EjectKeys::Count>(
          "count",
          &EjectKeys::count,
          {{"in_a_row", EjectKeys::Count::kInARow}, {"recent", EjectKeys::Count::kRecent}})
      .otherwise("in_a_row")
      .help(
          "in_a_row: each success resets the count; recent: only a success at least eject_for "
          "after the last failure does, and each failure prolongs an ejection");
  keys.boolean("trial", &EjectKeys::trial)
      .otherwise("false")
      .help("after an ejection, one request in each eject_for goes there until one succeeds");
  keys.boolean("single", &EjectKeys::single)
      .otherwise("true")
      .help("also eject an instance that is the only one of its component");
  keys.ratio("at_most", &EjectKeys::at_most)
      .more_than("0%")
      .otherwise("100%")
      .help("no further instance is ejected while this share is ejected");
  keys.duration("longest", &EjectKeys::longest)
      .more_than("0s")
      .help(
          "each further ejection lasts one eject_for longer, up to this time; default: none does");
  keys.duration("every", &EjectKeys::every)
      .more_than("0s")
      .help("period of the timer that ends ejections; default: each ends on time");
}

void Ejections::add() {
  instances_.emplace_back();
  ++in_use_;
  ++version_;
}

void Ejections::set_in_use(std::size_t index, bool is_in_use) {
  Instance& instance = instances_[index];
  if (instance.is_in_use != is_in_use) {
    admit(instance);
    instance = {.is_in_use = is_in_use};
    in_use_ = is_in_use ? in_use_ + 1 : in_use_ - 1;
    ++version_;
  }
}

void Ejections::on_chosen(std::size_t index, Time now) {
  Instance& instance = instances_[index];
  if (rules_.keys.trial && instance.is_suspect && !instance.is_ejected && may_eject()) {
    eject(instance, end_after(now, rules_.eject_for));
  }
}

Ejections::Change Ejections::on_result(std::size_t index, Status status, Time now) {
  Instance& instance = instances_[index];
  if (!instance.is_in_use || rules_.eject_for == Duration::zero()) {
    return Change::kNone;
  }
  if (is_answer(status)) {
    return on_success(instance, now);
  }
  if (std::ranges::count(rules_.keys.after, status) > 0) {
    return on_failure(instance, now);
  }
  // An error that does not count shows that the instance is alive. The other failures show nothing.
  const bool has_replied = status == Status::kOverloaded || status == Status::kUnavailable ||
                           status == Status::kRateLimited;
  return has_replied ? on_success(instance, now) : Change::kNone;
}

Ejections::Change Ejections::on_success(Instance& instance, Time now) {
  if (now < instance.doubted_until) {
    return Change::kNone;
  }
  instance.failures = 0;
  instance.is_suspect = false;
  if (rules_.keys.trial) {
    admit(instance);
  }
  const bool has_returned = !instance.fails_checks && std::exchange(instance.is_missing, false);
  return has_returned ? Change::kReturned : Change::kNone;
}

Ejections::Change Ejections::on_failure(Instance& instance, Time now) {
  const bool counts_recent = rules_.keys.count == EjectKeys::Count::kRecent;
  const bool is_trial = rules_.keys.trial && instance.is_suspect && now >= instance.doubted_until;
  if (counts_recent) {
    instance.doubted_until = std::max(instance.doubted_until, end_after(now, rules_.eject_for));
  }
  if (instance.is_ejected && !is_trial) {
    instance.until = std::max(instance.until, instance.doubted_until);
    return Change::kNone;
  }
  if (++instance.failures < rules_.keys.failures && !is_trial) {
    return Change::kNone;
  }
  if (!counts_recent) {
    instance.failures = 0;
  }
  if (!instance.is_ejected && !may_eject()) {
    return Change::kNone;
  }
  eject(instance, end_after(now, next_length(instance, now)));
  instance.doubted_until = instance.until;
  instance.is_suspect = true;
  instance.is_missing = true;
  return Change::kEjected;
}

Ejections::Change Ejections::on_check(std::size_t index, bool is_up) {
  Instance& instance = instances_[index];
  if (!instance.is_in_use || instance.fails_checks != is_up) {
    return Change::kNone;
  }
  instance.fails_checks = !is_up;
  ++version_;
  if (is_up && instance.is_ejected) {
    return Change::kNone;
  }
  instance.is_missing = !is_up;
  return is_up ? Change::kReturned : Change::kEjected;
}

bool Ejections::may_eject() const {
  return (rules_.keys.single || in_use_ > 1) &&
         static_cast<double>(ejected_) / static_cast<double>(in_use_) < rules_.keys.at_most;
}

/// Counts a further ejection. Each period in rotation has cancelled one of the earlier ones.
Duration Ejections::next_length(Instance& instance, Time now) const {
  if (!rules_.keys.longest) {
    return rules_.eject_for;
  }
  const Duration longest = std::max(*rules_.keys.longest, rules_.eject_for);
  const Duration in_rotation = std::max(now - instance.until, Duration::zero());
  const std::int64_t cancelled = in_rotation / rules_.keys.every.value_or(rules_.eject_for);
  instance.ejections = std::max<std::int64_t>(instance.ejections - cancelled, 0);
  if (rules_.eject_for * instance.ejections < longest) {
    ++instance.ejections;
  }
  return std::min(rules_.eject_for * instance.ejections, longest);
}

Time Ejections::end_after(Time now, Duration length) const {
  const Time end = add_checked(now, length);
  if (!rules_.keys.every) {
    return end;
  }
  const Duration every = *rules_.keys.every;
  return add_checked(end, (every - (end % every + rules_.phase) % every) % every);
}

void Ejections::eject(Instance& instance, Time until) {
  ejected_ += instance.is_ejected ? 0 : 1;
  instance.is_ejected = true;
  instance.until = until;
  next_end_ = std::min(next_end_, until);
  ++version_;
}

void Ejections::admit(Instance& instance) {
  if (std::exchange(instance.is_ejected, false)) {
    instance.until = std::min(instance.until, instance.doubted_until);
    --ejected_;
    ++version_;
  }
}

void Ejections::end_ejections(Time now) {
  next_end_ = kTimeMax;
  for (Instance& instance : instances_) {
    if (instance.is_ejected && instance.until > now) {
      next_end_ = std::min(next_end_, instance.until);
    } else {
      admit(instance);
    }
  }
}

}  // namespace napkin::components
