#include "sim/table/json_stream.h"

#include <algorithm>
#include <cmath>
#include <istream>
#include <sstream>
#include <streambuf>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/base/encoding.h"
#include "sim/base/parse_number.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"

namespace napkin {

namespace {

constexpr std::size_t kJsonDepthMax = 64;
constexpr std::size_t kJsonValuesMax = 5'000'000;

/// The decoded text of a file, with the place of its next character.
class CountingBuffer final : public std::streambuf {
 public:
  explicit CountingBuffer(TextLines& text) : text_(text) {}

  [[nodiscard]] bool has_ended() const { return has_ended_; }

  /// The characters that are decoded and not read yet.
  [[nodiscard]] std::string_view ahead() const { return {gptr(), egptr()}; }

  [[nodiscard]] std::uint32_t line() const { return after({eback(), gptr()}).first; }

  [[nodiscard]] JsonMistake mistake(std::string message, std::string hint) const {
    const auto [row, column] = after({eback(), gptr()});
    return {{row, std::max(column, 1U), std::move(message), std::move(hint)}};
  }

 protected:
  int_type underflow() override {
    before_ = after(block_);
    block_.clear();
    while (block_.empty() && !has_ended_) {
      has_ended_ = !text_.next_block(block_);
    }
    setg(block_.data(), block_.data(), block_.data() + block_.size());
    return block_.empty() ? traits_type::eof() : traits_type::to_int_type(block_.front());
  }

 private:
  using LineAndColumn = std::pair<std::uint32_t, std::uint32_t>;

  [[nodiscard]] LineAndColumn after(std::string_view text) const {
    const auto lines = static_cast<std::uint32_t>(std::ranges::count(text, '\n'));
    const auto rest = static_cast<std::uint32_t>(text.size() - (text.rfind('\n') + 1));
    return {before_.first + lines, (lines == 0 ? before_.second : 0) + rest};
  }

  TextLines& text_;
  std::string block_;
  LineAndColumn before_{1, 0};  // of the start of the block
  bool has_ended_ = false;
};

/// Builds the tree from the events of the parser.
class JsonEvents final : public nlohmann::json_sax<nlohmann::json> {
 public:
  explicit JsonEvents(const JsonTaker& take) : take_(take) {}

  [[nodiscard]] const std::string& mistake() const { return mistake_; }

  /// The cause of the mistake, if it is a byte that is not UTF-8.
  [[nodiscard]] std::optional<char> other_byte() const { return other_byte_; }

  bool null() override { return add({}); }

  bool boolean(bool value) override { return add(value ? "true" : "false"); }

  bool number_integer(number_integer_t value) override { return add(std::to_string(value)); }

  bool number_unsigned(number_unsigned_t value) override { return add(std::to_string(value)); }

  bool number_float(number_float_t, const string_t& text) override { return add(text); }

  bool string(string_t& text) override { return add(text); }

  bool binary(binary_t&) override { return add({}); }

  bool key(string_t& name) override {
    key_ = name;
    return true;
  }

  bool start_object(std::size_t) override { return open(false); }

  bool start_array(std::size_t) override { return open(true); }

  bool end_object() override { return close(); }

  bool end_array() override { return close(); }

  bool parse_error(std::size_t,
                   const std::string& token,
                   const nlohmann::json::exception& error) override {
    mistake_ = "invalid JSON";
    const std::size_t at = find_not_utf8(token);
    if (token.ends_with("<U+0000>")) {
      other_byte_ = '\0';
    } else if (at != token.npos && std::string_view(error.what()).contains("ill-formed UTF-8")) {
      other_byte_ = token[at];
    }
    return false;
  }

 private:
  struct Open {
    JsonValue value;
    std::size_t values_before = 0;
  };

  bool count() {
    if (++values_ > kJsonValuesMax) {
      mistake_ = "more than 5M values of another kind";
    }
    return values_ <= kJsonValuesMax;
  }

  bool add(std::string text) {
    open_.back().value.members.push_back({std::exchange(key_, {}), std::move(text)});
    return count();
  }

  bool open(bool is_list) {
    if (open_.size() == kJsonDepthMax) {
      mistake_ = "more than 64 levels of brackets";
      return false;
    }
    open_.push_back({{.key = std::exchange(key_, {}), .is_list = is_list}, values_});
    return count();
  }

  bool close() {
    Open closed = std::move(open_.back());
    open_.pop_back();
    const bool is_offered = !closed.value.is_list && (open_.empty() || open_.back().value.is_list);
    const std::string_view list = open_.empty() ? std::string_view() : open_.back().value.key;
    if ((is_offered && take_(closed.value, list)) || open_.empty()) {
      values_ = closed.values_before;
    } else {
      open_.back().value.members.push_back(std::move(closed.value));
    }
    return true;
  }

