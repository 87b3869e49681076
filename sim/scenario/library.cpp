#include "sim/scenario/library.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/scenario/places.h"
#include "sim/scenario/product_cache.h"
#include "sim/yaml/node.h"

namespace napkin {

namespace {

/// "client.retry" of "client.retry?.after".
std::string client_key_of(const std::string& path) {
  return path.substr(0, path.find_first_of(".?", path.find('.') + 1));
}

void refuse_in_calls(const Node& node, Diagnostics& diagnostics) {
  for_each_child(node, [&diagnostics](const Node& child) {
    if (const Node like = child.at("client").at("like"); like && child.at("call")) {
      diagnostics.error(like,
                        "a call cannot have a library of its own",
                        "write it in the section client of the called component");
    }
    refuse_in_calls(child, diagnostics);
  });
}

/// A value that names another key of the library follows this key.
Node followed_value(const Node& value, const Product& library, const Node& component) {
  const ProductValue* const leader = find_in(library.values, value.text(), &ProductValue::key);
  if (leader == nullptr) {
    return value;
  }
  Node written = component;
  for (std::string_view path = leader->key; !path.empty();) {
    written = written.at(take_until(path, "."));
  }
  return placed_at(written.is_scalar() && !written.is_null() ? written : leader->value,
                   value.mark());
}

}  // namespace

const std::vector<Product>& libraries() {
  static const std::vector<Product> kAll = read_products(library_files());
  return kAll;
}

const Product* library_of(const Node& component) {
  const Node like = component.at("client").at("like");
  if (!like) {
    return nullptr;
  }
  std::string name = lower_case(like.text());
  std::ranges::replace(name, '-', '_');
  static const std::vector<EmbeddedFile> kFiles = library_files();
  const Product* const library = find_product_in(kFiles, name);
  return library != nullptr && find_in(library->structures, component.at("kind").text()) != nullptr
             ? library
             : nullptr;
}

void check_library(const Node& component, Diagnostics& diagnostics) {
  refuse_in_calls(component, diagnostics);
  const Node like = component.at("client").at("like");
  if (!like || library_of(component) != nullptr) {
    return;
  }
  const std::string& kind = component.at("kind").text();
  std::vector<std::string> fitting;
  for (const Product& library : libraries()) {
    if (find_in(library.structures, kind) != nullptr) {
      fitting.push_back(library.name);
    }
  }
  diagnostics.error(
      like,
      fmt::format("like has no effect: napkin has no library {} for calls to the kind {}",
                  quote(like.text()),
                  quote(kind)),
      fitting.empty() ? "a library belongs to the called component; napkin list products shows all"
                      : fmt::format("one of: {}", fmt::join(fitting, ", ")));
}

Product product_with_library(const Node& component) {
  const Product* const product =
      component.at("like") ? find_product(component.at("like").text()) : nullptr;
  Product both = product == nullptr ? Product{} : *product;
  const Product* const library = library_of(component);
  if (library == nullptr) {
    return both;
  }
  std::vector<ProductValue> own;
  std::set<std::string> keys;
  for (ProductValue value : library->values) {
    if ((value.only_for.empty() || find_in(value.only_for, both.name) != nullptr) &&
        keys.insert(value.key).second) {
      std::erase_if(both.values, [&](const ProductValue& old) {
        return client_key_of(old.key) == client_key_of(value.key);
      });
      if (!value.value.is_null()) {
        value.value = followed_value(value.value, *library, component);
        own.push_back(std::move(value));
      }
    }
  }
  both.values = joined(std::move(both.values), own);
  return both;
}

}  // namespace napkin
