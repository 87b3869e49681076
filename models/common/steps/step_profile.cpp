#include <algorithm>
#include <cmath>
#include <map>

#include "models/common/steps/step.h"
#include "sim/component/constant_keys.h"

namespace napkin::components {

namespace {

using Precision = Profile::Precision;

/// The variables of an operation, with the distribution of each one that is drawn at one place.
using Variables = std::map<std::string, std::optional<Law>>;

/// How often a request comes to a step.
struct Reach {
  Variables* variables = nullptr;
  double times = 1;
  bool certain = true;
  std::size_t lane = 0;
  double known = 1;  ///< `times` without the factors that only a run shows
  Profile::Chance chance{.times = 1};
  double written = 1;  ///< see `Profile::Work::written_times`

  [[nodiscard]] Reach repeated(double more) const {
    Reach reach = *this;
    reach.times *= more;
    reach.certain = certain && more >= 1;
    reach.known *= more > 0 ? more : 1;
    reach.written *= more > 0 ? more : 1;
    reach.chance.times *= more;
    return reach;
  }

  /// A share of 0 is one that only a run shows.
  [[nodiscard]] Reach by_chance(double share) const {
    Reach reach = repeated(share);
    reach.certain = false;
    return reach;
  }

  [[nodiscard]] Reach rarely() const {
    Reach reach = by_chance(0);
    reach.chance.is_rare = true;
    return reach;
  }

  [[nodiscard]] Reach in_lane(std::size_t other) const {
    Reach reach = *this;
    reach.lane = other;
    return reach;
  }

  [[nodiscard]] Profile::Work piece(const Law& time) const {
    return {.time = time, .times = times, .lane = lane, .chance = chance, .written_times = written};
  }

  /// The distribution of a number, or of the variable that is its whole formula.
  [[nodiscard]] std::optional<Law> law_of(const NumberKey& number) const {
    const auto variable =
        variables->find(number.formula ? number.formula->lone_name().value_or("") : "");
    return variable == variables->end() ? number.law : variable->second;
  }

  /// The key of a call or a hold, as `Profile::Call::key`. Each place that draws one has its own.
  [[nodiscard]] std::string key_of(const Step& step) const {
    const Node key = step.key ? step.key->node : Node();
    if (key && !key.is_scalar()) {
      return std::to_string(key.mark().line) + ":" + std::to_string(key.mark().column);
    }
    return key && key.text() != "key" ? key.text() : variables->contains("key") ? "key" : "";
  }

  void set_key(const Step& step, Profile::Call& call) const {
    call.key = key_of(step);
    call.passes_key = call.key.empty();
    if (!call.passes_key) {
      const auto variable = variables->find(call.key);
      call.keys = variable != variables->end() ? variable->second
                  : step.key                   ? step.key->law
                                               : std::nullopt;
      call.constant_key = constant_of(call.keys);
    }
  }

  /// The steps for one result of a step.
  [[nodiscard]] Reach after(const Step& step, bool misses) const {
    Reach reach = by_chance(0);
    if (step.call && step.keys.empty()) {
      reach.chance = chance;
      reach.chance.after.push_back({*step.call, misses, key_of(step)});
    }
    return reach;
  }
};

/// Makes lanes that run at the same time, or instead of each other.
class LaneFork {
 public:
  LaneFork(Profile::Operation& operation, std::size_t parent)
      : operation_(operation), parent_(parent) {}

  std::size_t add(double share = 1) {
    const std::size_t lane = operation_.add_lane({parent_, first_, share});
    first_ = first_ == 0 ? lane : first_;
    return lane;
  }

