#include "import/configs/nginx_syntax.h"

#include <algorithm>
#include <utility>

namespace napkin::traced {

namespace {

constexpr int kNginxDepthMax = 16;

class NginxParser {
 public:
  NginxParser(const ConfigText& text, const Includer& include, Configuration& into)
      : text_(text), rest_(text.text), include_(include), into_(into) {}

  /// Reads up to the end of the present block, or of the text.
  void read_block(std::vector<Directive>& all, int depth) {
    Directive next;
    for (skip_space(); !rest_.empty(); skip_space()) {
      const char sign = rest_.front();
      if (sign != ';' && sign != '{' && sign != '}') {
        next.origin = next.words.empty() ? text_.origin(line_) : next.origin;
        next.words.push_back(take_word());
        continue;
      }
      rest_.remove_prefix(1);
      if (sign == '}') {
        break;
      }
      end_directive(std::exchange(next, {}), sign == '{', depth, all);
    }
    if (!next.words.empty()) {
      into_.unread.push_back(next.origin + ": the directive has no semicolon, so it is left out");
    }
  }

 private:
  void end_directive(Directive next, bool is_block, int depth, std::vector<Directive>& all) {
    const bool includes = !is_block && next.words.size() == 2 && next.name() == "include";
    if ((is_block || includes) && depth >= kNginxDepthMax) {
      into_.unread.push_back(text_.origin(line_) + ": the blocks nest too deeply to read on");
      rest_ = {};
    } else if (includes) {
      for (const ConfigText& other : include_(text_, line_, next.words[1])) {
        NginxParser(other, include_, into_).read_block(all, depth + 1);
      }
    } else {
      next.is_block = is_block;
      if (is_block) {
        read_block(next.inside, depth + 1);
      }
      if (!next.words.empty()) {
        all.push_back(std::move(next));
      }
    }
  }

  char take() {
    const char letter = rest_.front();
    rest_.remove_prefix(1);
    line_ += letter == '\n' ? 1 : 0;
    return letter;
  }

  [[nodiscard]] bool is_at_space() const {
    return static_cast<unsigned char>(rest_.front()) <= ' ';
  }

  void skip_space() {
    while (!rest_.empty() && (is_at_space() || rest_.front() == '#')) {
      if (rest_.front() == '#') {
        rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
      } else {
        take();
      }
    }
  }

  /// The braces of `${name}` belong to the word.
  std::string take_word() {
    const char quote = rest_.front() == '"' || rest_.front() == '\'' ? take() : char{0};
    std::string word;
    bool is_in_variable = false;
    while (!rest_.empty()) {
      const char next = rest_.front();
      is_in_variable = is_in_variable || (next == '{' && word.ends_with('$'));
      const bool ends =
          is_at_space() || next == ';' || ((next == '{' || next == '}') && !is_in_variable);
      if (quote == 0 && ends) {
        break;
      }
      if (take() == quote && quote != 0) {
        break;
      }
      is_in_variable = is_in_variable && next != '}';
      word += next == '\\' && !rest_.empty() ? take() : next;
    }
    return word;
  }

  const ConfigText& text_;
  std::string_view rest_;
  const Includer& include_;
  Configuration& into_;
  std::uint32_t line_ = 1;
};

}  // namespace

Directive nginx_tree(const ConfigText& text, const Includer& include, Configuration& into) {
  Directive file{.words = {"main"}, .is_block = true};
  NginxParser(text, include, into).read_block(file.inside, 0);
  return file;
}

}  // namespace napkin::traced
