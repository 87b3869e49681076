#include "sim/schema/declaration.h"

#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"

namespace napkin {

KeyBuilder& KeyBuilder::required() {
  key_.required = true;
  key_.optional = false;
  return *this;
}

KeyBuilder& KeyBuilder::optional() {
  key_.optional = true;
  return *this;
}

KeyBuilder& KeyBuilder::otherwise(std::string_view text) {
  key_.default_text = text;
  return *this;
}

KeyBuilder& KeyBuilder::unless(std::string_view other_key) {
  key_.replaced_by = other_key;
  return *this;
}

KeyBuilder& KeyBuilder::acts_with(std::string other_key, std::vector<std::string> values) {
  key_.conditions.push_back({std::move(other_key), std::move(values), true});
  return *this;
}

KeyBuilder& KeyBuilder::acts_unless(std::string other_key, std::vector<std::string> values) {
  key_.conditions.push_back({std::move(other_key), std::move(values), false});
  return *this;
}

KeyBuilder& KeyBuilder::except_with(std::string other_key, std::string value) {
  key_.conditions.back().except_key = std::move(other_key);
  key_.conditions.back().except_value = std::move(value);
  return *this;
}

KeyBuilder& KeyBuilder::help(std::string_view text) {
  key_.help = text;
  return *this;
}

KeyBuilder& KeyBuilder::scales_as(Scaling scaling) {
  key_.scaling = scaling;
  return *this;
}

KeyBuilder& KeyBuilder::role(KeyRole stated) {
  key_.role = stated;
  return *this;
}

KeyBuilder& KeyBuilder::at_least(std::string_view text) {
  set_lower(key_.value, text, true);
  return *this;
}

KeyBuilder& KeyBuilder::more_than(std::string_view text) {
  set_lower(key_.value, text, false);
  return *this;
}

KeyBuilder& KeyBuilder::at_most(std::string_view text) {
  set_upper(key_.value, text, true);
  return *this;
}

KeyBuilder& KeyBuilder::less_than(std::string_view text) {
  set_upper(key_.value, text, false);
  return *this;
}

void KeyPlaces::error(std::string_view key, std::string message, std::string hint) const {
  const Node value = node_.at(key);
  context_.diagnostics.error(value ? value : node_, std::move(message), std::move(hint));
}

void KeyPlaces::conflict(std::string message, FittingTime first, FittingTime second) const {
  const auto is_written = [this](std::string_view key) {
    return given(key) && node_.at(key).mark().origin() != Origin::kProduct;
  };
  if (!is_written(first.key) && is_written(second.key)) {
    std::swap(first, second);
  }
  const std::string_view place = is_written(first.key) ? first.key : "like";
  std::vector<std::string> corrections;
  for (const auto& [key, time] : {first, second}) {
    // A setting of a product may stand for the key, so the correction at the place names no key.
    if (time > Duration::zero()) {
      corrections.push_back(key == place ? format_quantity(time) + " here"
                                         : fmt::format("{}: {}", key, format_quantity(time)));
    }
  }
  error(place, std::move(message), fmt::format("write {}", fmt::join(corrections, ", or ")));
}

void KeyPlaces::warn_if_overridden(std::string_view key,
                                   const Node& by,
                                   std::string_view name) const {
  const NodeEntry* const entry = node_.find(key);
  if (entry != nullptr && by && entry->value.mark().origin() != Origin::kProduct &&
      entry->value.text() != by.text()) {
    context_.diagnostics.warn(
        *entry, entry->key + " has no effect, because " + std::string(name) + " overrides it");
  }
}

void KeyPlaces::error_at(const Node& value, std::string message, std::string hint) const {
  context_.diagnostics.error(value, std::move(message), std::move(hint));
}

void check_declaration(const DeclarationInfo& declaration) {
  const std::vector<std::string> mistakes = mistakes_of(declaration);
  if (!mistakes.empty()) {
    throw std::logic_error(fmt::format("declaration: {}", fmt::join(mistakes, "; ")));
  }
}

}  // namespace napkin
