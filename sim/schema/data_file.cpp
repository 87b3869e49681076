#include "sim/schema/data_file.h"

#include <array>
#include <cerrno>
#include <memory>
#include <system_error>
#include <utility>

#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/schema/data_file_watch.h"
#include "sim/schema/table_reading.h"
#include "sim/table/table_mistake.h"
#include "sim/yaml/files.h"

namespace napkin {
namespace {

struct TableKey {
  std::string_view name;
  std::string_view kinds;  // the first letters of cases, requests, per second and values
  std::string_view help;
  std::string TableOptions::* text = nullptr;
  std::string_view choices{};
};

constexpr TableKey kTableKeys[] = {
    {"file", "crpv", "path of the table, relative to the scenario"},
    {"decimal",
     "crpv",
     "decimal mark, if 1,500 or 1.500 is ambiguous",
     &TableOptions::decimal,
     "point comma"},
    {"ignore", "c", "columns that are neither settings nor measures"},
    {"time", "rp", "column of the times", &TableOptions::time},
    {"time_unit",
     "rp",
     "unit of times without one",
     &TableOptions::time_unit,
     "ns us ms s min h d"},
    {"dates",
     "rp",
     "order in a date such as 03/04/2026",
     &TableOptions::dates,
     "day_first month_first"},
    {"operation", "r", "column of the operations, or none", &TableOptions::operation},
    {"operations", "r", "the request for each recorded operation; * matches any text"},
    {"key", "r", "column of the keys, or none", &TableOptions::key},
    {"bytes", "r", "column of the sizes, or none", &TableOptions::bytes},
    {"rate", "r", "even rate of requests without times"},
    {"spread", "r", "whether requests of the same whole second are spread over it"},
    {"column", "pv", "column of the values", &TableOptions::column},
    {"unit",
     "p",
     "what a number without a unit means",
     &TableOptions::unit,
     "/s /min /h /d count counter"},
    {"unit", "v", "unit of numbers without one", &TableOptions::unit},
};

ValueInfo value_of_table_key(const TableKey& key) {
  ValueInfo value{.type = key.choices.empty() ? ValueType::kText : ValueType::kChoice};
  for (std::string_view rest = key.choices; !rest.empty();) {
    value.choices.emplace_back(take_until(rest, " "));
  }
  if (key.name == "ignore" || key.name == "operations") {
    value.element = std::make_shared<ValueInfo>(value);
    value.type = key.name == "ignore" ? ValueType::kList : ValueType::kMap;
  } else if (key.name == "rate") {
    value = {.type = ValueType::kQuantity, .unit = QuantityKind::kRate};
    set_lower(value, "0/s", false);
  } else if (key.name == "spread") {
    value.type = ValueType::kBoolean;
  }
  return value;
}

DeclarationInfo declare_table(char kind) {
  DeclarationInfo declaration{.about = "A table in a file", .keys = {}};
  for (const TableKey& key : kTableKeys) {
    if (key.kinds.find(kind) != std::string_view::npos) {
      declaration.keys.push_back({.name = std::string(key.name),
                                  .value = value_of_table_key(key),
                                  .required = key.name == "file",
                                  .optional = key.name != "file",
                                  .help = std::string(key.help)});
    }
  }
  return declaration;
}

/// Requires: `map` is valid.
TableOptions table_options_of(const Node& map, TableKind kind, const ReadContext& context) {
  TableOptions options;
  for (const TableKey& key : kTableKeys) {
    if (key.text != nullptr && map.at(key.name)) {
      options.*key.text = map.at(key.name).text();
    }
  }
  for (const Node& item : map.at("ignore").items()) {
    options.ignore.push_back(item.text());
  }
  for (const NodeEntry& entry : map.at("operations").entries()) {
    options.operations.emplace_back(entry.key, entry.value.text());
  }
  if (const Node rate = map.at("rate")) {
    options.rate = read_quantity(rate, table_keys(kind).find("rate")->value, context)
                       .value_or(Quantity{})
                       .value;
  }
  options.spread = !map.at("spread") || read_boolean(map.at("spread"), context) == true;
  return options;
}

void read_located(const Node& name,
                  const std::filesystem::path& path,
                  const TableOptions& options,
                  Diagnostics& diagnostics,
                  const std::function<void(const DataFile&)>& read) {
  const std::unique_ptr<std::istream> input = open_file(path);
  if (!*input) {
    diagnostics.error(
        name, quote(name.text()) + " cannot be read: " + std::generic_category().message(errno));
    return;
  }
  const TableReading reading;
  DataFileWatch::note(path);
  const DataFile file{*input,
                      options,
                      {std::make_shared<Source>(Source{path.string(), {}, Origin::kData})},
                      diagnostics};
  try {
    read(file);
  } catch (TableMistake& mistake) {
    constexpr std::string_view kPlaceholder = "file: FILE";
    if (const std::size_t at = mistake.hint.find(kPlaceholder); at != std::string::npos) {
      mistake.hint.replace(at, kPlaceholder.size(), "file: " + name.text());
    }
    if (mistake.line == 0) {
      diagnostics.error(name, mistake.message, mistake.hint);
    } else {
      diagnostics.error(file.mark_at(mistake.line, mistake.column), mistake.message, mistake.hint);
    }
  }
}

}  // namespace

const DeclarationInfo& table_keys(TableKind kind) {
  static const std::array kDeclarations = {
      declare_table('c'), declare_table('r'), declare_table('p'), declare_table('v')};
  return kDeclarations[static_cast<std::size_t>(kind)];
}

void DataFile::warn(const std::string& message, std::uint32_t line, std::uint32_t column) const {
  if (!message.empty()) {
    diagnostics.warn({{}, mark_at(line, column), {}}, message);
  }
}

bool read_data_file(const Node& node,
                    TableKind kind,
                    const ReadContext& context,
                    const std::function<void(const DataFile&)>& read) {
  const std::size_t mistakes_before = context.diagnostics.count();
  const auto is_sound = [&] { return context.diagnostics.count() == mistakes_before; };
  if (node.is_map()) {
    const DeclarationInfo& keys = table_keys(kind);
    const auto nodes = match_keys(keys, node, {}, context);
    for (std::size_t key = 0; nodes && key < nodes->size(); ++key) {
      if ((*nodes)[key]) {
        check_value((*nodes)[key], keys.keys[key].value, context);
      }
    }
  }
  const Node name = node.is_map() ? node.at("file") : node;
  if (!is_sound() || !read_text(name, context) || !name.mark().source) {
    return false;
  }
  const Parsed<std::filesystem::path> path = locate(*name.mark().source, name.text());
  if (path) {
    read_located(name, *path, table_options_of(node, kind, context), context.diagnostics, read);
  } else {
    context.diagnostics.error(name, path.mistake);
  }
  return is_sound();
}

}  // namespace napkin
