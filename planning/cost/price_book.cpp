#include "planning/cost/price_book.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/assert.h"
#include "sim/base/nearest_name.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/component/price_list.h"
#include "sim/table/headed_table.h"

namespace napkin {

namespace {

constexpr std::size_t kNoColumn = static_cast<std::size_t>(-1);
constexpr std::string_view kDollar = "USD";
constexpr std::pair<std::string_view, std::string_view> kCurrencySigns[] = {
    {"$", "USD"}, {"\u20ac", "EUR"}, {"\u00a3", "GBP"}, {"\u00a5", "JPY"}, {"\u20b9", "INR"}};

std::string in_capitals(std::string_view text) {
  std::string capitals(text);
  for (char& letter : capitals) {
    letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  }
  return capitals;
}

/// The code of a currency from its code or its sign; empty for another text.
std::string currency_code(std::string_view text) {
  for (const auto& [sign, code] : kCurrencySigns) {
    if (text == sign) {
      return std::string(code);
    }
  }
  return text.size() == 3 && std::ranges::all_of(text, is_letter) ? in_capitals(text) : "";
}

struct PriceColumns {
  std::size_t item = kNoColumn;
  std::size_t price = kNoColumn;
  std::size_t discount = kNoColumn;
  std::size_t currency = kNoColumn;
  std::size_t unit = kNoColumn;
  std::string code{};  ///< of a heading such as price_eur
  bool has_percent_heading = false;

  [[nodiscard]] bool is_header() const {
    return item != kNoColumn && (price != kNoColumn || discount != kNoColumn);
  }
};

PriceColumns price_columns(const TableRow& row) {
  PriceColumns columns;
  for (std::size_t index = 0; index < row.cells.size(); ++index) {
    std::string name = in_capitals(row.at(index));
    const bool has_percent = name.find('%') != std::string::npos;
    for (const auto& [sign, code] : kCurrencySigns) {
      if (const std::size_t at = name.find(sign); at != std::string::npos) {
        name.replace(at, sign.size(), code);
      }
    }
    std::erase_if(name, [](char letter) { return !is_letter(letter); });
    const bool is_price = name.starts_with("PRICE") && (name.size() == 5 || name.size() == 8);
    std::size_t* const column = name == "ITEM"       ? &columns.item
                                : is_price           ? &columns.price
                                : name == "DISCOUNT" ? &columns.discount
                                : name == "CURRENCY" ? &columns.currency
                                : name == "UNIT"     ? &columns.unit
                                                     : nullptr;
    if (column != nullptr && *column != kNoColumn) {
      throw row.mistake(index, "an earlier column has the same meaning", "remove one of them");
    }
    if (column != nullptr) {
      *column = index;
    }
    columns.code = is_price ? name.substr(5) : columns.code;
    columns.has_percent_heading =
        columns.has_percent_heading || (name == "DISCOUNT" && has_percent);
  }
  return columns;
}

/// A row of a user's list.
struct PriceRow {
  std::string item;
  std::optional<double> price{};  ///< in the currency of the list
  double discount = 0;
};

/// Reads the rows below the header. All of them have one currency.
class PriceRows {
 public:
  explicit PriceRows(std::istream& input) : table_(input) {
    TableRow row;
    while (!columns_.is_header() && table_.next(row)) {
      columns_ = price_columns(row);
    }
    if (!columns_.is_header()) {
      throw TableMistake{.message = "expected a header with item, and price or discount",
                         .hint = "write item,price,discount in the first line"};
    }
    row.require_text(columns_.price);  // the heading may have the sign of a currency
    code_ = columns_.code;
    const std::size_t width = row.width();
    while (table_.next(row)) {
      if (row.is_comment || price_columns(row).is_header()) {
        continue;
      }
      if (row.width() > width) {
        throw row.mistake(width, "the row has more cells than the header", "write 0.5 for 0,5");
      }
      rows_.push_back(read_row(row));
    }
    if (rows_.empty()) {
      throw TableMistake{.message = "the list has no prices", .hint = "add such as m7g.large,0.07"};
    }
  }

