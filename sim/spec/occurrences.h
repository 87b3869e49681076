#pragma once

#include <optional>  // optional
#include <string_view>

#include "sim/random/law.h"
#include "sim/random/random.h"
#include "sim/schema/declaration.h"

namespace napkin {

/// The times of a timeline entry: once, repeated, or random.
struct OccurrenceKeys {
  std::optional<Duration> at;
  std::optional<Duration> lasting;  ///< `for`
  std::optional<Duration> every;
  std::optional<Duration> until;
  std::optional<Law> mtbf;  ///< time from the end of one failure to the next
  std::optional<Law> mttr;  ///< how long each lasts
};

void declare(Declaration<OccurrenceKeys>& keys);

/// Reports `for` and `mttr` in an entry whose `verb` cannot be undone. `instead` names the verb
/// that lasts, as in "to keep it down for that time, write kill".
void refuse_duration(const KeyPlaces& places, std::string_view verb, std::string_view instead);

/// Generates the times of a timeline entry: once, periodically, or at random with a time between
/// failures and a time to repair.
class Occurrences {
 public:
  /// `random` is used for random times only.
  Occurrences(OccurrenceKeys keys, RandomStream random) : keys_(std::move(keys)), random_(random) {}

  struct Span {
    Time start{0};
    std::optional<Time> end{};  ///< none: it is not undone
  };

  /// The next one, after the end of the last one; nothing when there is none.
  [[nodiscard]] std::optional<Span> next();

 private:
  [[nodiscard]] std::optional<Time> next_start();

  OccurrenceKeys keys_;
  RandomStream random_;
  Time free_at_{0};  // the end of the last one
  std::optional<Time> last_start_;
};

}  // namespace napkin
