// An answer as a page, and as Markdown.
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/files/digest.h"
#include "reports/files/json.h"
#include "reports/findings.h"
#include "reports/html/chart.h"
#include "reports/html/markup.h"
#include "reports/html/page.h"
#include "reports/html/system_files.h"
#include "reports/html/system_picture.h"
#include "reports/markdown.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

/// Only a command may continue on another line.
std::vector<std::string> lines_to_copy(const std::string& text) {
  constexpr std::size_t kColumns = 76;
  return text.starts_with("napkin ") ? command_lines(text, kColumns) : std::vector{text};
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

void Findings::add(std::vector<html::Chart> charts) {
  std::string figures;
  for (html::Chart& chart : charts) {
    chart.is_small = charts.size() > 2;
    figures += html::chart_markup(chart);
  }
  parts_.push_back({.kind = Kind::kCharts,
                    .shown = Shown::kInDocuments,
                    .markup = charts.size() > 2 ? html::chart_grid(figures) : figures});
}

void Findings::add(const html::SystemPicture& picture) {
  parts_.push_back({.kind = Kind::kPicture,
                    .text = html::mermaid_text(picture),
                    .shown = Shown::kInDocuments,
                    .markup = picture_markup(picture)});
}

std::vector<Findings::Part> Findings::parts_of_document() const {
  std::vector<Part> foot =
      collected(caveats_, [](const std::string& one) { return Part{.text = one}; });
  for (const std::string& remark : remarks_) {
    foot.push_back({.kind = Kind::kNote, .text = remark});
  }
  for (const Labelled& line : labelled_) {
    foot.push_back({.kind = Kind::kNote, .text = line.label + ": " + line.text});
  }
  if (!next_.empty()) {
    foot.push_back({.kind = Kind::kVerbatim, .text = next_});
  }
  std::vector<Part> parts;
  for (const Part& part : parts_) {
    if (part.kind == Kind::kCaveats) {
      parts = joined(std::move(parts), std::exchange(foot, {}));
    } else if (part.shown != Shown::kInBrief && part.kind != Kind::kLines) {
      parts.push_back(part);
      parts.back().text = (part.time.empty() ? "" : part.time + ": ") + part.text;
    }
  }
  return joined(std::move(parts), foot);
}

std::string Findings::markup_of(const Part& part, bool is_in_first_section) {
  const std::string text = html::escaped(part.text, 2000);
  switch (part.kind) {
    case Kind::kSentence:
      return fmt::format("<p{}>{}</p>\n", is_in_first_section ? " class=\"lead\"" : "", text);
    case Kind::kTable:
      return part.table.front().markup();
    case Kind::kNote:
      return fmt::format("<p class=\"how\">{}</p>\n", text);
    case Kind::kHeading:
      return fmt::format("</section>\n<section class=\"findings\"><h2>{}</h2>\n", text);
    case Kind::kVerbatim:
      return fmt::format(
          "<pre>{}</pre>\n",
          fmt::join(collected(lines_to_copy(part.text),
                              [](const auto& line) { return html::escaped(line, 2000); }),
                    "\n"));
    case Kind::kLines:
    case Kind::kCaveats:
    case Kind::kPicture:
    case Kind::kCharts:
      break;
  }
  return part.markup;
}

std::string Findings::page(const std::string& name, const std::string& about, bool is_bad) const {
  std::string body = fmt::format("<section class=\"findings\"><h1>{}</h1>\n",
                                 html::escaped(whole_headline(), 1000));
  bool is_in_first_section = true;
  for (const Part& part : parts_of_document()) {
    is_in_first_section = is_in_first_section && part.kind != Kind::kHeading;
    body += markup_of(part, is_in_first_section);
  }
  return html::page_markup({.title = name + ": " + about,
                            .name = name,
                            .about = about,
                            .is_bad = is_bad,
                            .body = body + "</section>\n"});
}

std::string Findings::markdown(const std::string& name, const std::string& about) const {
  std::string text = "# " + escape_for_markdown(name + ": " + about) + "\n\n" +
                     escape_for_markdown(whole_headline()) + "\n";
  for (const Part& part : parts_of_document()) {
    if (part.kind == Kind::kTable) {
      text += "\n" + part.table.front().markdown();
    } else if (part.kind == Kind::kVerbatim) {
      text += fmt::format("\n    {}\n", fmt::join(lines_to_copy(printable(part.text)), "\n    "));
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
