#include "reports/notice_text.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"

namespace napkin::reports {

namespace {

struct DoubtClause {
  NoticeCode code;
  std::string_view text;  ///< {0}: the subject
};

constexpr DoubtClause kDoubtClauses[] = {
    {NoticeCode::kIgnoredSetting, "napkin ignores {0}"},
    {NoticeCode::kAssumedValue, "it assumes {0}"},
    {NoticeCode::kMissingRecipients, "{0} lacks recipients"},
    {NoticeCode::kUnfilledCache, "nothing fills {0}"},
    {NoticeCode::kFadingCache, "{0} starts with more hits than it can keep"},
    {NoticeCode::kConstantKey, "{0} ask for only one key"},
    {NoticeCode::kWrongAnswers, "{0} found wrong answers"},
    {NoticeCode::kLeak, "{0} leaks memory"},
    {NoticeCode::kNoSpace, "{0} lacks room for its data"},
    {NoticeCode::kEvidence, "the measurements do not confirm it"},
    {NoticeCode::kRangeEnd, "that may depend on {0}"},
    {NoticeCode::kLaterPeak, "the run has only a part of the load of {0}"},
    {NoticeCode::kFewRuns, "the time allowed only a few runs"},
    {NoticeCode::kTipping, "another seed ends differently"},
    {NoticeCode::kIdleFault, "\"{0}\" changed nothing"},
    {NoticeCode::kFewMisses, "that needs {0} to miss almost never"},
    {NoticeCode::kUnjudged, "{0} was not judged in full"},
    {NoticeCode::kUnfinished, "the change of {0} has not ended"},
    {NoticeCode::kLaterPhase, "the run ends before {0} has settled"},
    {NoticeCode::kBestCaseLog, "{0} is a best case"},
    {NoticeCode::kGivenUp, "{0} gave up messages"},
    {NoticeCode::kEmptyReads, "most reads of {0} found nothing"},
    {NoticeCode::kLimitGap, "the model of {0} lacks a limit"},
    {NoticeCode::kGap, "the model of {0} has a limitation"},
    {NoticeCode::kProvider, "{0} relies on its provider"}};

std::size_t screen_lines(const std::string& sentence) {
  constexpr std::size_t kColumns = 80;
  return 1 + static_cast<std::size_t>(std::ranges::count(wrap(sentence, kColumns, 2), '\n'));
}

/// A gap is a paragraph of the reference, whose first sentence stands for it beside other notices.
std::string abridged(Notice notice) {
  if (notice.code == NoticeCode::kGap || notice.code == NoticeCode::kLimitGap) {
    notice.text.resize(std::min(notice.text.size(), notice.text.find(". ")));
  }
  return notice_sentence(notice);
}

}  // namespace

std::string doubt_clause(const Notices& notices) {
  for (const Notice& notice : notices.ranked()) {
    if (notice.consequence() == Consequence::kDoubt) {
      const DoubtClause* const clause = find_in(kDoubtClauses, notice.code, &DoubtClause::code);
      return clause == nullptr ? notice.text
                               : fmt::format(fmt::runtime(clause->text), notice.subject);
    }
  }
  return "";
}

std::string notice_sentence(const Notice& notice) {
  const Consequence consequence = notice.consequence();
  return (consequence == Consequence::kInvalid ? "Not tested: "
          : consequence == Consequence::kDoubt ? "Doubt: "
                                               : "") +
         one_line(notice.text) + ".";
}

Notices untold_notices(const RunResult& result) {
  return result.notices.only([&result](const Notice& one) {
    return one.code != NoticeCode::kRefusedEvent &&
           std::ranges::none_of(result.expectations, [&one](const ExpectationResult& objective) {
             return objective.invalid == one.code;
           });
  });
}

std::vector<std::string> folded_notices(const Notices& notices, const std::string& details) {
  constexpr std::size_t kLinesMax = 4;
  const std::vector<Notice> ranked = notices.ranked();
  std::vector<std::string> sentences;
  std::size_t lines = 0;
  bool is_abridged = false;
  for (const Notice& notice : ranked) {
    const std::string sentence = ranked.size() == 1 ? notice_sentence(notice) : abridged(notice);
    lines += screen_lines(sentence);
    if (!notice.is_prominent() ||
        (!sentences.empty() && lines + (&notice == &ranked.back() ? 0 : 1) > kLinesMax)) {
      break;
    }
    sentences.push_back(sentence);
    is_abridged = is_abridged || sentence != notice_sentence(notice);
  }
  if (const std::size_t rest = ranked.size() - sentences.size(); rest > 0) {
    const bool is_all = sentences.empty();
    (is_all ? sentences.emplace_back() : sentences.back().append(" ")) +=
        fmt::format("{} {}note{}: {}", rest, is_all ? "" : "more ", rest == 1 ? "" : "s", details);
  } else if (is_abridged) {
    sentences.back() += " More: " + details;
  }
  return sentences;
}

std::vector<std::string> all_notices(const Notices& notices) {
  return collected(notices.ranked(), notice_sentence);
}

Json notices_json(const Notices& notices) {
  return collected(notices.ranked(), [](const Notice& one) -> Json {
    Json::Object values;
    for (const NoticeValue& fact : one.values) {
      values[fact.name] = std::visit([](const auto& value) { return Json(value); }, fact.value);
    }
    return Json::Object{{"code", to_string(one.code)},
                        {"consequence", to_string(one.consequence())},
                        {"file", one.position.file},
                        {"line", one.position.line},
                        {"subject", one.subject},
                        {"text", one.text},
                        {"values", std::move(values)}};
  });
}

}  // namespace napkin::reports
