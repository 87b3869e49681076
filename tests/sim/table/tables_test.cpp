#include <algorithm>
#include <bit>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <zlib.h>

#include "sim/table/measured_values.h"
#include "sim/table/rate_curve.h"
#include "sim/table/recording.h"
#include "sim/table/request_order.h"
#include "sim/table/table_mistake.h"
#include "tests/source_folder.h"

namespace napkin {
namespace {

using testing::HasSubstr;

std::string sample(const std::string& name) {
  std::ifstream file(source_folder() / "tests/data/tables" / name);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::string gzipped(std::string text) {
  z_stream stream{};
  deflateInit2(&stream, 6, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
  std::string packed(deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

/// The code units of a text as bytes.
template <class Unit>
std::string bytes_of(const std::basic_string<Unit>& text, std::endian order) {
  std::string bytes;
  for (const Unit unit : text) {
    for (std::size_t index = 0; index < sizeof(Unit); ++index) {
      const std::size_t place = order == std::endian::little ? index : sizeof(Unit) - 1 - index;
      bytes += static_cast<char>(unit >> (8 * place));
    }
  }
  return bytes;
}

Recording recording_of(const std::string& text, const TableOptions& options = {}) {
  std::istringstream input(text);
  return read_recording(
      input, options, [](std::string_view key) -> std::uint64_t { return key.size(); });
}

template <class Read>
std::string or_mistake(Read read) {
  try {
    return read();
  } catch (const TableMistake& mistake) {
    return fmt::format("{}: {} | {}", mistake.line, mistake.message, mistake.hint);
  }
}

/// Each request as milliseconds, operation, key and bytes. A text key counts as its length.
std::string requests(const std::string& text, const TableOptions& options = {}) {
  return or_mistake([&] {
    const Recording recording = recording_of(text, options);
    std::string shown;
    for (const Recording::Request& one : recording.requests) {
      shown += fmt::format("{} {} {} {};",
                           one.at / 1'000'000,
                           recording.operations[one.operation],
                           one.key,
                           one.bytes);
    }
    return shown;
  });
}

/// Each point as seconds and rate.
std::string rates(const std::string& text, const TableOptions& options = {}) {
  return or_mistake([&] {
    std::istringstream input(text);
    std::string shown;
    for (const RateCurve::Point& point : read_rate_curve(input, options).points) {
      shown += fmt::format("{} {};", point.at / 1'000'000'000, point.rate);
    }
    return shown;
  });
}

std::string milliseconds(const std::string& text, const TableOptions& options = {}) {
  return or_mistake([&] {
    std::istringstream input(text);
    std::string shown;
    for (const double value :
         read_measured_values(input, QuantityKind::kDuration, options).values) {
      shown += fmt::format("{};", value / 1e6);
    }
    return shown;
  });
}

TEST(RecordedRequests, AreTheSameInEveryUsualForm) {
  const std::string clean = "0s,get,17\n1.25s,put,USER#1\n";
  for (const std::string& text : std::vector<std::string>{
           clean,
           "\xEF\xBB\xBF" + clean,
           gzipped("0s,get,17\n") + gzipped("1.25s,put,USER#1"),
           "0s, get, 17  # hot\r\n\r\n,,\r\n1.25s,\tput,\tUSER#1\r\n",
           "1.25s,put,\"a,\"\"b\nc\"\r\"0s\",\"get\",\"17\"\r",
           "0s;get;17\n1,25s;put;USER#1\n",
           ("Our load\n\n\tOFFSET\tOperation\tKey\tNotes\n\t0s\tget\t17\t\n\t1,25 "
            "s\tput\tUSER#1\tx\n"),
           "# time (ms), op, key\n500,get,17\n1750,put,USER#1\n",
           "key,op,time\n,,s\n17,get,0\nUSER#1,put,1.25\n",
           "1767225600.1s,get,17\n1767225601.35s,put,USER#1\n",
           "ts,op,key\n1767225600100000000,get,17\n1767225601350000000,put,USER#1\n",
           "time,op,key\n2026-03-31T23:59:59.5Z,get,17\n2026-04-01T02:00:00.75+02:00,put,USER#1\n",
           "time,op,key\n3/31/2026 11:59:59.5 PM,get,17\n4/1/2026 12:00:00.75 AM,put,USER#1\n"}) {
    EXPECT_EQ(requests(text), "0 get 17 0;1250 put 6 0;") << text;
  }
}

TEST(Encodings, FollowTheByteOrderMark) {
  for (const std::endian order : {std::endian::little, std::endian::big}) {
    for (const std::string& text : {bytes_of<char16_t>(u"\uFEFF0s,é😀,17\n", order),
                                    bytes_of<char32_t>(U"\uFEFF0s,é😀,17\n", order)}) {
      EXPECT_EQ(requests(text), "0 é😀 17 0;");
      EXPECT_EQ(requests(gzipped(text)), "0 é😀 17 0;");
    }
  }
}

TEST(Encodings, KeepACharacterAtTheEndOfABlock) {
  // The first half of the pair is the last unit of the first 64 KiB.
  const std::u16string text = u"\uFEFF" + std::u16string(32'763, u'\n') + u"0s,😀,17\n";
  EXPECT_EQ(requests(bytes_of(text, std::endian::little)), "0 😀 17 0;");
}

TEST(Encodings, OfOtherKindsAreRefusedAtTheirLine) {
  const auto refusal = [](int line, const char* byte) {
    return fmt::format(
        "{}: expected text in UTF-8, found the byte \\x{} | save the file as UTF-8", line, byte);
  };
  EXPECT_EQ(requests("0s,get,17\n1s,get,caf\xE9\n"), refusal(2, "e9"));
  EXPECT_EQ(requests("0s,get,17\n1s,l\xF6sch,17\n"), refusal(2, "f6"));
  EXPECT_EQ(requests("time (\xB5s),op\n0,get\n"), refusal(1, "b5"));
  EXPECT_EQ(milliseconds("5ms\n7\xB5s\n"), refusal(2, "b5"));
  EXPECT_EQ(milliseconds("latency (\xB5s),wait (ms)\n5,7\n"), refusal(1, "b5"));
  for (const std::endian order : {std::endian::little, std::endian::big}) {
    EXPECT_EQ(requests(bytes_of<char16_t>(u"0s,get,17\n", order)), refusal(1, "00"));
    EXPECT_EQ(requests(bytes_of<char16_t>(u"\uFEFF0s,get\n1s,\xD83D,17\n", order)),
              refusal(2, "ed"));
    EXPECT_EQ(requests(bytes_of<char16_t>(u"\uFEFF0s,get\n1s,get", order) + "x"), refusal(2, "ff"));
  }
}

TEST(Encodings, OfUnusedColumnsDoNotMatter) {
  EXPECT_EQ(requests("# f\xFCr uns\ntime,op,Gr\xFCnde\n0s,get,caf\xE9\n"), "0 get 0 0;");
}

TEST(Encodings, MatterForThePathOfALogButNotForItsUserAgent) {
  for (const char* const format :
       {R"(1.2.3.4 - - [01/Jan/2026:00:00:00 +0000] "GET {0} HTTP/1.1" 200 5 "-" "{1}")",
        R"({{"agent":"{1}","time_iso8601":"2026-01-01T00:00:00Z","request":"GET {0} HTTP/1.1"}})",
        "ua:{1}\ttime_iso8601:2026-01-01T00:00:00Z\treq:GET {0} HTTP/1.1\tstatus:200"}) {
    const auto read = [format](const char* path) {
      return requests(fmt::format(fmt::runtime(format), path, "Caf\xE9"), {.spread = false});
    };
    EXPECT_EQ(read("/menü"), "0 GET /menü 6 0;") << format;
    EXPECT_THAT(read("/men\xFC"), HasSubstr("1: expected text in UTF-8, found the byte \\xfc"));
  }
}

TEST(RecordedRequests, NameTheKeyThatSettlesAnAmbiguity) {
  const std::string dates = "time\n01/02/2026 23:59:59\n02/02/2026 00:00:01\n";
  EXPECT_THAT(requests(dates), HasSubstr("dates: day_first"));
  EXPECT_EQ(requests(dates, {.dates = "day_first"}), "0  0 0;2000  0 0;");
  EXPECT_THAT(requests("offset_s;key\n1,500;7\n"), HasSubstr("decimal: comma"));
  EXPECT_EQ(requests("offset_s;key\n1,500;7\n", {.decimal = "comma"}), "1500  7 0;");
  EXPECT_THAT(requests("time,key\n5,7\n8,7\n"), HasSubstr("time_unit"));
  EXPECT_EQ(requests("time,key\n5,7\n8,7\n", {.time_unit = "ms"}), "0  7 0;3  7 0;");
  EXPECT_THAT(requests("key\n7\n8\n"), HasSubstr("rate: 100/s"));
  EXPECT_EQ(requests("key\n7\n8\n", {.rate = 4}), "0  7 0;250  8 0;");
}

TEST(RecordedRequests, RefuseDamagedFiles) {
  EXPECT_THAT(requests(gzipped("0s,get\n").substr(0, 15)), HasSubstr("damaged or incomplete"));
  EXPECT_THAT(requests("0s,get\n1s,\"get\n"), HasSubstr("2: a quotation mark is not closed"));
  EXPECT_THAT(requests("time\n1767225600\n17672\n"), HasSubstr("3: only some of the times"));
  EXPECT_THAT(requests("time\n1.76723E+12\n"), HasSubstr("lost its last digits"));
  EXPECT_THAT(requests("time_s,op\n0,5,get\n"), HasSubstr("2: expected 2 values, found 3"));
  EXPECT_THAT(requests("password=secret\n"), testing::Not(HasSubstr("secret")));
}

TEST(RecordedRequests, ComeFromLoadTestsAndLogs) {
  EXPECT_EQ(requests(sample("jmeter.csv")),
            "0 Buy 27 900;250 View item 28 180;1500 View item 28 180;");
  EXPECT_EQ(requests(sample("k6.csv"), {.spread = false}),
            "0 GET /items/:id 0 0;0 POST /orders 0 0;");
  // The order started 400 ms before its line was written.
  EXPECT_EQ(requests(sample("access.txt"), {.operations = {{"GET /items/*", "view"}}}),
            "0 POST /orders 7 0;100 view 12 0;");
  EXPECT_THAT(recording_of(sample("access.txt")).warning, HasSubstr("the log has 1, first line 2"));
  EXPECT_EQ(requests(sample("spreadsheet.csv")), "0 get 0 1500;1250 put 0 2000;");
}

TEST(RecordedRequests, OfOneWholeSecondAreSpreadOverIt) {
  std::string text = "time,key\n";
  for (int key = 0; key < 2000; ++key) {
    text += fmt::format("{},{}\n", 1767225600 + key / 1000, key);
  }
  const Recording recording = recording_of(text);
  const auto count_before = [&](std::int64_t end) {
    return std::ranges::count_if(recording.requests,
                                 [end](const auto& one) { return one.at < end; });
  };
  EXPECT_EQ(count_before(1'000'000'000), 1000);
  // Binomial with 1000 draws and p = 0.5: the standard deviation is 16, and the tolerance 4 of it.
  EXPECT_NEAR(static_cast<double>(count_before(500'000'000)), 500, 64);
  EXPECT_TRUE(std::ranges::is_sorted(recording.requests, {}, &Recording::Request::key));
}

TEST(RecordedRequests, KeepTheirOrderAtEqualTimesInALongFile) {
  std::deque<Recording::Request> all;
  for (std::uint64_t key = 0; key < 1'100'000; ++key) {
    all.push_back({.at = static_cast<std::int64_t>(key * 7919 % 1000), .key = key});
  }
  sort_by_time(all);
  const auto is_not_before = [](const auto& left, const auto& right) {
    return std::pair(left.at, left.key) >= std::pair(right.at, right.key);
  };
  EXPECT_TRUE(std::ranges::adjacent_find(all, is_not_before) == all.end());
}

TEST(RecordedRates, ComeFromDashboards) {
  EXPECT_EQ(rates(sample("grafana.csv")), "0 950;15 1200;");
  EXPECT_EQ(rates(sample("cloudwatch.csv")), "0 10;59 10;60 20;119 20;120 0;179 0;180 1;239 1;");
  EXPECT_EQ(rates(sample("cloudwatch.json")), "0 10;59 10;60 20;119 20;");
  EXPECT_THAT(rates(sample("prometheus.json")), HasSubstr("column: NAME"));
  EXPECT_EQ(rates(sample("prometheus.json"), {.column = "*", .unit = "/s"}), "0 11;15 22.5;");
  EXPECT_EQ(rates("time,rps\n1767225600,\n1767225660,7\n"), "60 7;");
  EXPECT_EQ(rates("Time,sum(rate(requests_total[5m]))\n1767225600000,7\n"), "0 7;");
}

TEST(RecordedRates, AreNeverGuessedFromPlainNumbers) {
  const std::string text = "timestamp,value\n2026-04-03 00:00,600\n2026-04-03 00:05,900\n";
  EXPECT_THAT(rates(text), HasSubstr("they may be rates or counts"));
  EXPECT_EQ(rates(text, {.unit = "/min"}), "0 10;300 15;");
  EXPECT_EQ(rates(text, {.unit = "count"}), "0 2;299 2;300 3;599 3;");
  EXPECT_EQ(rates(text, {.unit = "counter"}), "0 1;299 1;");
}

TEST(MeasuredValues, TakeTheirUnitFromCellHeaderOrKey) {
  for (const char* text : {"4.5ms # slow\n9.25ms#\n",
                           "4,5ms\n9,25ms\n",
                           "Latency (ms)\n4,5\nNaN\n9,25\n",
                           "id,latency_us,size\n1,4500,7\n2,9250.0000001,7\n"}) {
    EXPECT_EQ(milliseconds(text), "4.5;9.25;") << text;
  }
  EXPECT_THAT(milliseconds("latency\n4.5\n"), HasSubstr("unit: UNIT"));
  EXPECT_EQ(milliseconds("latency\n4.5\n", {.unit = "s"}), "4500;");
  EXPECT_THAT(milliseconds("a_ms,b_ms\n1,2\n"), HasSubstr("column: NAME"));
  EXPECT_THAT(milliseconds("1ms\nfast\n2ms\n"), HasSubstr("2: \"fast\" is not a number"));
  EXPECT_THAT(milliseconds("op,ms\nget,1\nTotal,1\n"), HasSubstr("3: this row seems to summarise"));
  EXPECT_EQ(milliseconds(sample("k6.csv")), "4.5;9.25;");
}

}  // namespace
}  // namespace napkin
