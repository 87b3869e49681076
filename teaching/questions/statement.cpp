#include "teaching/questions/statement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/cost/fleet_cost.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

constexpr std::size_t kStatementWidth = 76;

std::string paragraphs_of(std::string_view text) {
  std::string lines;
  while (!text.empty()) {
    const std::string_view paragraph = trimmed(take_until(text, "\n"));
    lines += paragraph.empty() ? "" : wrap(printable(paragraph), kStatementWidth) + "\n\n";
  }
  return lines;
}

std::string row_of(const std::string& name, const std::string& text) {
  constexpr std::size_t kColumn = 20;
  const std::string head = "  " + shorten_to_width(printable(name), kStatementWidth - 2);
  if (text.empty()) {
    return head + "\n";
  }
  return (columns_of(head) < kColumn - 1 ? pad_right(head, kColumn)
                                         : head + "\n" + std::string(kColumn, ' ')) +
         wrap(printable(text), kStatementWidth, kColumn, kColumn) + "\n";
}

/// A distribution with one parameter is shown by that parameter.
std::string value_text_of(const Node& node) {
  return node.entries().size() == 1 && node.entries().front().value.is_scalar()
             ? unquoted(node.entries().front().value)
             : unquoted(node);
}

/// Kinds with the same settings share a row.
questions::Named<std::string> kind_rows(const questions::Question& question,
                                        Node questions::KindRules::* keys) {
  questions::Named<std::vector<std::string>> rows;
  for (const auto& [kind, rules] : question.kinds) {
    const auto setting = [](const NodeEntry& one) {
      return one.key + " " + value_text_of(one.value);
    };
    const std::string text =
        fmt::format("{}", fmt::join(collected((rules.*keys).entries(), setting), ", "));
    auto* row = find_in(rows, text, &decltype(rows)::value_type::first);
    row = row == nullptr ? &rows.emplace_back(text, std::vector<std::string>()) : row;
    row->second.push_back(kind);
  }
  return collected(rows, [](const auto& row) {
    return std::pair(fmt::format("{}", fmt::join(row.second, ", ")), row.first);
  });
}

StatementList price_rows(const questions::Question& question) {
  StatementList list{"List prices for a month. A server has 4 cores unless you write cores:", {}};
  if (!question.prices.empty()) {
    return {"Prices:",
            {{question.prices.filename().string(), "This table changes the list prices."}}};
  }
  const PriceBook prices;
  const auto month = [&prices](const char* item) { return prices.dollars(item) * kHoursPerMonth; };
  list.rows.emplace_back(
      "a core",
      fmt::format(
          "About ${:.0f} with 4 GiB of memory, ${:.0f} with 8 GiB. Machines have 1, 2, 4, 8 or a "
          "multiple of 16 cores{}.",
          month("m7g.medium"),
          month("r7g.4xlarge") / 16,
          question.real ? fmt::format(", and here at most {}", question.real->cores) : ""));
  if (const auto& real = question.real; real && real->data) {
    list.rows.emplace_back("a TB of disk",
                           fmt::format("${:.0f}, for each copy. A server holds at most {}.",
                                       prices.dollars("block.storage") * 1e12 / 0x1p30,
                                       reports::decimal_bytes(static_cast<double>(real->disk))));
  }
  list.rows.emplace_back(
      "like: PRODUCT",
      question.real ? "The same price." : "The price of the managed product, which is higher.");
  return list;
}

/// One server that does nothing, for a question without an answer to start from.
std::string empty_design(const questions::Question& question) {
  std::string text = "entry: web\ncomponents:\n  web:\n    kind: service\n    cores: 1\n    on:\n";
  for (const auto& [name, keys] : question.operations) {
    text += fmt::format("      {}: [{{return: ok}}]\n", yaml_scalar(name, false));
  }
  return text;
}

/// The lines of an answer without the keys that name it.
std::string design_in(std::string_view answer) {
  std::string text;
  while (!answer.empty()) {
    const std::string_view line = take_until(answer, "\n");
    if (!line.starts_with("napkin:") && !line.starts_with("answers:") &&
        !line.starts_with("name:") && !line.starts_with("edition:")) {
      text.append(line).append("\n");
    }
  }
  return std::string(trimmed(text)) + "\n";
}

}  // namespace

std::vector<StatementList> statement_lists(const questions::Question& question) {
  StatementList operations{"Your design serves these operations:", {}};
  for (const auto& [name, keys] : question.operations) {
    operations.rows.emplace_back(
        name, keys.about + (keys.work ? " It needs " + value_text_of(keys.work) + " of CPU." : ""));
  }
  StatementList rounds{"The rounds:", {}};
  for (const auto& [name, round] : question.rounds) {
    if (!round.is_follow_up) {
      rounds.rows.emplace_back(name, round.about.empty() ? round.title : round.about);
    }
  }
  rounds.rows.emplace_back(questions::kBudgetRound,
                           fmt::format("The machines {}cost at most {} a month.",
                                       question.real && question.real->data ? "and disks " : "",
                                       fmt::format("${:.10g}", question.budget)));
  StatementList defaults{"These values apply unless you write others, also with like:",
                         kind_rows(question, &questions::KindRules::defaults)};
  std::erase_if(defaults.rows,
                [&question](const auto& row) { return row.second.empty() || !question.real; });
  std::vector<StatementList> lists{
      operations,
      {"It may call these, which cost nothing:", question.offers},
      {"It may use these kinds (napkin help KIND). The question sets their speed:",
       kind_rows(question, &questions::KindRules::sets)},
      defaults,
      price_rows(question),
      rounds};
  std::erase_if(lists, [](const StatementList& list) { return list.rows.empty(); });
  return lists;
}

std::string statement_of(const questions::Question& question) {
  std::string text = paragraphs_of(question.story) + paragraphs_of(question.scale);
  for (const StatementList& list : statement_lists(question)) {
    text += (text.empty() || text.ends_with("\n\n") ? "" : "\n") + list.heading + "\n";
    for (const auto& [name, about] : list.rows) {
      text += name.find(", ") == std::string::npos
                  ? row_of(name, about)
                  : "  " + wrap(printable(name), kStatementWidth, 2, 2) + "\n" +
                        (about.empty() ? "" : row_of("", about));
    }
  }
  return text;
}

std::string text_of_answer(const std::filesystem::path& file) {
  Diagnostics diagnostics;
  const Node root = load_file(file, diagnostics);
  diagnostics.throw_if_any();
  std::string_view text = root.mark().source->text;
  if (text.starts_with("# yaml-language-server:")) {
    take_until(text, "\n");
  }
  return std::string(text);
}

std::string starting_answer(const questions::Question& question,
                            const std::string& answers,
                            const std::string& name) {
  const std::string statement = statement_of(question);
  std::string text = "# " + shorten_to_width(printable(question.name), kStatementWidth) + "\n#\n";
  for (std::string_view rest = statement; !rest.empty();) {
    const std::string_view line = take_until(rest, "\n");
    text += line.empty() ? "#\n" : fmt::format("# {}\n", line);
  }
  return text + fmt::format("napkin: 1\nanswers: {}\nname: {}\n\n{}",
                            yaml_scalar(answers, false),
                            yaml_scalar(name, true),
                            question.start.empty() ? empty_design(question)
                                                   : design_in(text_of_answer(question.start)));
}

}  // namespace napkin::cli
