#pragma once

namespace napkin {

/// How the value in a long run may differ from a calculated one.
struct Leeway {
  bool may_be_more = false;
  bool may_be_less = false;

  [[nodiscard]] bool is_exact() const { return !may_be_more && !may_be_less; }

  /// The bound of a value that falls when this one rises.
  [[nodiscard]] Leeway opposite() const { return {may_be_less, may_be_more}; }

  Leeway& operator|=(Leeway other) {
    may_be_more = may_be_more || other.may_be_more;
    may_be_less = may_be_less || other.may_be_less;
    return *this;
  }

  friend Leeway operator|(Leeway one, Leeway other) { return one |= other; }

  friend bool operator==(Leeway, Leeway) = default;
};

}  // namespace napkin