  const JsonTaker& take_;
  std::vector<Open> open_;
  std::string key_;
  std::size_t values_ = 0;  // in the tree
  std::string mistake_;
  std::optional<char> other_byte_;
};

/// Names the kind of a file that does not start like JSON.
[[noreturn]] void refuse_other_text(const CountingBuffer& place,
                                    std::string_view expected,
                                    std::string_view start) {
  const auto has = [start](std::string_view part) { return start.find(part) != start.npos; };
  const bool is_binary =
      std::ranges::any_of(start, [](char byte) { return static_cast<unsigned char>(byte) < 9; });
  const std::string_view found = is_binary            ? "binary data"
                                 : has("apiVersion:") ? "Kubernetes manifests"
                                 : has("services:")   ? "a Compose file"
                                                      : "text that is not JSON";
  const bool is_manifest = !is_binary && (has("apiVersion:") || has("services:"));
  throw place.mistake(fmt::format("expected {}, found {}", expected, found),
                      is_binary     ? "export as JSON, not as protobuf, and save the file as UTF-8"
                      : is_manifest ? "pass this file with --facts"
                                    : "");
}

std::optional<std::uint32_t> read_documents(std::string_view expected,
                                            const JsonTaker& take,
                                            CountingBuffer& buffer) {
  constexpr std::string_view kBetween = " \t\r\n\xEF\xBB\xBF";  // with a byte order mark
  std::istream stream(&buffer);
  for (bool is_first = true;; is_first = false) {
    while (buffer.sgetc() != EOF && kBetween.find(buffer.ahead().front()) != kBetween.npos) {
      buffer.sbumpc();
    }
    if (buffer.sgetc() == EOF) {
      return std::nullopt;
    }
    if (buffer.sgetc() != '{' && buffer.sgetc() != '[') {
      refuse_other_text(buffer, expected, buffer.ahead());
    }
    JsonEvents events(take);
    if (nlohmann::json::sax_parse(stream, &events, nlohmann::json::input_format_t::json, false)) {
      continue;
    }
    if (buffer.has_ended() && !is_first) {
      return buffer.line();
    }
    if (const std::optional<char> byte = events.other_byte(); byte && !buffer.has_ended()) {
      throw buffer.mistake(not_utf8_message(*byte), kSaveAsUtf8);
    }
    throw buffer.mistake(fmt::format("expected {}, found {}",
                                     expected,
                                     buffer.has_ended() ? "the end of the file" : events.mistake()),
                         buffer.has_ended() ? "the file is incomplete; copy it again" : "");
  }
}

/// The parser takes only UTF-8. This noncharacter carries another byte through it.
constexpr std::string_view kOtherByte = "\uFFFF";

/// `others` are the bytes that `kOtherByte` has replaced; each text takes its own from the front.
void restore_bytes(JsonValue& value, std::string_view& others) {
  for (std::string* const text : {&value.key, &value.text}) {
    for (std::size_t at = 0; !others.empty() && (at = text->find(kOtherByte, at)) != text->npos;) {
      text->replace(at++, kOtherByte.size(), 1, others.front());
      others.remove_prefix(1);
    }
  }
  for (JsonValue& member : value.members) {
    restore_bytes(member, others);
  }
}

}  // namespace

const JsonValue* JsonValue::find(std::string_view name) const {
  for (const JsonValue& member : members) {
    if (member.key == name) {
      return &member;
    }
  }
  return nullptr;
}

const JsonValue& JsonValue::operator[](std::string_view name) const {
  static const JsonValue kAbsent;
  const JsonValue* const found = find(name);
  return found == nullptr ? kAbsent : *found;
}

std::optional<double> JsonValue::number() const {
  const std::optional<double> read = parse_number<double>(text);
  return read && std::isfinite(*read) ? read : std::nullopt;
}

std::optional<std::uint32_t> read_json(std::istream& input,
                                       std::string_view expected,
                                       const JsonTaker& take) {
  TextLines text(input);
  CountingBuffer buffer(text);
  return read_documents(expected, take, buffer);
}

std::optional<JsonValue> parse_json_object(std::string_view text) {
  std::optional<JsonValue> last;
  const JsonTaker take = [&last](const JsonValue& object, std::string_view) {
    last = object;
    return false;
  };
  JsonEvents events(take);
  std::string json;
  std::string others;
  for (std::size_t at = 0; (at = find_not_utf8(text)) != text.npos; text.remove_prefix(at + 1)) {
    json.append(text.substr(0, at)).append(kOtherByte);
    others += text[at];
  }
  std::istringstream input(std::move(json.append(text)));
  if (input.peek() != '{' || !nlohmann::json::sax_parse(input, &events)) {
    return std::nullopt;
  }
  if (std::string_view rest = others; last && !rest.empty()) {
    restore_bytes(*last, rest);
  }
  return last;
}

}  // namespace napkin
