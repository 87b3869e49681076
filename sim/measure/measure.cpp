#include "sim/measure/measure.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/decimal.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/schema/vocabulary.h"

namespace napkin {
namespace {

constexpr std::string_view kNameEnd = "( \t,)<>=!";
constexpr std::string_view kArgumentEnd = ",)";

std::string_view read_until(std::string_view text, std::size_t& position, std::string_view ends) {
  skip_spaces(text, position);
  const std::size_t end = std::min(text.find_first_of(ends, position), text.size());
  const std::string_view taken = text.substr(position, end - position);
  position = end;
  return trimmed(taken);
}

void expect(std::string_view text, std::size_t& position, char wanted, std::string_view hint) {
  skip_spaces(text, position);
  if (position >= text.size() || text[position] != wanted) {
    throw Mistake{fmt::format("a {} is missing here", wanted), std::string(hint), position};
  }
  ++position;
}

// Returns 0.999 for p99.9, and nothing for a word that is not a percentile.
std::optional<double> quantile_of(std::string_view name, std::size_t position) {
  const Parsed<LeadingDecimal> read =
      name.starts_with('p') ? read_decimal(name.substr(1)) : Parsed<LeadingDecimal>{};
  if (!read || !read->rest.empty()) {
    return std::nullopt;
  }
  const Parsed<Quantity> share =
      parse_quantity(std::string(name.substr(1)) + "%", QuantityKind::kRatio);
  if (!share || share->value <= 0 || share->value >= 1) {
    throw Mistake{fmt::format("{} is not a percentile", name),
                  "between p0 and p100, such as p99 or p99.9",
                  position,
                  name.size()};
  }
  return share->value;
}

Mistake unknown_function(std::string_view name, std::size_t position) {
  const std::vector<std::string> percentiles = {"p50", "p99"};
  const std::vector<SiteTerm> terms = terms_at({"expect"}, name);
  return {
      fmt::format("unknown measure {}", quote(name)),
      !terms.empty()
          ? fmt::format("napkin calls it {}: {}", terms.front().key, terms.front().term->meaning)
          : suggestion(name, joined(percentiles, collected(all_measures(), &MeasureInfo::name))),
      position,
      std::max<std::size_t>(name.size(), 1)};
}

// `P99` is `p99`, and `median` is `p50`.
std::string usual_name(std::string_view written) {
  return own_function("expect", lower_case(written));
}

Measure read_function(std::string_view text, std::size_t& position, std::string_view example) {
  skip_spaces(text, position);
  const std::size_t start = position;
  const std::string name = usual_name(read_until(text, position, kNameEnd));
  if (name.empty()) {
    throw Mistake{"expected a measure", fmt::format("such as p99({})", example), start};
  }
  Measure measure{.function = name, .target = {}, .window = {}};
  measure.quantile = quantile_of(name, start);
  std::optional<MeasureInfo> info =
      measure.quantile ? percentile_measure(name) : find_measure(measure.function);
  if (!info) {
    throw unknown_function(name, start);
  }
  measure.kind = info->kind;
  measure.info = std::move(*info);
  return measure;
}

Address read_target(std::string_view text, std::size_t& position, std::string_view example) {
  skip_spaces(text, position);
  const std::size_t start = position;
  const std::string_view word = read_until(text, position, kArgumentEnd);
  Parsed<Address> read = parse_address(word);
  if (!read) {
    throw Mistake{word.empty() ? "the measure has no target" : read.mistake.message,
                  fmt::format("an operation or a component, such as p99({})", example),
                  start + read.mistake.position,
                  1};
  }
  return std::move(*read);
}

Time read_time(std::string_view word, std::size_t position) {
  const Parsed<Quantity> read = parse_quantity(word, QuantityKind::kDuration);
  if (!read || read->whole < 0) {
    throw Mistake{read ? "a time before the start of the run" : read.mistake.message,
                  read.mistake.hint,
                  position,
                  std::max<std::size_t>(word.size(), 1)};
  }
  return Time(read->whole);
}

TimeWindow read_window(std::string_view word, std::size_t start) {
  for (const std::string before : {"before ", "after "}) {
    if (word.starts_with(before)) {
      const Time time = read_time(word.substr(before.size()), start + before.size());
      return before == "before " ? TimeWindow{std::nullopt, time} : TimeWindow{time, std::nullopt};
    }
  }
  const std::size_t dots = word.find("..");
  if (dots == std::string_view::npos) {
    throw Mistake{fmt::format("{} is not a time window", quote(word)),
                  "write 20s..25s, before 20s or after 40s",
                  start,
                  std::max<std::size_t>(word.size(), 1)};
  }
  const TimeWindow window{read_time(word.substr(0, dots), start),
                          read_time(word.substr(dots + 2), start + dots + 2)};
  if (*window.start >= *window.end) {
    throw Mistake{fmt::format("the window {} ends before it starts", word), "", start, word.size()};
  }
  return window;
}

/// Everything behind the target: a window, `ok` or `end`.
void read_argument(std::string_view text,
                   std::size_t& position,
                   Measure& measure,
                   std::string_view example) {
  skip_spaces(text, position);
  const std::size_t start = position;
  const std::string_view word = read_until(text, position, kArgumentEnd);
  if (word == "end") {
    if (measure.info.pooling != Pooling::kLatest) {
      throw Mistake{fmt::format("{} does not accept \"end\"", measure.function),
                    "only levels accept it: length(jobs, end)",
                    start,
                    word.size()};
    }
    measure.at_end = true;
    return;
  }
  if (word != "ok") {
    measure.window = read_window(word, start);
    return;
  }
  if (!measure.quantile) {
    throw Mistake{fmt::format("{} does not accept \"ok\"", measure.function),
                  fmt::format("only percentiles accept it: p99({}, ok)", example),
                  start,
                  word.size()};
  }
  measure.successful_only = true;
}

}  // namespace

Measure read_measure(std::string_view text, std::size_t& position, std::string_view example) {
  Measure measure = read_function(text, position, example);
  const std::string hint = fmt::format("write {}({})", measure.function, example);
  expect(text, position, '(', hint);
  measure.target = read_target(text, position, example);
  while (position < text.size() && text[position] == ',') {
    ++position;
    read_argument(text, position, measure, example);
  }
  expect(text, position, ')', "close it with )");
  return measure;
}

std::string to_text(const Measure& measure) {
  const TimeWindow& window = measure.window;
  std::string span;
  if (window.start && window.end) {
    span = fmt::format(", {}..{}", format_quantity(*window.start), format_quantity(*window.end));
  } else if (window.start) {
    span = ", after " + format_quantity(*window.start);
  } else if (window.end) {
    span = ", before " + format_quantity(*window.end);
  }
  return fmt::format("{}({}{}{})",
                     measure.function,
                     measure.target.text(),
                     span,
                     measure.successful_only ? ", ok"
                     : measure.at_end        ? ", end"
                                             : "");
}

MeasureName name_of(const Measure& measure, std::string_view text) {
  return {.text = std::string(text),
          .function = measure.function,
          .target = measure.target.text(),
          .quantile = measure.quantile,
          .since = measure.window.start,
          .until = measure.window.end,
          .successful_only = measure.successful_only};
}

MeasureName read_stored_name(std::string_view text) {
  MeasureName name{.text = std::string(text)};
  const std::size_t open = text.find('(');
  if (open != std::string_view::npos && text.ends_with(')')) {
    name.function = text.substr(0, open);
    name.target = text.substr(open + 1, text.size() - open - 2);
  }
  return name;
}

}  // namespace napkin
