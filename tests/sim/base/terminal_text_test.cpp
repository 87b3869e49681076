#include "sim/base/terminal_text.h"

#include <string>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "tests/hostile_texts.h"

namespace napkin {
namespace {

bool is_harmless(const std::string& text) {
  for (std::size_t position = 0; position < text.size();) {
    const CodePoint character = first_code_point(text.substr(position));
    const char32_t code = character.value;
    const bool is_control = code < 0x20 || (code >= 0x7F && code <= 0x9F);
    const bool turns = (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069) ||
                       code == 0x200E || code == 0x200F || code == 0x061C;
    const bool breaks = code == 0x2028 || code == 0x2029;
    if (!character.valid || is_control || turns || breaks) {
      return false;
    }
    position += character.length;
  }
  return true;
}

TEST(PrintableText, KeepsOrdinaryTextOfAnyLanguage) {
  for (const std::string text : {"p99(send) < 200ms", "Größe", "漢字", "😀", "back\\slash"}) {
    EXPECT_EQ(printable(text), text);
  }
}

TEST(PrintableText, WritesControlsAsNumbers) {
  EXPECT_EQ(printable("\x1b[31m"), "\\x1b[31m");
  EXPECT_EQ(printable("a\nb\x7F"), "a\\x0ab\\x7f");
  EXPECT_EQ(printable("\xC2\x9B"), "\\x9b");
  EXPECT_EQ(printable("\xE2\x80\xAE"), "\\u{202e}");
  EXPECT_EQ(printable("\xE2\x80\xA8"), "\\u{2028}");
  EXPECT_EQ(printable("\xFF"), "\\xff");
}

TEST(PrintableText, DisarmsTheHostileTexts) {
  for (const std::string& text : hostile_texts()) {
    EXPECT_TRUE(is_harmless(printable(text))) << printable(text);
  }
}

RC_GTEST_PROP(PrintableText, DisarmsAnyBytes, (const std::string& bytes)) {
  RC_ASSERT(is_harmless(printable(bytes)));
}

TEST(DisplayWidth, CountsColumnsRatherThanBytes) {
  EXPECT_EQ(columns_of("abc"), 3u);
  EXPECT_EQ(columns_of("Größe"), 5u);
  EXPECT_EQ(columns_of("漢字"), 4u);
  EXPECT_EQ(columns_of("😀"), 2u);
  EXPECT_EQ(columns_of("e\xCC\x81"), 1u);
}

TEST(ShortenToWidth, CutsBetweenCharacters) {
  EXPECT_EQ(shorten_to_width("short", 5), "short");
  EXPECT_EQ(shorten_to_width("much too long", 8), "much ...");
  EXPECT_EQ(shorten_to_width("漢字漢字", 6), "漢...");
  EXPECT_EQ(shorten_middle("threads.shard[3].primary", 15), "thread...rimary");
}

RC_GTEST_PROP(ShortenToWidth, NeverExceedsTheWidth, (const std::string& bytes)) {
  const std::string text = printable(bytes);
  const auto width = static_cast<std::size_t>(*rc::gen::inRange(3, 20));
  RC_ASSERT(columns_of(shorten_to_width(text, width)) <= width);
  RC_ASSERT(columns_of(shorten_middle(text, width)) <= width);
}

TEST(Pad, FillsUpColumns) {
  EXPECT_EQ(pad_right("漢", 4), "漢  ");
  EXPECT_EQ(pad_right("1234", 3), "1234");
}

TEST(Wrap, BreaksAtSpaces) {
  EXPECT_EQ(wrap("one two three", 8), "one two\nthree");
  EXPECT_EQ(wrap("one two three", 8, 2), "one two\n  three");
  EXPECT_EQ(wrap(" one   two ", 8), "one two");
  EXPECT_EQ(wrap("one two three", 8, 2, 2), "one\n  two\n  three");
  EXPECT_EQ(wrap("", 8), "");
}

TEST(Wrap, ShortensAWordThatIsTooLong) {
  EXPECT_EQ(wrap("incomprehensible word", 10), "incompr...\nword");
}

TEST(Utf8, RejectsOverlongFormsAndSurrogates) {
  EXPECT_TRUE(first_code_point("€").valid);
  EXPECT_EQ(first_code_point("€").value, U'€');
  for (const std::string bytes :
       {"\xC0\x80", "\xE0\x80\x80", "\xED\xA0\x80", "\xF4\x90\x80\x80", "\x80", "\xE2\x82"}) {
    EXPECT_FALSE(first_code_point(bytes).valid);
    EXPECT_EQ(first_code_point(bytes).length, 1u);
  }
}

}  // namespace
}  // namespace napkin
