#include "reports/planning/estimate_text.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/move_text.h"
#include "reports/planning/search_text.h"
#include "reports/text/table.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

std::string bound_text(Leeway bound) {
  return !bound.may_be_less ? "at least" : bound.may_be_more ? "roughly" : "at most";
}

using planning::EstimateLine;
using planning::EstimateSection;

using Shown = Findings::Shown;

Table formulas_table(const EstimateSection& section) {
  Table table({{.heading = "", .width_min = 12},
               {.heading = ""},
               {.heading = "", .align = Table::Align::kRight},
               {.heading = "", .width_min = 30}});
  std::string subject;
  for (const EstimateLine& line : section.lines) {
    const std::string shown = line.subject == subject ? "" : line.subject;
    subject = line.subject;
    table.add_row(
        {{printable(shown), Colour::kBold},
         {line.bound.is_exact() ? line.name : line.name + ", " + bound_text(line.bound)},
         {line.unit == "ns" && line.value >= 120e9 ? clock_text(line.value / 1e9)
                                                   : planning::amount(line.value, line.unit)},
         {printable(line.formula), Colour::kDim}});
  }
  return table;
}

void add_section(const EstimateSection& section, Shown shown, Findings& answer) {
  if (section.lines.empty() && section.notes == section.caveats) {
    return;
  }
  answer.begin_section(section.name, shown);
  answer.add(formulas_table(section));
  for (const std::string& note : section.notes) {
    answer.say(find_in(section.caveats, note) == nullptr ? note : "");
  }
}

const EstimateLine* line_of(const EstimateSection& section,
                            const std::string& subject,
                            std::string_view name) {
  const auto found = std::ranges::find_if(section.lines, [&](const EstimateLine& one) {
    return one.subject == subject && one.name == name;
  });
  return found == section.lines.end() ? nullptr : &*found;
}

std::string share_text(const EstimateLine* line) {
  if (line != nullptr && line->bound.may_be_more && line->value < 0.01) {
    return "unknown";
  }
  return line == nullptr ? ""
                         : (line->bound.is_exact() ? "" : bound_text(line->bound) + " ") +
                               (line->value > 1 ? fmt::format("{:.0f}%", 100 * line->value)
                                                : whole_percent(line->value));
}

/// Each part with its price and its load. A column that no part has is left out.
Table parts_table(const EstimateSection& load, const planning::Bill& bill) {
  std::vector<std::string> subjects;
  for (const EstimateLine& line : joined(load.lines, bill.lines)) {
    add_once(subjects, line.subject);
  }
  std::erase(subjects, "total");
  std::vector<std::vector<Table::Cell>> rows;
  for (const std::string& subject : subjects) {
    std::optional<double> amount;
    std::string things;
    for (const EstimateLine& line : bill.lines) {
      amount = line.subject == subject ? amount.value_or(0) + line.value : amount;
      things += line.subject == subject ? line.things : "";
    }
    const auto* const limit = find_in(load.limits, subject, &EstimateSection::Limit::name);
    rows.push_back(
        {{printable(subject)},
         {printable(things)},
         {amount ? money(*amount / bill.currency.per_dollar, bill.currency) : ""},
         {share_text(line_of(load, subject, "busy"))},
         {share_text(line_of(load, subject, "hit ratio"))},
         {limit == nullptr
              ? ""
              : (limit->bound.is_exact() ? "" : bound_text(limit->bound.opposite()) + " ") +
                    planning::amount(two_digits(limit->load), "1/s")}});
  }
  std::vector<Table::Column> columns{{"part", Table::Align::kLeft, 12},
                                     {"machines", Table::Align::kLeft, 0, true},
                                     {"a month", Table::Align::kRight},
                                     {"busy", Table::Align::kRight, 8},
                                     {"hits", Table::Align::kRight, 8},
                                     {"full at", Table::Align::kRight, 8}};
  for (auto index = std::ssize(columns) - 1; index > 0; --index) {
    if (std::ranges::all_of(rows,
                            [index](const auto& row) { return row.begin()[index].text.empty(); })) {
      columns.erase(columns.begin() + index);
      std::ranges::for_each(rows, [index](auto& row) { row.erase(row.begin() + index); });
    }
  }
  Table table(columns);
  for (std::vector<Table::Cell>& row : rows) {
    table.add_row(std::move(row));
  }
  return table;
}

