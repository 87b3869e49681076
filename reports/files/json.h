#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace napkin::reports {

/// A JSON value to be written. Equal values give equal bytes: names are sorted, 64-bit integers are
/// exact, and doubles use the shortest text that reads back as the same number. Infinity and NaN
/// become null.
class Json {
 public:
  using Array = std::vector<Json>;
  using Object = std::map<std::string, Json, std::less<>>;

  // Implicit on purpose, so that code for a document looks like the resulting JSON.
  // NOLINTBEGIN(google-explicit-constructor)
  Json() = default;  // null

  Json(bool value) : value_(value) {}

  Json(int value) : value_(std::int64_t{value}) {}

  Json(unsigned value) : value_(std::uint64_t{value}) {}

  Json(std::int64_t value) : value_(value) {}

  Json(std::uint64_t value) : value_(value) {}

  Json(double value) : value_(value) {}

  Json(const char* value) : value_(std::string(value)) {}

  Json(std::string_view value) : value_(std::string(value)) {}

  Json(std::string value) : value_(std::move(value)) {}

  Json(Array value) : value_(std::move(value)) {}

  Json(Object value) : value_(std::move(value)) {}

  /// Null without a value.
  template <class T>
  Json(const std::optional<T>& value) : Json(value ? Json(*value) : Json()) {}

  /// An array.
  template <class T>
  Json(const std::vector<T>& values) : value_(Array(values.begin(), values.end())) {}

  // NOLINTEND(google-explicit-constructor)

  /// Indented by two spaces. Arrays without nested arrays or objects take one line. No line feed at
  /// the end.
  [[nodiscard]] std::string pretty() const;

  /// Sets a member. Requires: it is an object.
  void set(const std::string& name, Json value) {
    std::get<Object>(value_)[name] = std::move(value);
  }

  /// On one line, without spaces.
  [[nodiscard]] std::string compact() const;

 private:
  struct Style;

  void write(std::string& out, const Style& style, std::size_t depth) const;
  static void write_array(std::string& out,
                          const Array& array,
                          const Style& style,
                          std::size_t depth);
  static void write_object(std::string& out,
                           const Object& object,
                           const Style& style,
                           std::size_t depth);
  [[nodiscard]] bool is_container() const;

  std::
      variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string, Array, Object>
          value_;
};

}  // namespace napkin::reports
