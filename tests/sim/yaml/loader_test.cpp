#include "sim/yaml/loader.h"

#include <filesystem>
#include <fstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/yaml/yaml_text.h"
#include "tests/scratch_folder.h"

namespace napkin {
namespace {

using ::testing::HasSubstr;

struct Loaded {
  Node node;
  std::string messages;
};

Loaded load(std::string text, const LoadLimits& limits = {}) {
  Diagnostics diagnostics;
  Loaded loaded;
  loaded.node =
      load_text(std::make_shared<Source>(Source{"a.yaml", std::move(text)}), diagnostics, limits);
  loaded.messages = render(diagnostics);
  return loaded;
}

TEST(Loader, BuildsMapsListsAndScalarsInOrder) {
  const Loaded loaded = load("b: 1\na: [x, {c: d}]\nempty:\ntext: >\n  folded\n  text\n");
  EXPECT_EQ(loaded.messages, "");
  EXPECT_EQ(yaml_text(loaded.node),
            "{b: 1, a: [x, {c: d}], empty: null, text: \"folded text\\n\"}");
}

TEST(Loader, MarksKeysAndValuesFromOne) {
  const Node node = load("a: 1\nlist:\n  - x\n  - {deep: 'y'}\n").node;
  EXPECT_EQ(node.find("a")->mark.line, 1U);
  EXPECT_EQ(node.find("a")->mark.column, 1U);
  EXPECT_EQ(node.at("a").mark().column, 4U);
  const Node deep = node.at("list").items()[1].at("deep");
  EXPECT_EQ(deep.mark().line, 4U);
  EXPECT_EQ(deep.mark().column, 12U);
  EXPECT_EQ(deep.length(), 3U) << "with its quotes";
  EXPECT_EQ(deep.mark().file(), "a.yaml");
}

TEST(Loader, TellsQuotedFromPlain) {
  const Node node = load("{a: '5', b: 5, c: ~, d: '~', e: , f: null}").node;
  EXPECT_TRUE(node.at("a").quoted());
  EXPECT_FALSE(node.at("b").quoted());
  EXPECT_TRUE(node.at("c").is_null());
  EXPECT_FALSE(node.at("d").is_null());
  EXPECT_TRUE(node.at("e").is_null());
  EXPECT_TRUE(node.at("f").is_null());
  EXPECT_EQ(node.at("c").text(), "~");
  EXPECT_EQ(node.at("e").text(), "");
  EXPECT_EQ(node.at("f").text(), "null");
}

TEST(Loader, ReadsOverAByteOrderMarkAndCarriageReturns) {
  const Loaded loaded = load(
      "\xEF\xBB\xBF"
      "a: 1\r\nb: 2\r\n");
  EXPECT_EQ(loaded.messages, "");
  EXPECT_EQ(yaml_text(loaded.node), "{a: 1, b: 2}");
}

struct Mistake {
  std::string text;
  std::string place;
  std::string explained;
};

class LoaderMistake : public ::testing::TestWithParam<Mistake> {};

TEST_P(LoaderMistake, IsToldInGoodWords) {
  const std::string messages = load(GetParam().text).messages;
  EXPECT_THAT(messages, HasSubstr("a.yaml" + GetParam().place + ": error: "));
  EXPECT_THAT(messages, HasSubstr(GetParam().explained));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    LoaderMistake,
    ::testing::Values(
        Mistake{"", ":1:1", "the scenario is empty"},
        Mistake{"# only a comment\n", ":1:1", "the scenario is empty"},
        Mistake{"---\n", ":1:1", "the scenario is empty"},
        Mistake{"```yaml\na: 1\n```\n", ":1:1", "a fence of Markdown"},
        Mistake{"a:\u00a01\nb: 2\n", ":1:3", "a no-break space"},
        Mistake{"a: &a [*a]", ":1:8", "inside the value that it repeats"},
        Mistake{"a: *unknown", ":1:4", "has no anchor (&)"},
        Mistake{"a: !!str 1", ":1:4", "tags (!)"},
        Mistake{"a: !!python/object/apply:os.system [x]", ":1:4", "tags (!)"},
        Mistake{"%YAML 1.2\n---\na: 1\n--- \nb: 1", ":4:1", "a second document"},
        Mistake{"a: 1\n---\nb: 2", ":2:1", "a second document"},
        Mistake{"{a: 1} xyz", ":1:8", "text after the end"},
        Mistake{"{<<: 1}", ":1:2", "needs a map"},
        Mistake{"a: 1\nb: 2\na: 3", ":3:1", "first used in line 1"},
        Mistake{"{: 1}", ":1:2", "a key is empty"},
        Mistake{"{'': 1}", ":1:2", "a key is empty"},
        Mistake{"? [a]\n: 1", ":1:3", "expected a word as key"},
        Mistake{"a: \xff", ":1:4", "in UTF-8, found the byte \\xff"},
        Mistake{"a: \x1b[2J", ":1:4", "the control character \\x1b"},
        Mistake{std::string("a: \0b", 5), ":1:4", "save the file as UTF-8"},
        Mistake{"a: \"\\e[2J\"", ":1:4", "a control character is not allowed in a value"},
        Mistake{"a: \"\\u202e\"", ":1:4", "a control character is not allowed in a value"},
        Mistake{"a: \xe2\x80\xae", ":1:4", "the control character \\u{202e}"},
        Mistake{"a:\n\tb: 1", ":2:3", "indent with spaces"},
        Mistake{"a: [1, 2", ":1:4", "a [ is not closed"},
        Mistake{"a: {b: 1", ":1:4", "a { is not closed"},
        Mistake{"a: 1]\nb: ]", ":2:4", "closing bracket without"},
        Mistake{"a: \"x", ":1:6", "a quotation mark is not closed"},
        Mistake{"a: b: c", ":1:5", "unexpected \":\""},
        Mistake{"a:\n  web\n    kind: b", ":2:3", "\"web\" has no colon"},
        Mistake{"a: {b: 1}\nc\n  - d: 1", ":2:1", "write c:"},
        Mistake{"{at: 2s, kill: web[0]}", ":1:16", "write \"web[0]\""},
        Mistake{"x: {side: [rows.shard[*].primary, b]}", ":1:12", "\"rows.shard[*].primary\""},
        Mistake{"{measure: p99(web[0]), b: 1}", ":1:11", "write \"p99(web[0])\""},
        Mistake{"a: @x", ":1:4", "quote the value"},
        Mistake{"a: \"\\q\"", ":1:7", "an unknown escape"},
        Mistake{"{keys: zipf(0.99, 1M)}", ":1:8", "quote the whole value"},
        Mistake{"- a\nb: 1", ":2:1", "check the indentation"},
        Mistake{",", ":1:1", ""}));

TEST(Loader, TellsSeveralMistakesOfOneFile) {
  const std::string messages = load("a: !x 1\na: 2\nb: !t 3\n").messages;
  EXPECT_THAT(messages, HasSubstr("a.yaml:1:4"));
  EXPECT_THAT(messages, HasSubstr("a.yaml:2:1"));
  EXPECT_THAT(messages, HasSubstr("a.yaml:3:4"));
}

TEST(Loader, KeepsANumberWithACommaTogetherWithinBraces) {
  // YAML ends the value at the comma; the reader of the value then reports the whole number.
  EXPECT_EQ(yaml_text(load("{rate: 3,000/s, b: 1}").node), "{rate: \"3,000/s\", b: 1}");
  EXPECT_EQ(yaml_text(load("{rate: 1,000,000, b: 1}").node), "{rate: \"1,000,000\", b: 1}");
}

TEST(Loader, AllowsParenthesesOutsideOfBrackets) {
  EXPECT_EQ(load("about: see a) and (b\nexpect:\n  - p99(x, 1s..2s) < 3ms\n").messages, "");
}

TEST(Loader, HoldsEveryLimit) {
  EXPECT_THAT(load(std::string(2'000, ' '), {.file_bytes_max = 1'999}).messages,
              HasSubstr("has 2000 bytes"));
  EXPECT_THAT(load("[[[1]]]", {.depth_max = 2}).messages, HasSubstr("more than 2 levels deep"));
  EXPECT_EQ(load("[[[1]]]", {.depth_max = 3}).messages, "");
  EXPECT_THAT(load("[1, 2, 3]", {.nodes_max = 3}).messages, HasSubstr("more than 3 nodes"));
  EXPECT_THAT(load("- 1\n- 2\n- 3\n", {.nodes_max = 3}).messages, HasSubstr("more than 3 nodes"));
  EXPECT_EQ(load("[1, 2, 3]", {.nodes_max = 4}).messages, "");
  EXPECT_THAT(load("{a: 1, b: 2}", {.keys_max = 1}).messages, HasSubstr("more than 1 keys"));
  EXPECT_THAT(load("a: abc", {.scalar_bytes_max = 2}).messages, HasSubstr("a value of 3 bytes"));
  EXPECT_THAT(load("abc: a", {.key_bytes_max = 2}).messages, HasSubstr("a key of 3 bytes"));
}

TEST(Loader, SaysWhyAFileCannotBeRead) {
  Diagnostics diagnostics;
  EXPECT_FALSE(load_file("/nowhere/a.yaml", diagnostics));
  EXPECT_FALSE(load_file("/", diagnostics));
  EXPECT_THAT(render(diagnostics),
              HasSubstr("/nowhere/a.yaml: error: cannot be read: No such file"));
  EXPECT_THAT(render(diagnostics), HasSubstr("found a folder"));
}

TEST(Loader, NamesTheFileThatWasProbablyMeant) {
  const ScratchFolder scratch;
  const std::filesystem::path folder = scratch.path() / "loader_test_chat";
  std::filesystem::create_directories(folder);
  std::ofstream(folder / "peak.yaml") << "a: 1\n";
  std::ofstream(folder / "peek.txt") << "no scenario\n";
  const auto told = [](const std::filesystem::path& path) {
    Diagnostics diagnostics;
    EXPECT_FALSE(load_file(path, diagnostics));
    return render(diagnostics);
  };
  EXPECT_THAT(told(folder / "peek.yaml"), HasSubstr("did you mean \"peak.yaml\"?"));
  EXPECT_THAT(told(folder / "something_else.yaml"), HasSubstr("one of: peak.yaml"));
  const std::filesystem::path mistyped = folder.parent_path() / "loader_test_caht" / "peak.yaml";
  EXPECT_THAT(told(mistyped), HasSubstr("did you mean \"loader_test_chat\"?"));
  EXPECT_THAT(told("/nowhere/peak.yaml"), Not(HasSubstr("one of")));
}

TEST(Loader, ReadsAFile) {
  const ScratchFolder scratch;
  const std::filesystem::path path = scratch.path() / "base.yaml";
  std::ofstream(path) << "napkin: 1\na: 1\n";
  Diagnostics diagnostics;
  const Node node = load_file(path, diagnostics, Origin::kBase);
  EXPECT_EQ(yaml_text(node), "{napkin: 1, a: 1}");
  EXPECT_EQ(node.at("a").mark().origin(), Origin::kBase);
}

TEST(Loader, ReadsTheEncodingThatAByteOrderMarkNames) {
  const ScratchFolder scratch;
  const std::filesystem::path path = scratch.path() / "a.yaml";
  std::ofstream(path) << std::string("\xFE\xFF\0k\0:\0 \0\xE9", 10);
  Diagnostics diagnostics;
  EXPECT_EQ(load_file(path, diagnostics).at("k").text(), "é");
}

// An untrusted author chooses the file that a scenario extends. So the messages must not show the
// content of a file with passwords.
TEST(Loader, DoesNotQuoteABaseThatIsNoScenario) {
  const ScratchFolder scratch;
  const std::filesystem::path path = scratch.path() / "secrets.yaml";
  std::ofstream(path) << "password: [s3cret\n";
  Diagnostics diagnostics;
  EXPECT_FALSE(load_file(path, diagnostics, Origin::kBase));
  EXPECT_THAT(render(diagnostics), HasSubstr("this is not a scenario"));
  EXPECT_THAT(render(diagnostics), Not(HasSubstr("s3cret")));
}

}  // namespace
}  // namespace napkin
