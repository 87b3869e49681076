#include "sim/component/component_kind.h"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string>

#include "sim/scenario/product.h"

namespace napkin {

namespace {

std::map<std::string, ComponentKind, std::less<>>& kinds() {
  // Complete before main() and constant afterwards: which kinds are linked, not the state of a run.
  static std::map<std::string, ComponentKind, std::less<>> registered;
  return registered;
}

}  // namespace

void ComponentKinds::add(ComponentKind kind) {
  const std::string name = kind.name;
  if (!kinds().emplace(name, std::move(kind)).second) {
    throw std::logic_error("two components register the kind " + name);
  }
}

const ComponentKind* ComponentKinds::find(std::string_view name) {
  const auto entry = kinds().find(name);
  return entry == kinds().end() ? nullptr : &entry->second;
}

std::vector<const ComponentKind*> ComponentKinds::all() {
  std::vector<const ComponentKind*> all;
  for (const auto& [name, kind] : kinds()) {
    all.push_back(&kind);
  }
  return all;
}

std::string_view kind_for(std::string_view word) {
  if (const Product* const product = product_for(word)) {
    return product->kind;
  }
  std::string wanted = " " + std::string(word) + " ";
  std::transform(wanted.begin(), wanted.end(), wanted.begin(), [](char letter) {
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
  });
  const bool is_word = !word.empty() && word.find(' ') == std::string_view::npos;
  for (const auto& [name, kind] : kinds()) {
    if (is_word && (" " + std::string(kind.synonyms) + " ").find(wanted) != std::string::npos) {
      return kind.name;
    }
  }
  return {};
}

}  // namespace napkin
