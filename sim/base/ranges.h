#pragma once

#include <algorithm>
#include <functional>
#include <ranges>
#include <type_traits>
#include <utility>
#include <vector>

namespace napkin {

/// The projection of each element, in their order: `collected(parts, &Part::name)`.
template <class Range, class Projection>
[[nodiscard]] auto collected(const Range& range, Projection projection) {
  using Element = std::ranges::range_reference_t<const Range>;
  std::vector<std::decay_t<std::invoke_result_t<Projection&, Element>>> values;
  for (const auto& element : range) {
    values.push_back(std::invoke(projection, element));
  }
  return values;
}

/// The elements of both lists.
template <class Element>
[[nodiscard]] std::vector<Element> joined(std::vector<Element> first,
                                          const std::vector<Element>& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

/// The first element whose projection equals `value`; null if there is none.
/// This is a loop because the concepts of `std::ranges::find` take the compiler a tenth of a second
/// for each combination of types, and the program has hundreds of them.
template <class Range, class Value, class Projection = std::identity>
[[nodiscard]] auto* find_in(Range& range, const Value& value, Projection projection = {}) {
  for (auto& element : range) {
    if (std::invoke(projection, element) == value) {
      return &element;
    }
  }
  return decltype(&*std::begin(range)){};
}

/// Adds `value` at the end, unless the list has it.
template <class Element, class Value>
void add_once(std::vector<Element>& list, Value&& value) {
  if (find_in(list, value) == nullptr) {
    list.emplace_back(std::forward<Value>(value));
  }
}

}  // namespace napkin
