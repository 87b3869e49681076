#include "teaching/judge/real_estimate.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

void add_lines_of(const RealLoad& load,
                  const ScenarioPlan::Part& part,
                  double times,
                  std::vector<EstimateLine>& lines) {
  const std::string subject = load.resource == "cores" ? part.name
                              : load.resource == "log" ? "the log of " + part.name
                                                       : part.name + "." + load.resource;
  const std::string formula = load.is_room ? "for the users who are online"
                                           : fmt::format("{} × {} in a run{}",
                                                         reports::with_prefix(times),
                                                         amount(load.busy / times, "ratio"),
                                                         load.is_concentrated ? ", unevenly" : "");
  lines.push_back({subject, "busy", load.busy, "ratio", formula, part.name, load.resource});
  if (const auto& servers = part.plan.profile.servers;
      load.resource == "cores" && !servers.empty()) {
    const std::int64_t cores = servers.front().instances * servers.front().each;
    lines.push_back(
        {subject,
         "cores needed",
         std::ceil(load.busy * static_cast<double>(cores) / kAdvisedUse),
         "",
         fmt::format(
             "{} × {} / {}", cores, amount(load.busy, "ratio"), reports::percent(kAdvisedUse)),
         part.name,
         load.resource});
  }
}

/// A design meets a rush by turning requests away, or with a queue. So the arithmetic gives only a
/// bound for its stores.
bool is_bound(const SystemModel& model, const EstimateLine& line) {
  const auto has_rush = [](const LoadShape* shape) {
    return std::ranges::any_of(shape->spikes, [](const auto& one) { return one.times > 1; });
  };
  const ComponentModel* const part = model.find(line.component);
  return part != nullptr && part->is_database && line.subject.ends_with(line.component) &&
         std::ranges::any_of(model.loads(), has_rush);
}

/// Adds the bounds, and the calculated lines that no measured one replaces.
void add_calculated(const SystemModel& model,
                    std::vector<EstimateLine> calculated,
                    EstimateSection& section) {
  std::vector<EstimateLine>& lines = section.lines;
  for (EstimateLine& line : calculated) {
    const auto measured = std::ranges::find_if(lines, [&line](const EstimateLine& one) {
      return one.subject == line.subject && one.name == line.name;
    });
    auto place = measured;
    if (measured != lines.end()) {
      line = measured->value > line.value ? *measured : line;
      ++place;
    } else if (const auto last = std::ranges::find(
                   lines.rbegin(), lines.rend(), line.component, &EstimateLine::component);
               last != lines.rend()) {
      place = last.base();
      // A line about some of the instances, such as the replicas, does not stand for the resource.
      const auto is_whole = [&line](const EstimateLine& one) {
        return one.component == line.component && one.resource == line.resource &&
               one.subject != line.subject;
      };
      line.resource = std::ranges::any_of(lines, is_whole) ? "" : line.resource;
    }
    if (is_bound(model, line)) {
      line.name += " at most";
      line.bound = {};
      lines.insert(place, line);
      add_once(section.notes,
               "At most: if no request of the rush is turned away before the store.");
    } else if (measured == lines.end()) {
      lines.insert(place, line);
    }
  }
}

EstimateSection measured_section(const ScenarioPlan& peak,
                                 const DesignVerdict& verdict,
                                 double times,
                                 const std::vector<EstimateLine>& calculated) {
  constexpr double kWorthALine = 0.01;
  const questions::Question& question = *verdict.question;
  const JudgedRound& round = verdict.rounds.front();
  if (round.loads.empty()) {
    return {
        "Load",
        {},
        {fmt::format("The runs gave no loads within the budget, so these are the calculated means "
                     "of the round \"{}\". They leave out misses, retries, refusals and hot keys.",
                     round.title)}};
  }
  EstimateSection section{"Load", {}};
  for (const ScenarioPlan::Part& part : peak.parts) {
    for (const RealLoad& load : round.loads) {
      const auto is_same = [&load](const EstimateLine& line) {
        return line.component == load.component && line.resource == load.resource;
      };
      if (load.component == part.name && (load.resource == "cores" || load.busy >= kWorthALine ||
                                          std::ranges::any_of(calculated, is_same))) {
        add_lines_of(load, part, times, section.lines);
      }
    }
  }
  section.notes.push_back(fmt::format(
      "These are the judge's loads in the round \"{}\" at the real size; the limit is {}.",
      round.title,
      reports::percent(question.real.value().busy)));
  section.notes.emplace_back(
      round.result->steady
          ? "Other rounds may need more."
          : "They are means of the round: its rush needs far more, and other rounds may too.");
  for (const CacheHits& cache : round.caches) {
    section.notes.push_back(
        fmt::format("They include the misses of {}, which hits at most {:.0f}%.",
                    cache.name,
                    std::ceil(100 * cache.ratio)));
  }
  if (round.verdict == Verdict::kMissed && round.flaw != RoundFlaw::kRealLoad) {
    section.notes.emplace_back(
        "The design already fails the small run, so work may be missing; napkin judge says why.");
  }
  return section;
}

}  // namespace

RealEstimate estimate_answer(const AnswerPlans& plans,
                             const DesignVerdict& verdict,
                             const PriceBook& prices) {
  const questions::Question& question = *verdict.question;
  const RunKeys& run = plans.peak.keys.run;
  const double times = question.rounds[peak_round_of(question).value()].second.times.value_or(1);
  const Traffic traffic = traffic_between(plans.peak, run.warm_up.length, run.duration, times);
  // The run has few keys, and the real ones decide the misses.
  std::map<std::string, double> misses;
  for (const CacheHits& cache : verdict.rounds.front().caches) {
    misses[cache.name] = 1 - cache.ratio;
  }
  std::vector<EstimateLine> calculated = load_section(traffic.with_misses(misses)).lines;
  std::erase_if(calculated, [](const EstimateLine& line) {
    return line.resource.empty() && !line.component.empty();
  });
  EstimateSection load = measured_section(plans.peak, verdict, times, calculated);
  add_calculated(SystemModel(plans.peak), calculated, load);

  EstimateSection storage{"Storage", {}};
  std::vector<RealStore> stores = verdict.stores;
  if (stores.empty() && verdict.rounds.front().loads.empty()) {
    stores = real_stores(SystemModel(plans.fleet), question, traffic);
    storage.notes.assign(stores.empty() ? 0 : 1,
                         "Each store that a step writes to gets all records.");
  }
  for (const RealStore& store : stores) {
    storage.lines.push_back(
        {store.component,
         "stored",
         store.bytes,
         "B",
         fmt::format("{} × {}, all copies", store.servers, amount(store.bytes_each(), "B")),
         store.component});
  }
  Bill bill = bill_of_design(plans.fleet, question, prices, stores);
  EstimateSection cost{"Monthly cost", bill.lines, notes_of(bill)};
  cost.lines.back().formula =
      "a month; the budget is " +
      amount(verdict.question->budget * bill.currency.per_dollar, bill.currency.unit());
  std::vector<EstimateSection> sections{load, storage, cost};
  std::erase_if(sections,
                [](const EstimateSection& one) { return one.lines.empty() && one.notes.empty(); });
  return {std::move(sections), std::move(bill)};
}

}  // namespace napkin::planning