  [[nodiscard]] const std::vector<PriceRow>& rows() const { return rows_; }

  [[nodiscard]] std::string code() const { return code_.empty() ? std::string(kDollar) : code_; }

 private:
  PriceRow read_row(const TableRow& row) {
    PriceRow read{std::string(row.at(columns_.item))};
    if (read.item.empty()) {
      throw row.mistake(columns_.item, "the row has no item", "for example, write m7g.large or *");
    }
    read.item = currency_code(read.item) == kDollar ? std::string(kDollar) : read.item;
    if (!seen_.insert(in_capitals(read.item)).second) {
      throw row.mistake(columns_.item, quote(read.item) + " is listed twice", "remove one row");
    }
    check_item(row, read.item);
    note_currency(row, columns_.currency, row.at(columns_.currency));
    read.price = read_price(row);
    read.discount = read_discount(row);
    if (read.item == kDollar && read.price.value_or(0) <= 0) {
      throw row.mistake(columns_.item, "expected the price of one dollar, above 0");
    }
    if (!read.price && is_missing(row.at(columns_.discount))) {
      throw row.mistake(columns_.item, "the row has neither a price nor a discount");
    }
    if (read.price && read.item.find('*') != std::string::npos) {
      throw row.mistake(columns_.price, "a pattern cannot have a price", "write a discount");
    }
    return read;
  }

  void check_item(const TableRow& row, const std::string& item) const {
    bool is_known = item == kDollar;
    for (const PriceItem& listed : price_list()) {
      const std::string_view unit = row.at(columns_.unit);
      if (!matches_pattern(listed.item, item)) {
        continue;
      }
      is_known = true;
      if (!is_missing(unit) && in_capitals(unit) != in_capitals(listed.unit)) {
        throw row.mistake(columns_.unit,
                          fmt::format("expected the unit {}, found {}", listed.unit, quote(unit)),
                          "convert the price");
      }
    }
    if (!is_known) {
      const std::vector<std::string> names = collected(price_list(), &PriceItem::item);
      const std::string_view meant = nearest_name(item, names);
      throw row.mistake(columns_.item,
                        "unknown item " + quote(item),
                        meant.empty() ? "scenarios/prices.csv has all items"
                                      : "did you mean " + quote(meant) + "?");
    }
  }

  void note_currency(const TableRow& row, std::size_t column, std::string_view text) {
    if (is_missing(text)) {
      return;
    }
    const std::string code = currency_code(text);
    if (code.empty()) {
      throw row.mistake(
          column, "expected a currency, found " + quote(text), "for example, write EUR");
    }
    if (!code_.empty() && code != code_) {
      throw row.mistake(column,
                        fmt::format("expected one currency, found {} and {}", code_, code),
                        "convert the prices to one of them");
    }
    code_ = code;
  }

  /// Spreadsheets write the currency before or after the number.
  std::optional<double> read_price(TableRow row) {
    row.require_text(columns_.price);
    const std::string written(row.at(columns_.price));
    if (is_missing(written)) {
      return std::nullopt;
    }
    const std::size_t first = std::min(written.find_first_of("0123456789.,-+("), written.size());
    const std::size_t end = std::max(written.find_last_of("0123456789.") + 1, first);
    std::string sign = written.substr(0, first) + written.substr(end);
    for (const std::string_view space : {" ", "\u00a0", "\u202f"}) {
      for (std::size_t at = sign.find(space); at != std::string::npos; at = sign.find(space)) {
        sign.erase(at, space.size());
      }
    }
    row.cells[columns_.price].text = written.substr(first, end - first);
    const auto price = parse_number<double>(table_.plain_number(row, columns_.price));
    if (!price || !(*price >= 0 && *price <= 1e9) ||
        (!sign.empty() && currency_code(sign).empty())) {
      throw row.mistake(
          columns_.price, "expected a price, found " + quote(written), "for example, write 0.07");
    }
    note_currency(row, columns_.price, sign);
    return price;
  }

