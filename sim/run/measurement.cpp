#include "sim/run/measurement.h"

#include <algorithm>

#include "sim/run/counters.h"
#include "sim/run/measure_window.h"
#include "sim/run/sender_counts.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

namespace {

/// Sets three significant digits for the components whose latency a measure is about.
void refine_latencies(const Measure& measure, const Measurement::Components& components) {
  if (measure.info.source != MeasureSource::kRequests || measure.kind != QuantityKind::kDuration) {
    return;
  }
  const std::vector<Address> named =
      measure.parts.empty() ? std::vector{measure.target} : measure.parts;
  for (const auto& component : components) {
    const auto names_it = [&](const Address& part) { return component->is_named_by(part); };
    if (std::ranges::any_of(named, names_it)) {
      for (Host* const host : component->hosts()) {
        host->set_latency_digits(3);
      }
    }
  }
}

}  // namespace

Measurement::Measurement(
    const ScenarioPlan& plan, World& world, const Components& components, Time warm_up, Time end)
    : plan_(plan), world_(world), components_(components), duration_(end) {
  for (const Measure* const measure : plan.measures()) {
    refine_latencies(*measure, components);
    count_at_senders(*measure, world, components);
    const Counters first = read_counters(*measure, world, components, Duration{0});
    questions_.push_back(
        std::make_unique<MeasureWindow>(plan, *measure, first, warm_up, duration_));
    if (first.pooling == Pooling::kLatest && first.rule != LevelRule::kFinal && !measure->at_end) {
      questions_.back()->watch_level(plan);
    }
    if (measure->function == kHistoryMeasure) {
      questions_.back()->record_calls(world, components);
    }
  }
}

Measurement::~Measurement() = default;

void Measurement::begin(Time now) {
  began_ = world_.calendar().instant_of(now);
  read_at(now, false);
}

Duration Measurement::simulated_until(Time date) const {
  return world_.calendar().instant_of(date) - began_;
}

Time Measurement::due() const {
  if (began_ == kTimeMax) {
    return kTimeMax;
  }
  Time due = kTimeMax;
  for (const auto& question : questions_) {
    due = std::min({due, question->due(), question->sample_due()});
  }
  return due < duration_ ? due : kTimeMax;  // the last instant belongs to the run
}

void Measurement::read() {
  read_at(due(), false);
}

void Measurement::finish(Time now) {
  if (began_ == kTimeMax) {
    return;
  }
  for (const auto& question : questions_) {
    if (question->awaits_requests()) {
      question->settle_requests(
          read_counters(question->measure(), world_, components_, simulated_until(now)));
    }
  }
  read_at(now, true);
}

void Measurement::move_windows(Time since,
                               Time until,
                               const std::function<bool(const Measure&)>& keeps) {
  duration_ = until;
  for (const auto& question : questions_) {
    question->set_window(since, until);
    if (question->watches_level()) {
      question->watch_level(plan_);
    }
    if (!keeps || !keeps(question->measure())) {
      question->forget_evidence();
    }
  }
}

void Measurement::add_late_checks(const Component& component) {
  for (const auto& question : questions_) {
    if (question->reads_until(component, duration_)) {
      question->add_late_checks(
          read_counters(question->measure(), world_, components_, simulated_until(duration_)),
          component);
    }
  }
}

void Measurement::read_stretch(bool begins) {
  for (const auto& question : questions_) {
    if (began_ != kTimeMax && !question->is_closed()) {
      const Duration measured = world_.horizon() - began_;
      const Counters counters = read_counters(question->measure(), world_, components_, measured);
      if (begins) {
        question->stretch().begin(counters, measured);
      } else {
        question->stretch().end_part(counters, measured);
      }
    }
  }
}

void Measurement::limit_jump(JumpLimit& limit) const {
  for (const auto& question : questions_) {
    question->limit_jump(limit);
  }
}

Duration Measurement::longest_jump(double dependence) const {
  Duration longest = kNever;
  for (const auto& question : questions_) {
    longest = std::min(longest, question->longest_jump(dependence));
  }
  return longest;
}

std::string Measurement::neediest(double dependence) const {
  const auto least = std::ranges::min_element(
      questions_, {}, [dependence](const auto& one) { return one->longest_jump(dependence); });
  return least == questions_.end() ? "the run" : to_text((*least)->measure());
}

void Measurement::skip(const Jump& jump) {
  for (const auto& question : questions_) {
    question->skip(jump);
  }
}

std::vector<MeasureRecord> Measurement::records() const {
  std::vector<MeasureRecord> records;
  for (const auto& question : questions_) {
    records.push_back(question->record());
  }
  return records;
}

std::vector<NamedSeries> Measurement::courses() const {
  std::vector<NamedSeries> courses;
  for (const auto& question : questions_) {
    if (question->watches_level()) {
      courses.push_back(question->course());
    }
  }
  return courses;
}

void Measurement::read_at(Time now, bool at_end) {
  const auto is_due = [&](const MeasureWindow& question) {
    return at_end ? question.is_open() : question.due() <= now;
  };
  const bool peaks_restart = std::ranges::any_of(
      questions_, [&](const auto& one) { return one->is_peak() && is_due(*one); });
  for (const auto& question : questions_) {
    const bool ends_interval = is_due(*question);
    const bool is_read =
        ends_interval || (peaks_restart && question->is_peak() && question->is_open());
    if (is_read || question->sample_due() <= now) {
      const Duration measured = simulated_until(now);
      const Counters counters = read_counters(question->measure(), world_, components_, measured);
      question->sample(counters, now);
      if (is_read) {
        question->read(counters, measured);
      }
    }
    if (ends_interval) {
      question->advance();
    }
  }
  for (const auto& component : components_) {
    if (peaks_restart) {
      component->restart_peaks();
    }
  }
}

}  // namespace napkin
