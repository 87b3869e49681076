// A question of an interview, as a file that judges other files.
//
// The question owns everything that decides a verdict: the clients, the checkers, the rounds with
// their faults and objectives, the CPU times and the budget. An answer has only the components of a
// design. answer.h joins the two into the scenario of one round. See
// docs/reference/question_files.md.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/schema/declaration.h"
#include "teaching/questions/fault_role.h"

namespace napkin::questions {

template <class Value>
using Named = std::vector<std::pair<std::string, Value>>;

/// An operation that the design must serve.
struct OperationKeys {
  /// Nouns for the parts of a request, which the drawing shows. Each may be empty.
  struct Terms {
    std::string key;
    std::string value;
    std::string user;
  };

  std::string about;
  std::optional<Terms> terms;
  Node work;  ///< the CPU time of the first service on its way
};

void declare(Declaration<OperationKeys::Terms>& keys);
void declare(Declaration<OperationKeys>& keys);

/// A kind of component that the design may use.
struct KindRules {
  std::string role;  ///< "store"; may be empty
  Node sets;         ///< keys that an answer cannot write
  Node defaults;     ///< keys that an answer may replace
  std::vector<std::string>
      keeps;  ///< the beginnings of the names of operations that store a record
};

void declare(Declaration<KindRules>& keys);

/// A number that the candidate estimates.
struct EstimateKeys {
  std::string ask;
  Quantity value;
  std::string because;
  bool is_exact = false;  ///< otherwise an estimate within a factor of two is right
};

void declare(Declaration<EstimateKeys>& keys);

/// The fault of a round. Each part that fits the role fails in a run of its own.
struct LossKeys {
  FaultRole role;
  Duration at{0};
  Duration lag{0};
  std::optional<Duration> length;  ///< nothing: the servers and their disks are lost for good
};

void declare(Declaration<LossKeys>& keys);

struct Round {
  std::string title;
  std::string about;
  Node params;
  Node run;
  Node timeline;
  Node expect;
  std::optional<LossKeys> lose;
  std::vector<std::string> hints;
  std::vector<std::string> teaches;  ///< the kinds and calls that the hints lead to
  std::optional<double> times;       ///< the story's load, as a multiple of the simulated one
  bool is_hot = false;               ///< the keys of the run are as uneven as those of the story
  bool is_after_years = false;
  std::optional<double> ids;  ///< that all years need, if the story has no records
  bool is_follow_up = false;
  /// The question's share of the scenario, with the parameters of this round.
  Node scenario;

  [[nodiscard]] bool is_outage() const {
    return lose && lose->role.target == FaultRole::Target::kDependency;
  }
};

void declare(Declaration<Round>& keys);

/// A flaw that some objectives show.
struct CheckKeys {
  std::vector<std::string> of;      ///< measures without their windows: "failed(ids_grow)"
  std::vector<std::string> rounds;  ///< that show it first; empty: any
  std::vector<std::string> with;    ///< kinds and calls that a design with this flaw has
  std::vector<std::string> teaches;
  std::string says;
  std::vector<std::string> hints;
};

void declare(Declaration<CheckKeys>& keys);

/// The records that a design must keep.
struct RecordKeys {
  std::string of;  ///< the operation that makes one
  double items = 0;
  double keys = 0;  ///< among which they are divided
};

void declare(Declaration<RecordKeys>& keys);

/// The size of the story, for a question whose answers state the real fleet.
struct RealKeys {
  std::optional<RecordKeys> data;
  double keys = 0;  ///< that users read
  double zipf = 1;
  double online = 0;       ///< users who hold a connection at once
  std::int64_t bytes = 0;  ///< of a record
  std::int64_t disk = 0;   ///< of one server
  std::int64_t cores = 0;
  double busy = 0;
};

void declare(Declaration<RealKeys>& keys);

struct Question {
  std::filesystem::path file;
  std::int64_t version = 1;
  std::string name;
  std::string about;
  std::string story;
  std::string scale;  ///< how the rounds are smaller than the story; may be empty
  std::vector<EstimateKeys> estimates;
  Named<OperationKeys> operations;
  Named<std::string> offers;  ///< operations of the question that a design may call
  Named<KindRules> kinds;
  std::vector<std::string> reserved;
  Named<Duration> at_least;
  Node other_work;
  Named<CheckKeys> checks;
  Named<Round> rounds;  ///< at least one; the first has no `lose`
  double budget = 0;    ///< dollars in a month
  std::optional<double> par;
  std::optional<RealKeys> real;
  std::vector<std::string> wrap_up;
  /// Files beside the question; empty if the question names none.
  std::filesystem::path prices;
  std::filesystem::path start;
  std::filesystem::path reference;
  Node unused;  ///< the keys that only the scenario of a round reads

  [[nodiscard]] const KindRules* find_kind(std::string_view kind) const;
};

void declare(Declaration<Question>& keys);

/// The last round of each question.
inline constexpr std::string_view kBudgetRound = "budget";

/// True if the file is a question, and not an answer or a scenario.
[[nodiscard]] bool is_question(const Node& root);

/// A name with an ending is a file, relative to the source of `name`. Any other name is that of a
/// shipped question. Reports a name that refers to nothing, and then returns an empty path.
[[nodiscard]] std::filesystem::path locate_question(const Node& name, Diagnostics& diagnostics);

/// The same for a name from the command line. Throws ScenarioError.
[[nodiscard]] std::filesystem::path locate_question(const std::string& name);

/// Reads a question over the shipped rules. Reports all mistakes; the question is valid only
/// without them. The mistakes in its components appear together with an answer.
[[nodiscard]] Question read_question(const std::filesystem::path& file, Diagnostics& diagnostics);

/// Like the function above, but throws ScenarioError.
[[nodiscard]] Question read_question(const std::filesystem::path& file);

/// The names of the shipped questions, from the simple to the difficult ones.
[[nodiscard]] const std::vector<std::string>& shipped_questions();

}  // namespace napkin::questions
