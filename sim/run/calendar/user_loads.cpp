#include "sim/run/calendar/user_loads.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace napkin {

namespace {

/// The end of the piece in which the rate is linear.
Time end_of_piece(const LoadCourse& course, Time since, Time until) {
  return std::min({course.next_point_after(since), course.next_step_after(since), until});
}

double mean_of(const LoadCourse& course, Time since, Time until) {
  double requests = 0;
  for (Time time = since; time < until;) {
    const Time end = end_of_piece(course, time, until);
    requests += course.rate_at(time + (end - time) / 2) * to_seconds(end - time);
    time = end;
  }
  return until > since ? requests / to_seconds(until - since) : course.rate_at(since);
}

}  // namespace

UserLoads::UserLoads(const std::vector<std::unique_ptr<Component>>& components) {
  std::set<const Population*> seen;  // the users of all places have the same course
  for (const auto& component : components) {
    const LoadCourse* const course = component->load_course();
    if (course != nullptr &&
        (component->population() == nullptr || seen.insert(component->population()).second)) {
      courses_.push_back(course);
    }
  }
}

double UserLoads::luck(double sent, Time since, Time until) const {
  constexpr double kDeviationsMax = 4;
  constexpr double kRequestsMin = 100;
  const double expected = mean(since, until) * to_seconds(until - since);
  return expected > kRequestsMin && std::abs(sent - expected) < kDeviationsMax * std::sqrt(expected)
             ? sent / expected
             : 1;
}

double UserLoads::mean(Time since, Time until) const {
  constexpr double kNoLoad = 1e-9;
  double sum = 0;
  for (const LoadCourse* const course : courses_) {
    sum += mean_of(*course, since, until);
  }
  return std::max(sum, kNoLoad);
}

Time UserLoads::next_step_after(Time date) const {
  Time next = kTimeMax;
  for (const LoadCourse* const course : courses_) {
    next = std::min(next, course->next_step_after(date));
  }
  return next;
}

void UserLoads::limit_jump(double change_max, JumpLimit& limit) const {
  limit.end_at(next_step_after(limit.now() - Duration{1}));
  for (const LoadCourse* const course : courses_) {
    const double seen = mean_of(*course, limit.now() - limit.stretch(), limit.now());
    const double room = change_max * seen;
    for (Time time = limit.now(); time < limit.until();) {
      const Time end = end_of_piece(*course, time, limit.until());
      const double first = course->rate_at(time) - seen;
      const double last = course->rate_at(end - Duration{1}) - seen;
      if (std::abs(first) > room) {
        limit.end_at(time);
      } else if (std::abs(last) > room) {
        const double share = (std::copysign(room, last) - first) / (last - first);
        limit.end_at(time + Law::to_duration(share * static_cast<double>((end - time).count())));
      }
      time = end;
    }
  }
}

}  // namespace napkin
