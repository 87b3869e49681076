// The syntax of nginx: directives that end with a semicolon, and blocks in braces.
#pragma once

#include <string>
#include <vector>

#include "import/configs/configuration.h"

namespace napkin::traced {

struct Directive {
  std::vector<std::string> words{};  ///< at least its name
  std::string origin{};
  bool is_block = false;
  std::vector<Directive> inside{};

  [[nodiscard]] const std::string& name() const { return words.front(); }
};

/// The block around a whole file, with its includes. Notes in `into` what it cannot read.
[[nodiscard]] Directive nginx_tree(const ConfigText& text,
                                   const Includer& include,
                                   Configuration& into);

}  // namespace napkin::traced
