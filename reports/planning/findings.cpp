#include "reports/planning/findings.h"

#include <utility>

#include <fmt/format.h>

#include "reports/files/digest.h"
#include "reports/files/json.h"
#include "reports/html/markup.h"
#include "reports/html/page.h"
#include "reports/html/system_files.h"
#include "reports/markdown.h"
#include "reports/text/sparkline.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

/// Escapes a command for the output, but keeps its continuation lines.
template <class Escape>
std::string command_text(std::string_view command, std::string_view indent, Escape escape) {
  std::string text = escape(take_until(command, " \\\n"));
  while (!command.empty()) {
    text += fmt::format(" \\\n{}{}", indent, escape(take_until(command, " \\\n")));
  }
  return text;
}

std::string command_text(std::string_view command, std::string_view indent) {
  return command_text(command, indent, [](std::string_view line) { return printable(line); });
}

/// As browser/report/still.ts declares it.
Json picture_json(const html::SystemPicture& picture) {
  using Drawn = html::SystemPicture::Component;
  const auto component = [](const Drawn& one) -> Json {
    return Json::Object{{"name", printable(one.name)},
                        {"kind", printable(one.kind)},
                        {"count", std::uint64_t{one.instances}},
                        {"perSecond", html::rounded_for_page(one.per_second)},
                        {"loads", collected(one.loads, html::rounded_for_page)},
                        {"tag", printable(one.tag)},
                        {"note", printable(one.note)},
                        {"isBad", one.frame == Drawn::Frame::kBad}};
  };
  const auto call = [](const auto& ends) -> Json {
    return Json::Object{{"from", printable(ends.first)}, {"to", printable(ends.second)}};
  };
  return Json::Object{{"warm", kAdvisedUse},
                      {"full", kFull},
                      {"components", collected(picture.components, component)},
                      {"calls", collected(picture.graph.calls, call)}};
}

/// The script of the page replaces the image.
std::string picture_markup(const html::SystemPicture& picture) {
  return fmt::format(
      "<div class=\"still\"><img class=\"system\" alt=\"The components and their calls\" "
      "src=\"data:image/svg+xml;base64,{}\">{}</div>\n",
      base64(html::svg_file(picture)),
      html::data_markup("class=\"boxes\"", picture_json(picture).compact()));
}

}  // namespace

void Findings::add(Kind kind, const std::string& text, Shown shown) {
  if (!text.empty()) {
    parts_.push_back({.kind = kind, .text = text, .shown = shown});
  }
}

void Findings::qualify(const std::string& clause) {
  if (!clause.empty() && !parts_.empty()) {
    Part* const claim = find_in(parts_, true, &Part::is_claim);
    (claim != nullptr ? *claim : parts_.front()).text += " However, " + clause + ".";
  }
}

void Findings::add(Table table, Shown shown) {
  if (!table.empty()) {
    parts_.push_back({.kind = Kind::kTable, .table = {std::move(table)}, .shown = shown});
  }
}

void Findings::add(std::vector<html::Chart> charts) {
  for (html::Chart& chart : charts) {
    chart.is_small = charts.size() > 2;
  }
  if (!charts.empty()) {
    parts_.push_back(
        {.kind = Kind::kCharts, .charts = std::move(charts), .shown = Shown::kInDocuments});
  }
}

void Findings::add(const html::SystemPicture& picture) {
  parts_.push_back({.kind = Kind::kPicture,
                    .text = html::mermaid_text(picture),
                    .shown = Shown::kInDocuments,
                    .markup = picture_markup(picture)});
}

std::string Findings::text(const SummaryOptions& options) const {
  std::string text;
  Kind before = Kind::kSentence;
  for (const Part& part : parts_) {
    if (part.shown != Shown::kEverywhere) {
      continue;
    }
    const bool is_apart = part.kind != before || part.kind == Kind::kTable;
    text += is_apart && before != Kind::kHeading ? "\n" : "";
    before = part.kind;
    if (part.kind == Kind::kHeading) {
      text += coloured(printable(part.text), Colour::kBold, options.colour) + "\n";
    } else if (part.kind == Kind::kTable) {
      text += part.table.front().render(
          {.width = options.width, .colour = options.colour, .lines_max = options.lines_max});
    } else if (part.kind == Kind::kCommand) {
      text += command_text(part.text, "") + "\n";  // not wrapped, to be copied
    } else {
      text += wrap(printable(part.text), options.width) + "\n";
    }
  }
  return options.ascii ? drawn_in_ascii(text) : text;
}

std::string Findings::markup_of(const Part& part, bool is_in_first_section) {
  const std::string text = html::escaped(part.text, 2000);
  std::string figures;
  switch (part.kind) {
    case Kind::kSentence:
      return fmt::format("<p{}>{}</p>\n", is_in_first_section ? " class=\"lead\"" : "", text);
    case Kind::kTable:
      return part.table.front().markup();
    case Kind::kNote:
      return fmt::format("<p class=\"how\">{}</p>\n", text);
    case Kind::kHeading:
      return fmt::format("</section>\n<section class=\"findings\"><h2>{}</h2>\n", text);
    case Kind::kCommand:
      return fmt::format("<pre>{}</pre>\n", command_text(part.text, "", [](std::string_view line) {
                           return html::escaped(line, 2000);
                         }));
    case Kind::kPicture:
      return part.markup;
    case Kind::kCharts:
      for (const html::Chart& chart : part.charts) {
        figures += html::chart_markup(chart);
      }
  }
  return part.charts.size() > 2 ? html::chart_grid(figures) : figures;
}

std::string Findings::page(const std::string& name, const std::string& about, bool is_bad) const {
  std::string body = "<section class=\"findings\">";
  bool is_in_first_section = true;
  for (const Part& part : parts_) {
    is_in_first_section = is_in_first_section && part.kind != Kind::kHeading;
    body += &part == &parts_.front() ? fmt::format("<h1>{}</h1>\n", html::escaped(part.text, 1000))
                                     : markup_of(part, is_in_first_section);
  }
  return html::page_markup({.title = name + ": " + about,
                            .name = name,
                            .about = about,
                            .is_bad = is_bad,
                            .body = body + "</section>\n"});
}

std::string Findings::markdown(const std::string& name, const std::string& about) const {
  std::string text = "# " + escape_for_markdown(name + ": " + about) + "\n";
  for (const Part& part : parts_) {
    if (part.kind == Kind::kTable) {
      text += "\n" + part.table.front().markdown();
    } else if (part.kind == Kind::kCommand) {
      text += "\n    " + command_text(part.text, "    ") + "\n";
    } else if (part.kind == Kind::kPicture) {
      text += "\n```mermaid\n" + part.text + "```\n";
    } else if (part.kind != Kind::kCharts) {
      text +=
          (part.kind == Kind::kHeading ? "\n## " : "\n") + escape_for_markdown(part.text) + "\n";
    }
  }
  return text;
}

std::string Table::markdown() const {
  std::string headings = "|";
  std::string rule = "|";
  for (const Column& column : columns_) {
    headings += " " + escape_for_markdown(column.heading) + " |";
    rule += column.align == Align::kRight ? "--:|" : "---|";
  }
  std::string text = headings + "\n" + rule + "\n";
  for (const Row& row : rows_) {
    text += row.cells.empty() ? "| | " + escape_for_markdown(row.note) + " |" : "|";
    for (const Cell& cell : row.cells) {
      text += " " + escape_for_markdown(cell.text) + " |";
    }
    text += "\n";
  }
  return text;
}

}  // namespace napkin::reports
