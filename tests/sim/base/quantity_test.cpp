#include "sim/base/quantity.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/base/decimal.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin {
namespace {

using ::testing::HasSubstr;

Quantity parse(std::string_view text, QuantityKind kind) {
  const Parsed<Quantity> result = parse_quantity(text, kind);
  EXPECT_TRUE(result) << text << ": " << result.mistake.message;
  return result.value_or(Quantity{});
}

struct WrittenQuantity {
  std::string_view text;
  QuantityKind kind;
  double value;
};

class QuantityReading : public ::testing::TestWithParam<WrittenQuantity> {};

TEST_P(QuantityReading, GivesBaseUnits) {
  EXPECT_EQ(parse(GetParam().text, GetParam().kind).value, GetParam().value);
}

INSTANTIATE_TEST_SUITE_P(
    All,
    QuantityReading,
    ::testing::Values(WrittenQuantity{"5ms", QuantityKind::kDuration, 5e6},
                      WrittenQuantity{"0.1ms", QuantityKind::kDuration, 1e5},
                      WrittenQuantity{"4.35us", QuantityKind::kDuration, 4350},
                      WrittenQuantity{"3µs", QuantityKind::kDuration, 3000},
                      WrittenQuantity{"2min", QuantityKind::kDuration, 120e9},
                      WrittenQuantity{"1d", QuantityKind::kDuration, 86'400e9},
                      WrittenQuantity{"0s", QuantityKind::kDuration, 0},
                      WrittenQuantity{"-5ms", QuantityKind::kDuration, -5e6},
                      WrittenQuantity{"1.5e3ms", QuantityKind::kDuration, 1.5e9},
                      WrittenQuantity{"100k/s", QuantityKind::kRate, 1e5},
                      WrittenQuantity{"6/min", QuantityKind::kRate, 0.1},
                      WrittenQuantity{"86.4M/day", QuantityKind::kRate, 1000},
                      WrittenQuantity{"2/ms", QuantityKind::kRate, 2000},
                      WrittenQuantity{"30B", QuantityKind::kBytes, 30},
                      WrittenQuantity{"4MiB", QuantityKind::kBytes, 4'194'304},
                      WrittenQuantity{"1.5kB", QuantityKind::kBytes, 1500},
                      WrittenQuantity{"10Gbps", QuantityKind::kBandwidth, 1e10},
                      WrittenQuantity{"1MB/s", QuantityKind::kBandwidth, 8e6},
                      WrittenQuantity{"20%", QuantityKind::kRatio, 0.2},
                      WrittenQuantity{"0.1%", QuantityKind::kRatio, 0.001},
                      WrittenQuantity{"7%", QuantityKind::kRatio, 0.07},
                      WrittenQuantity{"50ppm", QuantityKind::kRatio, 5e-5},
                      WrittenQuantity{"100M", QuantityKind::kCount, 1e8},
                      WrittenQuantity{"1.5k", QuantityKind::kCount, 1500},
                      WrittenQuantity{"2.5", QuantityKind::kNumber, 2.5},
                      WrittenQuantity{"1e-3", QuantityKind::kNumber, 1e-3},
                      WrittenQuantity{"$0.02", QuantityKind::kMoney, 0.02},
                      WrittenQuantity{"$150k", QuantityKind::kMoney, 150'000},
                      WrittenQuantity{"5 ms", QuantityKind::kDuration, 5e6},
                      WrittenQuantity{"5\u00a0MS", QuantityKind::kDuration, 5e6},
                      WrittenQuantity{"1,5ms", QuantityKind::kDuration, 1.5e6},
                      WrittenQuantity{"1m30s", QuantityKind::kDuration, 90e9},
                      WrittenQuantity{"1h 30 min", QuantityKind::kDuration, 5400e9},
                      WrittenQuantity{"1w", QuantityKind::kDuration, 604800e9},
                      WrittenQuantity{"5 milliseconds", QuantityKind::kDuration, 5e6},
                      WrittenQuantity{"11.362042623ms", QuantityKind::kDuration, 11362043},
                      WrittenQuantity{"0.30000000000000004441s", QuantityKind::kDuration, 3e8},
                      WrittenQuantity{"1000 rps", QuantityKind::kRate, 1000},
                      WrittenQuantity{"500 QPS", QuantityKind::kRate, 500},
                      WrittenQuantity{"1000 TPS", QuantityKind::kRate, 1000},
                      WrittenQuantity{"60/m", QuantityKind::kRate, 1},
                      WrittenQuantity{"60 rpm", QuantityKind::kRate, 1},
                      WrittenQuantity{"1.2K req/s", QuantityKind::kRate, 1200},
                      WrittenQuantity{"120 requests per minute", QuantityKind::kRate, 2},
                      WrittenQuantity{"512Mi", QuantityKind::kBytes, 536870912},
                      WrittenQuantity{"1KB", QuantityKind::kBytes, 1000},
                      WrittenQuantity{"1.3MiB", QuantityKind::kBytes, 1363149},
                      WrittenQuantity{"100MBps", QuantityKind::kBandwidth, 8e8},
                      WrittenQuantity{"5 Gb/s", QuantityKind::kBandwidth, 5e9},
                      WrittenQuantity{"99,9 %", QuantityKind::kRatio, 0.999},
                      WrittenQuantity{"1_000", QuantityKind::kCount, 1000},
                      WrittenQuantity{"1,000,000", QuantityKind::kCount, 1e6},
                      WrittenQuantity{"1.234,5", QuantityKind::kNumber, 1234.5},
                      WrittenQuantity{"+.5", QuantityKind::kNumber, 0.5},
                      WrittenQuantity{"-$3", QuantityKind::kMoney, -3}));

TEST(Quantity, NegativeZeroIsZero) {
  EXPECT_FALSE(std::signbit(parse("-0", QuantityKind::kNumber).value));
  EXPECT_FALSE(std::signbit(parse("-0.0%", QuantityKind::kRatio).value));
}

TEST(Quantity, IsExactToTheLastNanosecond) {
  EXPECT_EQ(parse("123456789.123456789s", QuantityKind::kDuration).whole, 123'456'789'123'456'789);
}

TEST(Quantity, HoldsTheLongestDuration) {
  EXPECT_EQ(parse("292y", QuantityKind::kDuration).whole, 292LL * 365 * 86'400 * 1'000'000'000);
  EXPECT_THAT(parse_quantity("293y", QuantityKind::kDuration).mistake.message,
              HasSubstr("too large"));
}

struct RefusedQuantity {
  std::string_view text;
  QuantityKind kind;
  std::string_view explained;
};

class QuantityRefusal : public ::testing::TestWithParam<RefusedQuantity> {};

TEST_P(QuantityRefusal, SaysWhyAndHowToMendIt) {
  const Parsed<Quantity> result = parse_quantity(GetParam().text, GetParam().kind);
  EXPECT_FALSE(result);
  EXPECT_THAT(result.mistake.message + " | " + result.mistake.hint,
              HasSubstr(std::string(GetParam().explained)));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    QuantityRefusal,
    ::testing::Values(
        RefusedQuantity{"", QuantityKind::kNumber, "empty"},
        RefusedQuantity{"fast", QuantityKind::kDuration, "expected a duration such as 5ms"},
        RefusedQuantity{"60", QuantityKind::kDuration, "write 60s or 60ms"},
        RefusedQuantity{"60", QuantityKind::kRate, "write 60/s or 60/min"},
        RefusedQuantity{"60", QuantityKind::kBytes, "write 60B or 60KiB"},
        RefusedQuantity{"60", QuantityKind::kBandwidth, "write 60Mbps or 60Gbps"},
        RefusedQuantity{"60", QuantityKind::kRatio, "write 60%"},
        RefusedQuantity{"0.2", QuantityKind::kRatio, "write 20%"},
        RefusedQuantity{"60", QuantityKind::kMoney, "write $60"},
        RefusedQuantity{"010", QuantityKind::kCount, "no leading zeros"},
        RefusedQuantity{"00", QuantityKind::kCount, "no leading zeros"},
        RefusedQuantity{"0x10", QuantityKind::kCount, "only decimal"},
        RefusedQuantity{"1,000", QuantityKind::kCount, "write 1000"},
        RefusedQuantity{"5.", QuantityKind::kNumber, "a digit must follow"},
        RefusedQuantity{"inf", QuantityKind::kNumber, "is not a number"},
        RefusedQuantity{".nan", QuantityKind::kNumber, "is not a number"},
        RefusedQuantity{"1e400", QuantityKind::kNumber, "out of range"},
        RefusedQuantity{"1e-400", QuantityKind::kNumber, "out of range"},
        RefusedQuantity{"1234567890123456789", QuantityKind::kCount, "more than 18 digits"},
        RefusedQuantity{"1e19", QuantityKind::kCount, "too large"},
        RefusedQuantity{"1.5", QuantityKind::kCount, "not a whole number"},
        RefusedQuantity{"0.5B", QuantityKind::kBytes, "whole number of bytes"},
        RefusedQuantity{"0.5ns", QuantityKind::kDuration, "finer than a nanosecond"},
        RefusedQuantity{"5mss", QuantityKind::kDuration, "expected a duration"},
        RefusedQuantity{"5k", QuantityKind::kRate, "write 5k/s or 5k/min"},
        RefusedQuantity{"1B", QuantityKind::kCount, "is a size, not a count"},
        RefusedQuantity{"5MiB", QuantityKind::kDuration, "is a size, not a duration"},
        RefusedQuantity{"20%", QuantityKind::kCount, "is a ratio, not a count"},
        RefusedQuantity{"1,500ms", QuantityKind::kDuration, "write 1500ms or 1.500ms"},
        RefusedQuantity{"500m", QuantityKind::kCount, "may mean 0.5 or 500M | expected"},
        RefusedQuantity{"512m", QuantityKind::kBytes, "write 512MB or 512MiB"},
        RefusedQuantity{"8Mb", QuantityKind::kBytes, "write 8MB or 1MB"},
        RefusedQuantity{"30s1m", QuantityKind::kDuration, "unknown unit"},
        RefusedQuantity{"5ms5", QuantityKind::kDuration, "unknown unit"}));

TEST(Quantity, FindsTheKindByTheUnit) {
  EXPECT_EQ(parse_any_quantity("5ms")->kind, QuantityKind::kDuration);
  EXPECT_EQ(parse_any_quantity("5k/s")->kind, QuantityKind::kRate);
  EXPECT_EQ(parse_any_quantity("5MB/s")->kind, QuantityKind::kBandwidth);
  EXPECT_EQ(parse_any_quantity("5k")->kind, QuantityKind::kNumber);
  EXPECT_EQ(parse_any_quantity("$5")->kind, QuantityKind::kMoney);
  EXPECT_THAT(parse_any_quantity("5furlong").mistake.message, HasSubstr("unknown unit"));
}

std::string formatted(std::string_view text, QuantityKind kind) {
  return format_quantity(parse(text, kind));
}

TEST(Quantity, IsFormattedInTheUsualUnit) {
  EXPECT_EQ(formatted("1500us", QuantityKind::kDuration), "1.5ms");
  EXPECT_EQ(formatted("0.5s", QuantityKind::kDuration), "500ms");
  EXPECT_EQ(formatted("60s", QuantityKind::kDuration), "60s");
  EXPECT_EQ(formatted("3600s", QuantityKind::kDuration), "1h");
  EXPECT_EQ(formatted("0ms", QuantityKind::kDuration), "0s");
  EXPECT_EQ(formatted("-1000us", QuantityKind::kDuration), "-1ms");
  EXPECT_EQ(formatted("100000/s", QuantityKind::kRate), "100k/s");
  EXPECT_EQ(formatted("5/min", QuantityKind::kRate), "5/min");
  EXPECT_EQ(formatted("4096KiB", QuantityKind::kBytes), "4MiB");
  EXPECT_EQ(formatted("4000kB", QuantityKind::kBytes), "4MB");
  EXPECT_EQ(formatted("10000Mbps", QuantityKind::kBandwidth), "10Gbps");
  EXPECT_EQ(formatted("20%", QuantityKind::kRatio), "20%");
  for (int tenths = 1; tenths < 1000; tenths += tenths % 10 == 9 ? 2 : 1) {
    const std::string text = std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + "%";
    EXPECT_EQ(formatted(text, QuantityKind::kRatio), text);
  }
  EXPECT_EQ(formatted("0.07%", QuantityKind::kRatio), "0.07%");
  EXPECT_EQ(formatted("100000000", QuantityKind::kCount), "100M");
  EXPECT_EQ(formatted("1234567", QuantityKind::kCount), "1234567");
  EXPECT_EQ(formatted("$0.02", QuantityKind::kMoney), "$0.02");
  EXPECT_EQ(formatted("-$150000", QuantityKind::kMoney), "-$150k");
}

RC_GTEST_PROP(Quantity, WholeKindsReadBackWhatTheyPrint, ()) {
  const auto kind =
      *rc::gen::element(QuantityKind::kDuration, QuantityKind::kBytes, QuantityKind::kCount);
  // Above 10^18, a count that is not a multiple of 1,000 has more digits than the parser reads.
  const auto whole =
      *rc::gen::inRange<std::int64_t>(-999'999'999'999'999'999, 999'999'999'999'999'999);
  const Quantity quantity{kind, static_cast<double>(whole), whole};
  const Parsed<Quantity> read = parse_quantity(format_quantity(quantity), kind);
  RC_ASSERT(read.has_value());
  RC_ASSERT(read->whole == whole);
}

RC_GTEST_PROP(Quantity, RealKindsReadBackWhatTheyPrint, ()) {
  const auto kind = *rc::gen::element(QuantityKind::kNumber,
                                      QuantityKind::kRatio,
                                      QuantityKind::kRate,
                                      QuantityKind::kBandwidth,
                                      QuantityKind::kMoney);
  const auto digits = *rc::gen::inRange<std::int64_t>(-999'999'999'999, 999'999'999'999);
  const auto divisor = *rc::gen::element(1.0, 10.0, 1e3, 1e6, 7.0, 3.0, 60.0);
  const double value = static_cast<double>(digits) / divisor;
  const Parsed<Quantity> read = parse_quantity(format_quantity({kind, value, 0}), kind);
  RC_ASSERT(read.has_value());
  // The printed form is exact if 18 digits are enough. Otherwise it has the rounding error of the
  // unit.
  RC_ASSERT(std::abs(read->value - value) <=
            std::abs(value) * 4 * std::numeric_limits<double>::epsilon());
}

RC_GTEST_PROP(Quantity, ReadsAnyTextWithoutFail, (const std::string& text)) {
  for (int kind = 0; kind <= static_cast<int>(QuantityKind::kMoney); ++kind) {
    const Parsed<Quantity> read = parse_quantity(text, static_cast<QuantityKind>(kind));
    RC_ASSERT(read.has_value() == read.mistake.message.empty());
  }
}

/// The forms that the hint "write A or B" proposes; none for another hint.
std::vector<std::string> proposals_of(std::string_view hint) {
  std::vector<std::string> forms;
  for (hint = hint.starts_with("write ") ? hint.substr(6) : ""; !hint.empty();) {
    forms.emplace_back(take_until(hint, " or "));
  }
  return forms;
}

RC_GTEST_PROP(Quantity, EachHintIsValidAndKeepsTheValue, ()) {
  // The values that a number and a unit can mean, in base units, whatever the kind.
  const std::vector<std::pair<std::string, std::vector<double>>> units = {
      {"", {1, 0.01, 1.0 / 60, 1024, 1e6, 1e9}},
      {"ms", {1e6}},
      {" rps", {1}},
      {"mss", {}},
      {"MBps", {8e6}},
      {"m", {1e-3, 1e6, 1048576, 60e9}},
      {"Mb", {1e6, 125'000}},
      {"MBPS", {1e6, 8e6}},
      {"/M", {1.0 / 60, 1.0 / 2'592'000}}};
  const int whole = *rc::gen::inRange(1, 1000);
  const int part = *rc::gen::inRange(100, 1000);
  const std::vector<std::pair<std::string, std::vector<double>>> numbers = {
      {fmt::format("{}", whole), {1.0 * whole}},
      {fmt::format("0.{}", part), {part / 1e3}},
      {fmt::format("{},{}", whole, part), {whole * 1e3 + part, whole + part / 1e3}}};
  for (int index = 0; index <= static_cast<int>(QuantityKind::kMoney); ++index) {
    const auto kind = static_cast<QuantityKind>(index);
    for (const auto& [number, values] : numbers) {
      for (const auto& [unit, factors] : units) {
        const std::string hint = parse_quantity(number + unit, kind).mistake.hint;
        RC_ASSERT(hint.find("did you mean") == std::string::npos);
        for (const std::string& form : proposals_of(hint)) {
          const Parsed<Quantity> read = parse_quantity(form, kind);
          RC_ASSERT(read.has_value());
          bool is_kept = false;
          for (const double value : values) {
            is_kept = is_kept || std::ranges::any_of(factors, [&](double factor) {
                        return std::abs(read->value - value * factor) <=
                               (is_whole(kind) ? 0.501 : 1e-9 * read->value);
                      });
          }
          RC_ASSERT(is_kept);
        }
      }
    }
  }
}

TEST(Quantity, EveryShownUnitIsReadAndMatchesItsPattern) {
  for (int index = 0; index <= static_cast<int>(QuantityKind::kMoney); ++index) {
    const auto kind = static_cast<QuantityKind>(index);
    for (const Unit& unit : units_of(kind)) {
      const std::string text = (kind == QuantityKind::kMoney ? "$3" : "3") + unit.suffix;
      EXPECT_TRUE(parse_quantity(text, kind)) << text;
      EXPECT_THAT(text, ::testing::ContainsRegex(std::string(pattern_of(kind)))) << name_of(kind);
    }
  }
}

}  // namespace
}  // namespace napkin
