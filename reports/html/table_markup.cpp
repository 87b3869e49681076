#include <string_view>

#include <fmt/format.h>

#include "reports/html/markup.h"
#include "reports/text/table.h"

namespace napkin::reports {

namespace {

std::string_view cell_class_of(Colour colour) {
  return colour == Colour::kGreen    ? " met"
         : colour == Colour::kRed    ? " missed"
         : colour == Colour::kYellow ? " open"
                                     : "";
}

}  // namespace

std::string Table::markup() const {
  const auto alignment = [this](std::size_t index) {
    return columns_[index].align == Align::kRight ? "r" : "";
  };
  std::string markup = "<table><thead><tr>";
  for (std::size_t index = 0; index < columns_.size(); ++index) {
    markup += fmt::format(
        "<th class=\"{}\">{}</th>", alignment(index), html::escaped(columns_[index].heading));
  }
  markup += "</tr></thead><tbody>\n";
  for (const Row& row : rows_) {
    markup += "<tr>";
    for (std::size_t index = 0; index < row.cells.size(); ++index) {
      const Cell& cell = row.cells[index];
      markup += fmt::format("<td class=\"{}{}\">{}</td>",
                            alignment(index),
                            cell_class_of(cell.colour),
                            html::escaped(cell.text));
    }
    markup +=
        row.cells.empty()
            ? fmt::format("<td colspan=\"{}\">{}</td>", columns_.size(), html::escaped(row.note))
            : "";
    markup += "</tr>\n";
  }
  return markup + "</tbody></table>\n";
}

}  // namespace napkin::reports