  [[nodiscard]] double read_discount(const TableRow& row) const {
    if (is_missing(row.at(columns_.discount))) {
      return 0;
    }
    std::string text = table_.plain_number(row, columns_.discount);
    const bool is_percent = text.ends_with('%');
    if (is_percent) {
      text.resize(text.find_last_of("0123456789.") + 1);
    }
    const auto percent = parse_number<double>(text);
    if (!percent || !(*percent >= 0 && *percent <= 100) ||
        (!is_percent && !columns_.has_percent_heading && *percent != 0)) {
      throw row.mistake(
          columns_.discount,
          "expected a discount from 0% to 100%, found " + quote(row.at(columns_.discount)),
          "for example, write 20%");
    }
    return *percent / 100;
  }

  TableReader table_;
  PriceColumns columns_;
  std::string code_;  // empty until the table names a currency
  std::set<std::string> seen_;
  std::vector<PriceRow> rows_;
};

}  // namespace

PriceBook PriceBook::read(std::istream& input, std::string name) {
  const PriceRows list(input);
  const PriceRow* const dollar = find_in(list.rows(), kDollar, &PriceRow::item);
  PriceBook book;
  book.name_ = std::move(name);
  book.currency_ = {list.code(), dollar == nullptr ? 1 : dollar->price.value_or(1)};
  if (dollar == nullptr && list.code() != kDollar) {
    throw TableMistake{
        .message = "the other prices are in dollars, and the list has no exchange rate",
        .hint = fmt::format("add the item USD with the price of one dollar in {}", list.code())};
  }
  if (list.code() == kDollar && book.currency_.per_dollar != 1) {
    throw TableMistake{.message = "the list has an exchange rate, but names no currency",
                       .hint = "add a column currency, with a code such as EUR"};
  }
  for (const PriceRow& row : list.rows()) {
    for (const PriceItem& item : price_list()) {
      if (matches_pattern(item.item, row.item)) {
        const double full = row.price ? *row.price / book.currency_.per_dollar : item.dollars;
        book.dollars_[item.item] = full * (1 - row.discount);
      }
    }
  }
  return book;
}

double PriceBook::dollars(std::string_view item) const {
  if (const auto own = dollars_.find(item); own != dollars_.end()) {
    return own->second;
  }
  const PriceItem* const listed = find_in(price_list(), item, &PriceItem::item);
  NAPKIN_ASSERT(listed != nullptr);
  return listed->dollars;
}

double PriceBook::dollars(std::string_view item, double gibibytes) const {
  struct Tier {
    std::string_view first;
    std::string_view item;
    double from_tebibytes;
  };

  static constexpr Tier kTiers[] = {
      {"transfer.internet.first_10tb", "transfer.internet.next_40tb", 10},
      {"transfer.internet.first_10tb", "transfer.internet.next_100tb", 50},
      {"transfer.internet.first_10tb", "transfer.internet.over_150tb", 150},
      {"cdn.data.first_10tb", "cdn.data.next_40tb", 10},
      {"cdn.data.first_10tb", "cdn.data.next_100tb", 50},
      {"cdn.data.first_10tb", "cdn.data.next_350tb", 150},
      {"cdn.data.first_10tb", "cdn.data.next_524tb", 500},
      {"cdn.data.first_10tb", "cdn.data.next_4pb", 1024},
      {"cdn.data.first_10tb", "cdn.data.over_5pb", 5120},
      {"object.storage", "object.storage.next_450tb", 50},
      {"object.storage", "object.storage.over_500tb", 500},
  };
  double price = dollars(item);
  double mean = price;
  for (const Tier& tier : kTiers) {
    if (tier.first == item && gibibytes > 1024 * tier.from_tebibytes) {
      // A user's price for the first tier may be below the list prices of the others.
      const double next =
          dollars_.contains(tier.item) ? dollars(tier.item) : std::min(price, dollars(tier.item));
      mean += (next - price) * (1 - 1024 * tier.from_tebibytes / gibibytes);
      price = next;
    }
  }
  return mean;
}

}  // namespace napkin
