#include "teaching/judge/real_estimate.h"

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

EstimateSection calculated_section(const Traffic& traffic, const JudgedRound& round) {
  std::vector<EstimateLine> lines = load_section(traffic).lines;
  std::erase_if(lines, [](const EstimateLine& line) {
    return line.resource.empty() && !line.component.empty();
  });
  return {
      "Load",
      std::move(lines),
      {fmt::format("The runs gave no loads within the budget, so these are the calculated means "
                   "of the round \"{}\". They leave out misses, retries, refusals and hot keys.",
                   round.title)}};
}

EstimateSection measured_section(const ScenarioPlan& peak,
                                 const DesignVerdict& verdict,
                                 double times) {
  constexpr double kWorthALine = 0.01;
  const questions::Question& question = *verdict.question;
  const JudgedRound& round = verdict.rounds.front();
  EstimateSection section{"Load", {}};
  for (const ScenarioPlan::Part& part : peak.parts) {
    for (const RealLoad& load : round.loads) {
      if (load.component == part.name && (load.resource == "cores" || load.busy >= kWorthALine)) {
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
  const JudgedRound& round = verdict.rounds.front();
  EstimateSection load{"Load", {}};
  EstimateSection storage{"Storage", {}};
  std::vector<RealStore> stores = verdict.stores;
  if (!round.loads.empty()) {
    load = measured_section(plans.peak, verdict, times);
  } else {
    const Traffic traffic = traffic_between(plans.peak, run.warm_up.length, run.duration, times);
    load = calculated_section(traffic, round);
    if (stores.empty()) {
      stores = real_stores(SystemModel(plans.fleet), question, traffic);
      storage.notes.assign(stores.empty() ? 0 : 1,
                           "Each store that a step writes to gets all records.");
    }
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
