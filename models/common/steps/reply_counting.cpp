// Steps certainly count on from a reply `first` if they give both `first` and `first + 1` to the
// same argument of an operation, add the number of a `for_each` to it, or increase a copy of it in
// a loop. Their meaning is unclear if they add another variable or only one small constant, return
// the reply to a caller that counts on, or make the call in a `branch` and then store or drop the
// reply. Such steps get one id for each call, and a warning.

#include "models/common/steps/reply_counting.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace napkin::components {

namespace {

/// Reads steps in their written order, and follows each reply through the variables.
class CountingReader {
 public:
  ReplyCountings read_all(const Steps& steps) {
    read(steps, {});
    ReplyCountings all;
    for (const ReadCall& call : calls_) {
      Profile::Counting& counting = all[call.step] = call.use->counting;
      // A branch may skip most calls to imitate a range. Its reply is then stored or dropped.
      counting.possible = call.is_in_branch && !call.use->is_needed ? 0 : counting.possible;
    }
    return all;
  }

 private:
  /// What the steps do with a reply. Calls that give their replies the same name share it.
  struct Use {
    Profile::Counting counting;
    bool is_needed = false;                           // by this request, as a key or for its result
    std::map<std::string, std::set<double>> offsets;  // by the argument that gets the sum
  };

  /// The number in a reply, plus a constant.
  struct Sum {
    Use* use = nullptr;
    double offset = 0;
  };

  struct ReadCall {
    const Step* step = nullptr;
    const Use* use = nullptr;
    bool is_in_branch = false;
  };

  struct Surroundings {
    bool is_branch = false;
    bool is_loop = false;
  };

  static void lower(double& least, double distance) { least = std::min(least, distance); }

  void read(const Steps& steps, Surroundings around) {
    for (const Step& step : steps) {
      read(step, around);
    }
  }

  void read(const Step& step, Surroundings around) {
    read_arguments(step);
    for (const auto& [name, number] : step.set) {
      assign(name, number, around.is_loop);
    }
    const auto is_constant = [](const NumberKey& item) { return !item.formula; };
    const bool has_items = step.for_each || !step.for_each_of.empty();
    if (has_items && std::ranges::all_of(step.for_each_of, is_constant)) {
      counters_.insert(step.as.value_or("item"));
    }
    if (step.parallel) {
      read(*step.parallel, around);
    }
    read(step.steps,
         {around.is_branch, around.is_loop || has_items || step.repeat || step.while_true});
    for (const Way& way : step.branch) {
      read(way.steps, {true, around.is_loop});
    }
    if (step.call) {
      Use& use = uses_[step.as.value_or(std::to_string(calls_.size()))];
      calls_.push_back({&step, &use, around.is_branch});
      sums_["reply"] = sums_[step.as.value_or("reply")] = {&use, 0};
    }
    read(step.not_found, around);
    for (const auto& [result, inner] : step.on) {
      read(inner, around);
    }
    read(step.otherwise, around);
  }

  void read_arguments(const Step& step) {
    const std::optional<CallReference>& to = step.call ? step.call : step.publish;
    const std::string callee = to ? to->text() : "";
    note_argument(step.key, callee + " key", true);
    note_argument(step.user, callee + " user", true);
    note_argument(step.value, callee + " value", !to);
    for (const NumberKey& key : step.keys.empty() ? step.for_each_of : step.keys) {
      note_argument(key, callee + " key", true);
    }
    for (const ChangeKeys& change : step.changes) {
      const std::string table = callee + " " + (change.table ? change.table->name : "");
      note_argument(change.key, table + " key", true);
      note_argument(change.value, table + " value", false);
    }
  }

  /// Two sums of one reply in the same argument are evidence: the steps treat both as ids.
  void note_argument(const std::optional<NumberKey>& number,
                     const std::string& argument,
                     bool is_needed) {
    const std::optional<Sum> sum = number ? sum_in(*number) : std::nullopt;
    if (!sum) {
      return;
    }
    Use& use = *sum->use;
    use.is_needed = use.is_needed || is_needed;
    if (sum->offset < 0) {
      return;
    }
    std::set<double>& offsets = use.offsets[argument];
    const auto own = offsets.insert(sum->offset).first;
    if (own != offsets.begin()) {
      lower(use.counting.evident, *own - *std::prev(own));
    }
    if (std::next(own) != offsets.end()) {
      lower(use.counting.evident, *std::next(own) - *own);
    }
  }

  /// A variable that grows in a loop is evidence, too.
  void assign(const std::string& name, const NumberKey& number, bool is_in_loop) {
    const std::optional<Sum> sum = sum_in(number);
    if (!sum) {
      sums_.erase(name);
      return;
    }
    Sum& variable = sums_[name];
    if (is_in_loop && variable.use == sum->use && sum->offset > variable.offset) {
      lower(sum->use->counting.evident, sum->offset - variable.offset);
    }
    variable = *sum;
  }

  /// Nothing unless the formula names a reply, or a variable with one.
  std::optional<Sum> sum_in(const NumberKey& number) {
    if (!number.formula) {
      return std::nullopt;
    }
    const std::vector<std::string>& names = number.formula->names();
    for (std::size_t index = 0; index < names.size(); ++index) {
      const std::string& name = names[index];
      const auto known =
          sums_.find(name.ends_with(".value") ? name.substr(0, name.rfind('.')) : name);
      if (known != sums_.end()) {
        return added_to(known->second, *number.formula, index, number.node.text());
      }
    }
    return std::nullopt;
  }

  /// The name with this index in the formula stands for `sum`. Trial values show what the formula
  /// adds to it. Nothing if the formula does more than that.
  std::optional<Sum> added_to(Sum sum,
                              Formula formula,
                              std::size_t index,
                              const std::string& text) {
    Profile::Counting& counting = sum.use->counting;
    const std::size_t count = formula.names().size();
    if (!formula.bind(std::vector(count, QuantityKind::kNumber)).empty()) {
      return std::nullopt;
    }
    std::vector<double> values(count);
    const std::optional<double> constant = formula.compute(values);
    const auto growth_by = [&](std::size_t name) {
      values[name] = 1;
      const double result = formula.compute(values).value_or(0);
      values[name] = 0;
      return result - constant.value_or(0);
    };
    if (!constant || growth_by(index) != 1) {
      // `id * 2 + server` needs one id, but `(first + item) * 2` may need several.
      const bool has_inner_sum = text.find('+', text.find('(')) != std::string::npos;
      counting.possible = has_inner_sum ? 0 : counting.possible;
      sum.use->is_needed = true;
      return std::nullopt;
    }
    for (std::size_t other = 0; other < count; ++other) {
      if (const double growth = other == index ? 0 : growth_by(other); growth > 0) {
        lower(counters_.contains(formula.names()[other]) ? counting.evident : counting.possible,
              growth);
      }
    }
    sum.offset += *constant;
    if (sum.offset > 0) {
      lower(counting.possible, sum.offset);
    }
    return sum;
  }

  std::map<std::string, Use> uses_;  // by the name of the reply, or else the number of its call
  std::map<std::string, Sum> sums_;  // by the names of replies and variables
  std::set<std::string> counters_;   // the variables of loops over numbers
  std::vector<ReadCall> calls_;
};

}  // namespace

ReplyCountings countings_in(const Steps& steps) {
  return CountingReader().read_all(steps);
}

}  // namespace napkin::components
