#include "cli/help/product_topics.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/scenario/product.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

constexpr std::size_t kProductWidth = 80;
constexpr std::size_t kDetailColumn = 6;

std::string product_value_text(const ProductValue& value) {
  std::string key = value.key;
  std::erase(key, '?');
  const std::string text = value.value.is_scalar() ? value.value.text() : yaml_text(value.value);
  std::string details = value.setting.empty() ? "" : "Its setting: " + value.setting + ". ";
  details += value.note.empty() ? "" : std::string(trimmed(value.note)) + " ";
  details += "Basis: " + value.basis + (value.source.empty() ? "." : " (" + value.source + ").");
  return "  " + wrap(key + ": " + text, kProductWidth, 4, 2) + "\n" +
         name_row("", details, kDetailColumn);
}

std::string product_text(const Product& product) {
  std::string text = wrap(product.title + ". " + product.about, kProductWidth) + "\n\n";
  text += wrap(fmt::format("{{kind: {}, like: {}}} sets the keys below. The scenario and --set "
                           "override them, and napkin help {} explains them.",
                           product.kind,
                           product.name,
                           product.kind),
               kProductWidth) +
          "\n\n";
  for (const ProductValue& value : product.values) {
    text += product_value_text(value);
  }
  text += product.gaps.empty() ? "" : "\nNot modelled:\n\n";
  for (const ProductGap& gap : product.gaps) {
    const std::string warning =
        fmt::format(" A run warns of it after {}.", fmt::join(gap.when, ", "));
    text += name_row(
        "-", std::string(trimmed(gap.what)) + (gap.when.empty() ? "" : warning), kDetailColumn);
  }
  return text;
}

}  // namespace

std::vector<HelpTopic> product_topics() {
  return collected(products(), [](const Product& product) {
    return HelpTopic{
        product.name, "product: " + product.title, product_text(product), nullptr, "", false};
  });
}

std::string products_text(std::string_view kind) {
  const std::vector<std::string> names = products_of(kind);
  const std::string text = fmt::format(
      "The defaults above are those of no real product. The key like sets those of: {}.",
      fmt::join(names, ", "));
  return names.empty() ? "" : "\n" + wrap(text, kProductWidth) + "\n";
}

}  // namespace napkin::cli