 private:
  Profile::Operation& operation_;
  std::size_t parent_;
  std::size_t first_ = 0;
};

/// A step of unknown frequency counts once in its lane, so the lane has the loops around it.
Reach with_known_loops(Reach reach, Profile::Operation& sum) {
  if (reach.times == 0 && reach.known != 1) {
    reach.lane = LaneFork(sum, reach.lane).add(reach.known);
    reach.known = 1;
  }
  return reach;
}

/// The mean number of repetitions; 0 if a formula decides.
double times_of(const Step& step) {
  if (step.while_true) {
    return 0;
  }
  if (!step.for_each_of.empty()) {
    // A name may be that of a list, whose length is known only after a run.
    return static_cast<double>(std::ranges::count_if(step.for_each_of, [](const NumberKey& item) {
      return !item.formula || !item.formula->lone_name();
    }));
  }
  const std::optional<NumberKey>& times = step.for_each ? step.for_each : step.repeat;
  if (!times) {
    return 1;
  }
  return times->law ? std::max(times->law->mean(), 0.0) : 0;
}

Precision precision_of(const Step& step) {
  const bool is_formula = (step.repeat && !step.repeat->law) || (step.work && !step.work->law) ||
                          (step.wait && !step.wait->law);
  const bool has_condition = std::ranges::any_of(
      step.branch, [](const Way& way) { return way.when.has_value() || !way.share; });
  if (is_formula || has_condition || step.while_true || step.for_each ||
      !step.for_each_of.empty() || !step.keys.empty() || step.all_shards || !step.on.empty() ||
      !step.not_found.empty() || !step.otherwise.empty() || step.fail || step.finish || step.hold ||
      !step.policy.is_single_try()) {
    return Precision::kLowerBound;
  }
  return step.wait || step.parallel ? Precision::kMeans : Precision::kTimes;
}

/// 0 for a formula.
double mean_of(const std::optional<NumberKey>& number) {
  return number && number->law ? number->law->mean() : 0;
}

bool ends(const Steps& steps) {
  return std::ranges::any_of(steps, [](const Step& step) { return step.fail || step.finish; });
}

bool may_end(const Steps& steps) {
  return ends(steps) || std::ranges::any_of(steps, [](const Step& step) {
           return may_end(step.steps) || may_end(step.not_found) ||
                  std::ranges::any_of(step.branch,
                                      [](const Way& way) { return may_end(way.steps); }) ||
                  std::ranges::any_of(step.on, [](const auto& way) { return may_end(way.second); });
         });
}

/// A result that a healthy callee gives, too.
bool is_by_rule(std::optional<Status> status) {
  return status == Status::kConflict || status == Status::kRateLimited;
}

/// With `fork`, each step has a lane of its own.
void add(const Steps& steps, Reach reach, Profile::Operation& sum, LaneFork* fork = nullptr);

/// The steps that depend on chance, a condition or a result. The time of a request is that of its
/// longest way without a failure.
void add_ways(const Step& step, const Reach& reach, Profile::Operation& sum) {
  LaneFork ways(sum, reach.lane);
  const auto add_way = [&](const Steps& steps, const Reach& own, bool is_failure) {
    if (!steps.empty()) {
      add(steps, own.in_lane(ways.add(is_failure ? 0 : 1)), sum);
    }
  };
  add_way(step.not_found, reach.after(step, true), false);
  add_way(step.otherwise, may_end(step.steps) ? reach.by_chance(0) : reach.rarely(), true);
  for (const Way& way : step.branch) {
    if (way.share > 0) {
      add(way.steps, reach.by_chance(*way.share), sum);
    } else {
      add_way(way.steps, way.share ? reach.rarely() : reach.by_chance(0), way.share.has_value());
    }
  }
  for (const auto& [result, inner] : step.on) {
    const std::optional<Status> status = find_result(result);
    if (status == Status::kNotFound || status == Status::kOk) {
      add_way(inner, reach.after(step, status == Status::kNotFound), false);
    } else {
      add_way(inner, is_by_rule(status) ? reach.by_chance(0) : reach.rarely(), true);
    }
  }
}

/// The requests that go on after a step, some of whose ways end them.
Reach reach_after(const Step& step, Reach reach, Profile::Operation& sum) {
  const auto follow = [&](const Steps& way, std::optional<Status> status) {
    const bool is_result = status == Status::kOk || status == Status::kNotFound;
    if (is_result && step.call && step.keys.empty() && ends(way)) {
      reach.chance = reach.after(step, status == Status::kOk).chance;
    } else {
      sum.may_do_less = sum.may_do_less || ((is_result || is_by_rule(status)) && may_end(way));
    }
  };
  follow(step.not_found, Status::kNotFound);
  for (const auto& [result, inner] : step.on) {
    follow(inner, find_result(result));
  }
  double ended = step.fail || step.finish ? 1 : 0;
  for (const Way& way : step.branch) {
    ended += ends(way.steps) ? way.share.value_or(0) : 0;
    sum.may_do_less = sum.may_do_less || (!(way.share && ends(way.steps)) && may_end(way.steps));
  }
  sum.may_do_less = sum.may_do_less || may_end(step.steps);
  return ended >= 1 ? reach.rarely() : ended > 0 ? reach.by_chance(1 - ended) : reach;
}

/// Gives the steps that hold a resource or a connection a lane of their own.
std::size_t add_block(const Step& step, const Reach& reach, Profile::Operation& sum) {
  Profile::Block block{.limit = {},
                       .lane = LaneFork(sum, reach.lane).add(),
                       .entry = {.to = {}, .times = reach.times, .chance = reach.chance}};
  reach.set_key(step, block.entry);
  if (step.hold) {
    sum.blocks.emplace_back(block).limit = step.hold->name;
  }
  if (step.policy.connections) {
    sum.blocks.emplace_back(block).limit = pool_name(*step.policy.connections, "");
  }
  return block.lane;
}

/// The name in the formula of `bytes`, if that is all of it; else empty.
std::string name_in_bytes(const Step& step) {
  return step.bytes && step.bytes->formula ? step.bytes->formula->lone_name().value_or("") : "";
}

void add_reply(const Step& step, const Reach& reach, Profile::Operation& sum) {
  sum.reply_bytes += reach.times * mean_of(step.bytes);
  sum.reply_sizes = step.bytes && step.bytes->law ? step.bytes->law : sum.reply_sizes;
  if (const std::optional<Law> bytes = step.bytes ? reach.law_of(*step.bytes) : std::nullopt) {
    sum.replies.push_back(reach.piece(*bytes));
  }
  const std::string name = name_in_bytes(step);
  const auto passed =
      std::find_if(sum.calls.rbegin(), sum.calls.rend(), [&name](const Profile::Call& call) {
        return call.is_awaited && (name == "reply.bytes" || name == call.reply_name + ".bytes");
      });
  if (passed != sum.calls.rend()) {
    passed->reply_passed += reach.times;
  } else {
    sum.has_unknown_sizes = sum.has_unknown_sizes || (step.bytes && !step.bytes->law);
  }
}

/// True if the steps after the result "not found" end the request without success.
bool ends_without_row(const Step& step) {
  const auto gives_up = [](const Step& one) {
    return one.fail || one.finish.value_or(Status::kOk) != Status::kOk;
  };
  return std::ranges::any_of(step.not_found, gives_up) ||
         std::ranges::any_of(step.on, [&gives_up](const auto& way) {
           return find_result(way.first) == Status::kNotFound &&
                  std::ranges::any_of(way.second, gives_up);
         });
}

void add_call(const Step& step,
              const CallReference& to,
              const Reach& reach,
              Profile::Operation& sum) {
  const Reach sent = step.keys.empty() ? reach : with_known_loops(reach.by_chance(0), sum);
  Profile::Call call{.to = to,
                     .times = sent.times,
                     .certain = sent.certain,
                     .has_keys = !step.keys.empty(),
                     .is_awaited = step.call.has_value(),
                     .bytes = step.bytes ? step.bytes->law.value_or(Law()) : Law(),
                     .limits = limits_of(step.policy, to.component),
                     .pool = pool_of(step.policy, to.component),
                     .all_shards = step.all_shards,
                     .lane = sent.lane,
                     .passes_bytes = name_in_bytes(step) == "bytes",
                     .chance = sent.chance,
                     .reply_name = step.as.value_or(""),
                     .written_times = sent.written,
                     .needs_row = ends_without_row(step)};
  sum.has_unknown_sizes =
      sum.has_unknown_sizes || (step.bytes && !step.bytes->law && !call.passes_bytes);
  call.has_unknown_bytes = step.bytes && !step.bytes->law && !call.passes_bytes &&
                           !name_in_bytes(step).ends_with(".bytes");
  reach.set_key(step, call);
  if (!step.changes.empty()) {  // their keys count instead; a new value may be an insert
    const auto named = std::ranges::find_if(step.changes, [](const ChangeKeys& change) {
      return constant_of(change.key.law) && (change.add || !change.table);
    });
    const auto is_passed = [](const ChangeKeys& change) { return change.key.node.text() == "key"; };
    call.constant_key = named == step.changes.end() ? std::nullopt : constant_of(named->key.law);
    call.passes_key = named == step.changes.end() && std::ranges::any_of(step.changes, is_passed);
    call.key = call.passes_key ? "" : "its changes";
    call.keys.reset();
  }
  sum.calls.push_back(std::move(call));
  for (const ChangeKeys& change : step.changes) {
    if (change.table) {  // a part of this call, but the table must exist
      sum.calls.push_back(
          {{to.component, "write_" + change.table->name, change.table->node}, 0, false});
      sum.calls.back().chance.is_rare = true;
      sum.calls.back().lane = sum.add_lane({.share = 0});
    }
  }
}

Profile::Burst begun_burst(const Reach& reach, const Profile::Operation& sum) {
  return {.times = reach.times,
          .written_times = reach.written,
          .is_rare = reach.chance.is_rare,
          .repeats = Law::constant(1.0),
          .works = {sum.works.size(), 0},
          .delays = {sum.delays.size(), 0},
          .calls = {sum.calls.size(), 0}};
}

void end_burst(Profile::Burst burst, Profile::Operation& sum) {
  burst.works.second = sum.works.size();
  burst.delays.second = sum.delays.size();
  burst.calls.second = sum.calls.size();
  sum.bursts.push_back(std::move(burst));
}

/// The inner steps of a step, which it may repeat.
void add_loop(const Step& step, const Reach& reach, Profile::Operation& sum) {
  const std::optional<NumberKey>& count = step.for_each ? step.for_each : step.repeat;
  const double times = times_of(step);
  const std::optional<Law> repeats = count       ? reach.law_of(*count)
                                     : times > 1 ? std::optional(Law::constant(times))
                                                 : std::nullopt;
  Profile::Burst burst = begun_burst(reach, sum);
  Reach inner = reach.repeated(times);
  if (repeats && repeats->mean() > 0) {
    inner.written = reach.written * repeats->mean();
  }
  add(step.steps, inner, sum);
  if (repeats && repeats->mean() > 0) {
    burst.repeats = *repeats;
    burst.at_once = static_cast<double>(step.at_once.value_or(1));
    end_burst(burst, sum);
  }
  sum.has_open_amounts =
      sum.has_open_amounts || (!repeats && times == 0) || (step.work && !step.work->law);
}

void add(const Step& step, Reach reach, Profile::Operation& sum) {
  reach = with_known_loops(reach, sum);
  sum.precision = std::min(sum.precision, precision_of(step));
  sum.may_do_more = sum.may_do_more || (step.work && !step.work->law) ||
                    (step.wait && !step.wait->law) || step.policy.hedge_after ||
                    step.contention > 0 || step.coherency > 0;
  for (const auto& [name, value] : step.set) {
    if (const auto [variable, is_new] = reach.variables->try_emplace(name, value.law); !is_new) {
      variable->second.reset();
    }
  }
  if (step.work && step.work->law) {
    sum.works.push_back(reach.piece(*step.work->law));
    sum.serial_ns += reach.times * step.work->law->mean() * step.contention.value_or(0);
  }
  if (step.wait && step.wait->law) {
    sum.delays.push_back(reach.piece(*step.wait->law));
  }
  if (const Status result =
          step.fail.value_or(step.finish.value_or(step.respond.value_or(Status::kOk)));
      result != Status::kOk) {
    (result == Status::kNotFound ? sum.missing_share : sum.fail_share) += reach.times;
    sum.may_find_nothing =
        sum.may_find_nothing ||
        (result == Status::kNotFound && reach.chance.times == 0 && !reach.chance.is_rare);
  }
  if (step.respond || step.finish) {
    add_reply(step, reach, sum);
  }
  sum.overlaps = sum.overlaps || step.parallel || step.at_once.value_or(1) > 1;
  const std::size_t first_call = sum.calls.size();
  for (const std::optional<CallReference>& call : {step.call, step.publish}) {
    if (call) {
      add_call(step, *call, reach, sum);
    }
  }
  const double times = times_of(step);
  const auto at_once = static_cast<double>(step.at_once.value_or(1));
  const bool holds = step.hold || (step.policy.connections && !step.call);
  const std::size_t block = holds ? add_block(step, reach, sum) : reach.lane;
  const std::size_t body = at_once > 1 && times > 1
                               ? LaneFork(sum, block).add(std::ceil(times / at_once) / times)
                               : block;
  add_loop(step, reach.in_lane(body), sum);
  for (std::size_t inner = first_call; !step.call && inner < sum.calls.size(); ++inner) {
    Profile::Call& call = sum.calls[inner];
    call.pool = call.pool || !call.is_awaited ? call.pool : pool_of(step.policy, "");
  }
  if (step.parallel) {
    LaneFork fork(sum, reach.lane);
    Profile::Burst burst = begun_burst(reach, sum);
    add(*step.parallel, reach, sum, &fork);
    burst.at_once = static_cast<double>(step.parallel->size());
    end_burst(burst, sum);
  }
  add_ways(step, reach, sum);
}

void add(const Steps& steps, Reach reach, Profile::Operation& sum, LaneFork* fork) {
  for (const Step& step : steps) {
    add(step, fork == nullptr ? reach : reach.in_lane(fork->add()), sum);
    if (step.respond && &step != &steps.back()) {
      sum.overlaps = true;
      reach.lane = sum.add_lane({.share = 0});  // the caller has its reply
    }
    if (&step != &steps.back()) {
      reach = reach_after(step, reach, sum);
    }
  }
}

}  // namespace

std::size_t count_written(const Steps& steps) {
  std::size_t count = 0;
  for (const Step& step : steps) {
    count += 1 + count_written(step.steps) + count_written(step.not_found) +
             count_written(step.otherwise);
    count += step.parallel ? count_written(*step.parallel) : 0;
    for (const Way& way : step.branch) {
      count += count_written(way.steps);
    }
    for (const auto& [result, inner] : step.on) {
      count += count_written(inner);
    }
  }
  return count;
}

Profile::Operation operation_of(const std::string& name, const Steps& steps) {
  Profile::Operation operation{.name = name, .precision = Precision::kTimes};
  Variables variables;
  add(steps, {&variables}, operation);
  return operation;
}

}  // namespace napkin::components
