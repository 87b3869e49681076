#include "reports/planning/estimate_text.h"

#include <utility>

#include "reports/move_text.h"
#include "reports/planning/search_text.h"
#include "reports/text/sparkline.h"
#include "reports/text/table.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"

namespace napkin::reports {

namespace {

std::string bound_text(Leeway bound) {
  return !bound.may_be_less ? "at least" : bound.may_be_more ? "roughly" : "at most";
}

using planning::EstimateLine;
using planning::EstimateSection;

std::string text_of(const EstimateSection& section, const SummaryOptions& options) {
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
  std::string text = coloured(section.name, Colour::kBold, options.colour) + "\n" +
                     table.render({.width = options.width, .indent = 2, .colour = options.colour});
  for (const std::string& note : section.notes) {
    const std::string escaped = printable(note);
    text += "  " + wrap(escaped, options.width - 2, 2) + "\n";
  }
  return text;
}

}  // namespace

std::string estimate_text(const std::vector<EstimateSection>& sections,
                          const SummaryOptions& options) {
  std::string text;
  for (const EstimateSection& section : sections) {
    text += (text.empty() ? "" : "\n") + text_of(section, options);
  }
  if (text.empty()) {
    text = "There is nothing to estimate: the scenario has no workload and no components.\n";
  }
  return options.ascii ? drawn_in_ascii(text) : text;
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
