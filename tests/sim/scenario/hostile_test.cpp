// Hostile files. Reading any file must end soon and within bounds, with a tree or with mistakes.
// All messages about it must be safe to print.
#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/base/printable.h"
#include "sim/measure/expectation.h"
#include "sim/scenario/scenario_tree.h"
#include "sim/schema/declaration.h"
#include "sim/schema/law_reader.h"
#include "sim/yaml/loader.h"
#include "tests/heap.h"

namespace napkin {
namespace {

constexpr std::size_t kMebibyte = std::size_t{1} << 20U;
constexpr std::size_t kMemoryMax = 64 * kMebibyte;
// 200 ms in a release build; a debug build under sanitizers on a busy machine gets more.
constexpr double kProcessorSecondsMax = 4;

std::string repeated(std::string_view part, std::size_t bytes) {
  std::string text;
  text.reserve(bytes + part.size());
  while (text.size() < bytes) {
    text += part;
  }
  return text.substr(0, bytes);
}

using File = std::pair<std::string, std::string>;

std::vector<File> floods() {
  std::vector<File> files;
  const std::vector<std::string> parts = {
      "[",      "{",         "a,",      "[],",        "{},",   "- ",      "? ",      ": ",
      "a: ",    "- - ",      "a\n",     "- a\n",      "\n",    " ",       "\t",      "#",
      "# c\n",  "'",         "\"",      "\\",         "&a ",   "*a ",     "!t ",     "!!str ",
      "|\n",    ">\n",       "%d\n",    "---\n",      "...\n", "<<: ",    "{a: ",    "[a, ",
      "a: b\n", "\"\\x41\"", "'' ",     "中",         "\xff",  "\x1b[2J", "é: é\n",  "]",
      "}",      ",",         "@",       "`",          "?\n",   ":\n",     "-\n",     "a: [\n",
      "{?",     "[?:",       "a:\n ",   "- |\n  x\n", "\r",    "\r\n",    "\"a\": ", "{\"a\":1,",
      "a: {",   "- &a b\n",  "x: *a\n", "~,"};
  for (const std::string& part : parts) {
    files.emplace_back("flood of " + printable(part), repeated(part, kMebibyte / 8));
    files.emplace_back("brackets around " + printable(part), "[" + repeated(part, 20'000) + "]");
    files.emplace_back("value of " + printable(part), "a: " + repeated(part, 3'000));
  }
  // The parts that were measured to cost most, up to the limit.
  for (const std::string part :
       {"- &a b\n", "- a\n", "- |\n  x\n", "a\n", "'' ", "!t ", "\"", "["}) {
    files.emplace_back("full flood of " + printable(part), repeated(part, kMebibyte - 1));
  }
  return files;
}

std::vector<File> structures() {
  std::string indented;
  std::string keys;
  std::string bomb = "a0: &a0 [x,x]\n";
  for (int level = 0; level < 400; ++level) {
    indented += std::string(static_cast<std::size_t>(level), ' ') + "a:\n";
    bomb += "a" + std::to_string(level + 1) + ": &a" + std::to_string(level + 1) + " [*a" +
            std::to_string(level) + ",*a" + std::to_string(level) + "]\n";
  }
  for (int key = 0; key < 90'000; ++key) {
    keys += "k" + std::to_string(key) + ": 1\n";
  }
  return {{"deep block maps", indented},
          {"alias bomb", bomb},
          {"too many keys", keys},
          {"same key again and again", repeated("a: 1\n", 5'000)},
          {"90,000 items in a flow list", "[" + repeated("a,", 180'000) + "a]"},
          {"90,000 items in a block list", repeated("- a\n", 360'000)},
          {"pairs up to the limit", "{a: [" + repeated("{b: 1},", 200'000) + "]}"},
          {"a scalar of a mebibyte", "a: \"" + std::string(kMebibyte - 10, 'x') + "\""},
          {"a plain scalar of a mebibyte", "a: " + std::string(kMebibyte - 10, 'x')},
          {"a key of a mebibyte", std::string(kMebibyte - 10, 'k') + ": 1"},
          {"a folded scalar of a mebibyte", "a: >\n" + repeated("  x\n", kMebibyte - 10)},
          {"more than a mebibyte", std::string(kMebibyte + 1, 'a')},
          {"UTF-16",
           std::string("\xff\xfe"
                       "a\0:\0 \0"
                       "1\0",
                       10)},
          {"UTF-32", std::string("\xff\xfe\0\0a\0\0\0", 8)},
          {"NUL first", std::string("\0a: 1", 5)},
          {"only a byte order mark", "\xEF\xBB\xBF"},
          {"recursive anchor", "&a [*a]"},
          {"recursive key", "&a {*a : 1}"},
          {"anchor redefined", "[&a 1, &a 2, *a]"},
          {"tag handle", "%TAG ! tag:x,2000:\n---\na: !x 1"},
          {"binary",
           repeated(std::string("\x7f"
                                "ELF\x02\x01\x01\0\0\x80\xfe",
                                11),
                    4'096)}};
}

const std::vector<File>& corpus() {
  static const std::vector<File> kFiles = [] {
    std::vector<File> files = floods();
    for (File& file : structures()) {
      files.push_back(std::move(file));
    }
    return files;
  }();
  return kFiles;
}

bool is_printable(std::string_view text) {
  while (!text.empty()) {
    const CodePoint point = first_code_point(text);
    if (!point.valid || is_control(point.value) || point.value == '\r') {
      return false;
    }
    text.remove_prefix(point.length);
  }
  return true;
}

TEST(Hostile, CorpusHasAtLeastAHundredFiles) {
  EXPECT_GE(corpus().size(), 100U);
}

TEST(Hostile, EveryFileEndsSoonAndWithinBounds) {
  for (const auto& [name, text] : corpus()) {
    const auto source = std::make_shared<Source>(Source{name, text});
    reset_heap_peak();
    const std::size_t before = heap_use().bytes;
    const std::clock_t start = std::clock();
    Diagnostics diagnostics;
    const ScenarioTree tree = load_scenario(source, {}, diagnostics);
    const std::string told = render(diagnostics);
    const double seconds = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
    EXPECT_LT(seconds, kProcessorSecondsMax) << name;
    const std::size_t bytes = heap_use().bytes_peak - before;
    EXPECT_LT(bytes, kMemoryMax) << name;
    EXPECT_TRUE(is_printable(told)) << name;
    EXPECT_LT(told.size(), 100'000U) << name;
    if (std::getenv("NAPKIN_HOSTILE_REPORT") != nullptr) {
      std::printf("%6.1f ms %6.1f MiB %s\n",
                  seconds * 1e3,
                  static_cast<double>(bytes) / kMebibyte,
                  name.c_str());
    }
  }
}

TEST(Hostile, AMistakenFileIsRefusedWithItsReason) {
  const std::map<std::string, std::string> reasons = {
      {"deep block maps", "more than 32 levels deep"},
      {"alias bomb", "the aliases (*) make the scenario too large"},
      {"too many keys", "more than 1024 keys in one map"},
      {"same key again and again", "duplicate key"},
      {"90,000 items in a flow list", "a scenario is a map of keys"},
      {"90,000 items in a block list", "a scenario is a map of keys"},
      {"pairs up to the limit", "a closing bracket without an opening one"},
      {"a scalar of a mebibyte", "at most 4096 bytes"},
      {"a plain scalar of a mebibyte", "at most 4096 bytes"},
      {"a key of a mebibyte", "unexpected"},
      {"a folded scalar of a mebibyte", "at most 4096 bytes"},
      {"more than a mebibyte", "at most 1048576 bytes"},
      {"UTF-16", "UTF-8"},
      {"UTF-32", "UTF-8"},
      {"NUL first", "UTF-8"},
      {"only a byte order mark", "the scenario is empty"},
      {"recursive anchor", "cannot be inside the value that it repeats"},
      {"recursive key", "cannot be inside the value that it repeats"},
      {"anchor redefined", "a scenario is a map of keys"},
      {"tag handle", "tags (!) are not supported"},
      {"binary", "control character"}};
  for (const auto& [name, text] : structures()) {
    Diagnostics diagnostics;
    const ScenarioTree tree =
        load_scenario(std::make_shared<Source>(Source{name, text}), {}, diagnostics);
    EXPECT_THAT(render(diagnostics), testing::HasSubstr(reasons.at(name))) << name;
    EXPECT_FALSE(static_cast<bool>(tree.root)) << name;
  }
}

// Text that is nearly YAML: its special characters, in any order.
rc::Gen<std::string> yaml_like() {
  const auto part = rc::gen::element<std::string>("a",
                                                  "b",
                                                  ": ",
                                                  "- ",
                                                  "\n",
                                                  "  ",
                                                  "{",
                                                  "}",
                                                  "[",
                                                  "]",
                                                  ", ",
                                                  "'",
                                                  "\"",
                                                  "#",
                                                  "&x ",
                                                  "*x",
                                                  "!t ",
                                                  "|",
                                                  ">",
                                                  "?",
                                                  "---",
                                                  "5ms",
                                                  "{p}",
                                                  "params",
                                                  "extends",
                                                  "workload",
                                                  "~",
                                                  "\\",
                                                  "\t",
                                                  "中",
                                                  "\x1b",
                                                  "\xff",
                                                  "%",
                                                  "<<");
  return rc::gen::map(rc::gen::container<std::vector<std::string>>(part),
                      [](const std::vector<std::string>& parts) {
                        std::string text;
                        for (const std::string& each : parts) {
                          text += each;
                        }
                        return text;
                      });
}

RC_GTEST_PROP(Hostile, AnyTextGivesATreeOrMistakes, ()) {
  const std::string text = *yaml_like();
  Diagnostics diagnostics;
  const ScenarioTree tree =
      load_scenario(std::make_shared<Source>(Source{"any", text}), {}, diagnostics);
  RC_ASSERT((!diagnostics.empty() || tree.root));
  RC_ASSERT(is_printable(render(diagnostics)));
}

RC_GTEST_PROP(Hostile, AnyNodeIsReadOrRefusedByEveryReader, ()) {
  const std::string text = *yaml_like();
  Diagnostics diagnostics;
  const Node node = load_text(std::make_shared<Source>(Source{"any", text}), diagnostics);
  Diagnostics reading;
  const bool is_law = read_law(node, QuantityKind::kDuration, reading).has_value();
  RC_ASSERT(is_law == reading.empty());
  Diagnostics expecting;
  const bool is_expectation = read_expectation(node, expecting).has_value();
  RC_ASSERT(is_expectation == expecting.empty());
  RC_ASSERT(is_printable(render(reading) + render(expecting)));
}

}  // namespace
}  // namespace napkin
