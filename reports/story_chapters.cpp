#include "reports/story_chapters.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

namespace napkin::reports {

namespace {

/// Merges the outages of a timeline entry that has caused three or more. The first chapter stays,
/// and gets the later ones as its `repeats`.
void join_repeats(const RunResult& result, std::vector<Chapter>& chapters) {
  for (std::size_t index = 0; index < chapters.size(); ++index) {
    const std::optional<std::size_t> event = chapters[index].worst->began_with;
    const auto is_repeat = [&](const Chapter& one) {
      const Episode& episode = *one.worst;
      return episode.began_with && event && episode.state == EpisodeState::kEnded &&
             result.timeline.at(*episode.began_with).entry == result.timeline.at(*event).entry;
    };
    const auto later = chapters.begin() + static_cast<std::ptrdiff_t>(index) + 1;
    if (event && std::count_if(later, chapters.end(), is_repeat) >= 2) {
      for (auto one = later; one != chapters.end(); ++one) {
        if (is_repeat(*one)) {
          chapters[index].repeats.push_back(one->worst);
        }
      }
      chapters.erase(std::remove_if(later, chapters.end(), is_repeat), chapters.end());
    }
  }
}

/// The harm to requests speaks for a chapter, unless far more messages were not delivered.
std::pair<bool, double> weight_of(const Episode& episode) {
  constexpr double kOfAMessage = 0.2;
  return {episode.kind != EpisodeKind::kRepeated,
          episode.harmed() * (episode.kind == EpisodeKind::kUndelivered ? kOfAMessage : 1)};
}

/// Harm that outlasts the run is not told as a part of an outage that ends.
bool belongs_in(const Chapter& chapter, const Episode& episode) {
  const Episode& worst = *chapter.worst;
  const auto is_open = [](const Episode& one) {
    return one.state == EpisodeState::kLasting || one.state == EpisodeState::kRecovering;
  };
  return episode.since <= chapter.until && episode.began_with == worst.began_with &&
         (episode.operation != worst.operation || episode.kind != worst.kind) &&
         (is_open(episode) == is_open(worst) || episode.kind == EpisodeKind::kRepeated);
}

}  // namespace

std::vector<Chapter> chapters_of(const RunResult& result) {
  std::vector<Chapter> chapters;
  for (const Episode& episode : result.episodes) {
    auto chapter = std::ranges::find_if(
        chapters, [&episode](const Chapter& one) { return belongs_in(one, episode); });
    if (chapter == chapters.end()) {
      chapter = chapters.insert(chapter, {.worst = &episode});
    }
    chapter->episodes.push_back(&episode);
    chapter->until = std::max(chapter->until, episode.until);
    chapter->worst = weight_of(episode) > weight_of(*chapter->worst) ? &episode : chapter->worst;
  }
  join_repeats(result, chapters);
  return chapters;
}

}  // namespace napkin::reports