std::string estimate_sentence(const EstimateSection* load, const planning::Bill& bill) {
  std::string text = bill.dollars > 0 ? fmt::format("The design costs {}{} a month.",
                                                    bill.without_price.empty() ? "" : "at least ",
                                                    money(bill.dollars, bill.currency))
                                      : "";
  const EstimateLine* busiest = nullptr;
  for (std::size_t index = 0; load != nullptr && index < load->lines.size(); ++index) {
    const EstimateLine& line = load->lines[index];
    busiest = line.name == "busy" && line.value > (busiest == nullptr ? 0 : busiest->value)
                  ? &line
                  : busiest;
  }
  if (busiest != nullptr) {
    text += fmt::format(
        "{}{} {} is {}.",
        text.empty() ? "" : " ",
        load->load > 0 ? "At " + planning::amount(load->load, "1/s") + "," : "At its peak,",
        busiest->subject,
        busiest->value >= 1 ? "overloaded" : "closest to its limit");
  }
  return text;
}

}  // namespace

Findings findings_of(const std::vector<EstimateSection>& sections,
                     const planning::Bill& bill,
                     const Invocation& asked) {
  const EstimateSection* const load = find_in(sections, "Load", &EstimateSection::name);
  const std::string sentence = estimate_sentence(load, bill);
  Findings answer;
  answer.say(!sentence.empty() ? sentence
             : sections.empty()
                 ? "There is nothing to estimate: the scenario has no workload and no components."
                 : "The scenario has no parts with a price or a load, so these are the figures of "
                   "its workload.");
  // The judge's figures, and those beside a run, need their formulas.
  const bool is_brief = load != nullptr && load->load > 0 && !bill.is_measured &&
                        find_in(load->lines, "simulated", &EstimateLine::name) == nullptr;
  if (is_brief) {
    for (const EstimateLine& line : load->lines) {
      answer.say(line.name == "instances"
                     ? fmt::format("{} has {:.0f} servers at this load, and is scaled {}. It is "
                                   "full only at its largest size.",
                                   line.subject,
                                   line.value,
                                   line.formula)
                     : "");
    }
    answer.add(parts_table(*load, bill));
  }
  for (const EstimateSection& section : sections) {
    const bool is_summed_up = is_brief && (&section == load || section.name == "Monthly cost");
    add_section(section, is_summed_up ? Shown::kInDetail : Shown::kEverywhere, answer);
    for (const std::string& caveat : section.caveats) {
      answer.caveat(caveat);
    }
  }
  if (is_brief) {
    answer.caveat(bill.without_price.empty()
                      ? ""
                      : fmt::format("Without a price: {}.", fmt::join(bill.without_price, ", ")),
                  true);
    answer.label(
        "Basis",
        bill.dollars > 0 ? "arithmetic; the bill lacks backups, logs and more" : "arithmetic");
    answer.next(asked.command("plan", {}, " --max load"));
  }
  return answer;
}

std::string bill_text(const planning::Bill& bill, const SummaryOptions& options) {
  Findings answer;
  answer.say(fmt::format("At this load, the design costs {} a month, with the traffic of the run.",
                         money(bill.dollars, bill.currency)));
  add_section({"Monthly cost", bill.lines, planning::notes_of(bill)}, Shown::kEverywhere, answer);
  return answer.text(options);
}

Json json_of(const std::vector<EstimateSection>& sections, const planning::Bill& bill) {
  Json::Object document{{"bill", bill_json(bill)}};
  Json::Array lines;
  Json::Array notes;
  for (const EstimateSection& section : sections) {
    Json::Array own;
    for (const EstimateLine& line : section.lines) {
      Json::Object fields{{"subject", line.subject},
                          {"component", line.component.empty() ? Json() : Json(line.component)},
                          {"resource", line.resource.empty() ? Json() : Json(line.resource)},
                          {"name", line.name},
                          {"value", line.value},
                          {"unit", line.unit},
                          {"bound", line.bound.is_exact() ? Json() : Json(bound_text(line.bound))},
                          {"formula", line.formula}};
      own.emplace_back(fields);
      fields["section"] = section.name;
      lines.emplace_back(std::move(fields));
    }
    document[section.name] = std::move(own);
    notes.insert(notes.end(), section.notes.begin(), section.notes.end());
  }
  document["lines"] = std::move(lines);
  document["notes"] = std::move(notes);
  const std::string monthly = bill.currency.unit() + " a month";
  return versioned(std::move(document), "estimate", {{"amount", monthly}, {"total", monthly}});
}

}  // namespace napkin::reports
