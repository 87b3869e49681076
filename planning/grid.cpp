#include "planning/grid.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin {

namespace {

constexpr const char* kGridExample = "for example, write web.replicas=2..4 or web.cores=2,4,8";

/// The numbers of `2..4`; nothing if the text is not such a range.
std::optional<std::vector<std::string>> read_range(std::string_view text) {
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos) {
    return std::nullopt;
  }
  const auto first = parse_number<std::int64_t>(text.substr(0, dots));
  const auto last = parse_number<std::int64_t>(text.substr(dots + 2));
  if (!first || !last || *first > *last ||
      static_cast<std::uint64_t>(*last) - static_cast<std::uint64_t>(*first) >= Grid::kPointsMax) {
    return std::nullopt;
  }
  std::vector<std::string> values;
  for (std::int64_t number = *first; number <= *last; ++number) {
    values.push_back(std::to_string(number));
  }
  return values;
}

/// Why a text with `..` is no valid range.
std::string mistake_in_range(std::string_view text) {
  const std::size_t dots = text.find("..");
  const auto first = parse_number<std::int64_t>(text.substr(0, dots));
  const auto last = parse_number<std::int64_t>(text.substr(dots + 2));
  return !first || !last ? fmt::format("{} is not a range of whole numbers", quote(text))
         : *first > *last
             ? fmt::format("the range {} ends before it begins", quote(text))
             : fmt::format("{} has more than {} values", quote(text), Grid::kPointsMax);
}

std::vector<std::string> split(std::string_view text) {
  std::vector<std::string> values(1);
  int depth = 0;
  char quote_sign = 0;
  for (const char letter : text) {
    if (quote_sign != 0) {
      quote_sign = letter == quote_sign ? '\0' : quote_sign;
    } else if (letter == '"' || letter == '\'') {
      quote_sign = letter;
    } else if (letter == '{' || letter == '[') {
      ++depth;
    } else if (letter == '}' || letter == ']') {
      --depth;
    } else if (letter == ',' && depth == 0) {
      values.emplace_back();
      continue;
    }
    values.back() += letter;
  }
  return values;
}

}  // namespace

std::optional<Axis> read_axis(const std::string& text, Diagnostics& diagnostics) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals == 0) {
    diagnostics.error(Mark{}, fmt::format("{} names no values", quote(text)), kGridExample);
    return std::nullopt;
  }
  Axis axis{.path = text.substr(0, equals), .values = {}};
  const std::string_view list = std::string_view(text).substr(equals + 1);
  axis.values = read_range(list).value_or(split(list));
  const bool is_empty = std::ranges::find(axis.values, "") != axis.values.end();
  if (is_empty ||
      (axis.values.size() == 1 && axis.values.front().find("..") != std::string::npos)) {
    diagnostics.error(
        Mark{},
        is_empty ? fmt::format("{} has an empty value", quote(text)) : mistake_in_range(list),
        kGridExample);
    return std::nullopt;
  }
  return axis;
}

Grid Grid::read(const std::vector<std::string>& texts, Diagnostics& diagnostics) {
  std::vector<Axis> axes;
  std::size_t size = 1;
  for (const std::string& text : texts) {
    std::optional<Axis> axis = read_axis(text, diagnostics);
    if (!axis) {
      continue;
    }
    if (std::ranges::find(axes, axis->path, &Axis::path) != axes.end()) {
      diagnostics.error(
          Mark{}, fmt::format("{} varies twice", quote(axis->path)), "list all of its values once");
      continue;
    }
    size = axis->values.size() > kPointsMax / size ? kPointsMax + 1 : size * axis->values.size();
    if (size > kPointsMax) {
      diagnostics.error(
          Mark{}, fmt::format("the grid has more than {} points", kPointsMax), "vary fewer values");
      return {};
    }
    axes.push_back(std::move(*axis));
  }
  return Grid(std::move(axes));
}

std::vector<std::string> Grid::paths() const {
  return collected(axes_, &Axis::path);
}

std::size_t Grid::size() const {
  std::size_t size = 1;
  for (const Axis& axis : axes_) {
    size *= axis.values.size();
  }
  return size;
}

std::vector<std::string> Grid::values(std::size_t point) const {
  std::vector<std::string> values(axes_.size());
  for (std::size_t index = axes_.size(); index-- > 0;) {
    const std::vector<std::string>& choices = axes_[index].values;
    values[index] = choices[point % choices.size()];
    point /= choices.size();
  }
  return values;
}

std::vector<std::string> Grid::settings(std::size_t point) const {
  std::vector<std::string> settings = values(point);
  for (std::size_t index = 0; index < axes_.size(); ++index) {
    settings[index] = axes_[index].path + "=" + settings[index];
  }
  return settings;
}

bool is_at_most(const std::vector<std::string>& one, const std::vector<std::string>& other) {
  return std::ranges::equal(one, other, [](const std::string& left, const std::string& right) {
    const Parsed<Quantity> small = parse_any_quantity(left);
    const Parsed<Quantity> large = parse_any_quantity(right);
    return left == right ||
           (small && large && small->kind == large->kind && small->value <= large->value);
  });
}

}  // namespace napkin
