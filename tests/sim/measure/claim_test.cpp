#include "sim/measure/claim.h"

#include <limits>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/scenario/workload_figures.h"
#include "sim/stats/run_result.h"
#include "sim/yaml/loader.h"

namespace napkin {
namespace {

using ::testing::HasSubstr;

struct ClaimReading {
  Claim claim;
  std::string messages;
};

ClaimReading read_claim_keys(const std::string& keys) {
  Diagnostics diagnostics;
  const Node node =
      load_text(std::make_shared<Source>(Source{"a.yaml", "{" + keys + "}"}), diagnostics);
  const ReadContext context(diagnostics);
  std::vector<Claim> claims{declaration_of<Claim>().read(node, context)};
  claims.front().node = node;
  read_claimed_values(claims, context, {{"post kept", QuantityKind::kBytes, 55e15}});
  return {claims.front(), render(diagnostics)};
}

Claim claim(const std::string& further) {
  ClaimReading reading =
      read_claim_keys("says: a server holds 1k/s, measure: rate(web), " + further);
  EXPECT_EQ(reading.messages, "");
  return std::move(reading.claim);
}

/// A value that is known exactly.
Estimate exactly(double value) {
  return {.value = value, .lowest = value, .highest = value};
}

ClaimVerdict verdict(const Claim& claim, const Estimate& measured) {
  return judge(claim, measured).verdict;
}

TEST(Claim, IsAStatementWithANumberInTheUnitOfItsMeasure) {
  const Claim read_claim_keys = claim("from: \"A: databases\", value: 1k/s, within: 50%");
  EXPECT_EQ(read_claim_keys.says, "a server holds 1k/s");
  EXPECT_EQ(read_claim_keys.from, "A: databases");
  EXPECT_EQ(to_text(read_claim_keys.measure), "rate(web)");
  EXPECT_EQ(read_claim_keys.value.value, 1000);
  EXPECT_EQ(read_claim_keys.within, 0.5);
}

struct Mistake {
  std::string keys;
  std::string expected;
};

class ClaimMistake : public ::testing::TestWithParam<Mistake> {};

TEST_P(ClaimMistake, IsToldWithItsPlaceAndTheWayOut) {
  const std::string messages = read_claim_keys(GetParam().keys).messages;
  EXPECT_THAT(messages, HasSubstr("a.yaml:1:"));
  EXPECT_THAT(messages, HasSubstr(GetParam().expected));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    ClaimMistake,
    ::testing::Values(
        Mistake{"measure: rate(web), value: 1/s", "says"},
        Mistake{"says: x, value: 1/s", "measure"},
        Mistake{"says: x, measure: rate(web)", "value"},
        Mistake{"says: x, estimate: post keep, value: 1PB", "did you mean \"post kept\"?"},
        Mistake{"says: x, estimate: post kept, value: 1/s", "is a rate"},
        Mistake{"says: x, estimate: post kept, measure: rate(web), value: 1PB", "found both"},
        Mistake{"says: x, measure: rate(web), value: 1000", "1000/s"},
        Mistake{"says: x, measure: rate(web), value: 5ms", "is a duration, not a rate"},
        Mistake{"says: x, measure: rat(web), value: 1/s", "did you mean \"rate\"?"},
        Mistake{"says: x, measure: rate(web), value: 1/s, within: 0.1", "write 10%"},
        Mistake{"says: x, measure: rate(web), value: 1/s, wihtin: 1%", "did you mean \"within\"?"},
        Mistake{"says: x, measure: rate(web), value: 1/s, is: around", "about"},
        Mistake{"says: x, measure: rate(web), value: 1/s, within: 20%, qualified_within: 10%",
                "narrower than within"}));

TEST(Claim, IsConfirmedWithinItsToleranceAndRefutedBeyond) {
  const Claim about = claim("value: 1k/s, within: 10%");
  EXPECT_EQ(verdict(about, exactly(900.0)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(about, exactly(1100.0)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(about, exactly(899.0)), ClaimVerdict::kRefuted);
  EXPECT_EQ(verdict(about, exactly(1101.0)), ClaimVerdict::kRefuted);
}

TEST(Claim, IsQualifiedInTheWiderBandThatItNames) {
  const Claim about = claim("value: 1k/s, within: 10%, qualified_within: 50%");
  EXPECT_EQ(verdict(about, exactly(1100.0)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(about, exactly(1500.0)), ClaimVerdict::kQualified);
  EXPECT_EQ(verdict(about, exactly(1501.0)), ClaimVerdict::kRefuted);
}

TEST(Claim, MayHoldOnOneSideOfItsNumber) {
  const Claim least = claim("is: at_least, value: 1k/s, within: 10%");
  EXPECT_EQ(verdict(least, exactly(1e9)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(least, exactly(899.0)), ClaimVerdict::kRefuted);
  const Claim most = claim("is: at_most, value: 1k/s, within: 0%");
  EXPECT_EQ(verdict(most, exactly(0.0)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(most, exactly(1001.0)), ClaimVerdict::kRefuted);
}

TEST(Claim, HasNoSlackBeyondALimit) {
  EXPECT_EQ(verdict(claim("is: at_least, value: 1k/s"), exactly(999.0)), ClaimVerdict::kRefuted);
  EXPECT_EQ(verdict(claim("is: at_most, value: 1k/s"), exactly(1001.0)), ClaimVerdict::kRefuted);
  EXPECT_EQ(verdict(claim("is: at_most, value: 1k/s, within: 5%"), exactly(1001.0)),
            ClaimVerdict::kQualified);
}

TEST(Claim, IsAtBestQualifiedBeyondATenth) {
  Claim wide = claim("value: 100k/s, within: 30%");
  EXPECT_EQ(verdict(wide, exactly(109e3)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(wide, exactly(116e3)), ClaimVerdict::kQualified);
  EXPECT_EQ(verdict(wide, {116e3, 105e3, 125e3}), ClaimVerdict::kQualified);
  wide.is_test = true;
  EXPECT_EQ(verdict(wide, exactly(116e3)), ClaimVerdict::kConfirmed);
}

TEST(Claim, JudgesAShareNearTheWholeByItsRest) {
  const Claim nines = read_claim_keys("says: x, measure: availability(get), value: 99.9%").claim;
  EXPECT_EQ(verdict(nines, exactly(0.99905)), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(nines, exactly(0.998)), ClaimVerdict::kRefuted);
  EXPECT_EQ(judge(nines, exactly(0.99)).reason, "1% short of 100%, not 0.1%");
  const Claim all = read_claim_keys("says: x, measure: availability(get), value: 100%").claim;
  EXPECT_EQ(verdict(all, exactly(0.912)), ClaimVerdict::kRefuted);
  EXPECT_EQ(verdict(all, {1, 0.999, 1}), ClaimVerdict::kConfirmed);
  const Claim busy = read_claim_keys("says: x, measure: utilisation(web), value: 95%").claim;
  EXPECT_EQ(verdict(busy, exactly(0.92)), ClaimVerdict::kConfirmed);
}

TEST(Claim, MayReferToALineOfTheEstimate) {
  const ClaimReading reading = read_claim_keys("says: x, estimate: post kept, value: 50000TB");
  EXPECT_EQ(reading.messages, "");
  EXPECT_EQ(reading.claim.estimated, 55e15);
  EXPECT_EQ(reading.claim.value.value, 50e15);
}

TEST(Claim, IsInconclusiveWhenItsIntervalReachesOverAnEdge) {
  const Claim about = claim("value: 1k/s, within: 10%");
  EXPECT_EQ(verdict(about, {1000, 950, 1050}), ClaimVerdict::kConfirmed);
  EXPECT_EQ(verdict(about, {1050, 950, 1150}), ClaimVerdict::kInconclusive);
  EXPECT_EQ(verdict(about, {1200, 1150, 1250}), ClaimVerdict::kRefuted);
  EXPECT_EQ(verdict(about, {1200, 500, 1900}), ClaimVerdict::kInconclusive);
}

TEST(Claim, IsInconclusiveWithoutSamples) {
  const ClaimJudgement judged = judge(claim("value: 1k/s"), Estimate{});
  EXPECT_EQ(judged.verdict, ClaimVerdict::kInconclusive);
  EXPECT_EQ(judged.reason, "no samples");
}

TEST(Claim, SaysHowFarOffItIs) {
  const auto reason = [](const std::string& keys, double value) {
    return judge(claim(keys), exactly(value)).reason;
  };
  EXPECT_EQ(reason("value: 1k/s", 1000), "");
  EXPECT_EQ(reason("value: 1k/s", 1500), "50% above the claimed value");
  EXPECT_EQ(reason("value: 1k/s", 666), "33.4% below the claimed value");
  EXPECT_EQ(reason("value: 0/s", 1), "not the claimed 0");
  EXPECT_EQ(reason("value: 1k/s", std::numeric_limits<double>::infinity()),
            "no value, because too many requests failed");
}

TEST(ClaimResult, PassesACheckUnlessRefutedOrOtherThanKnown) {
  const auto checked = [](ClaimVerdict verdict, std::optional<ClaimVerdict> known) {
    ClaimResult result;
    result.verdict = verdict;
    result.known = known;
    return result.checked();
  };
  EXPECT_EQ(checked(ClaimVerdict::kConfirmed, {}), Verdict::kMet);
  EXPECT_EQ(checked(ClaimVerdict::kQualified, {}), Verdict::kMet);
  EXPECT_EQ(checked(ClaimVerdict::kRefuted, {}), Verdict::kMissed);
  EXPECT_EQ(checked(ClaimVerdict::kInconclusive, {}), Verdict::kInconclusive);
  EXPECT_EQ(checked(ClaimVerdict::kRefuted, ClaimVerdict::kRefuted), Verdict::kMet);
  EXPECT_EQ(checked(ClaimVerdict::kConfirmed, ClaimVerdict::kRefuted), Verdict::kMissed);
  EXPECT_EQ(checked(ClaimVerdict::kQualified, ClaimVerdict::kConfirmed), Verdict::kMissed);
  EXPECT_EQ(checked(ClaimVerdict::kInconclusive, ClaimVerdict::kRefuted), Verdict::kInconclusive);
}

}  // namespace
}  // namespace napkin
