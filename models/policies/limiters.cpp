#include "models/policies/limiters.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <mutex>
#include <string_view>
#include <utility>
#include <variant>

#include "models/policies/reported_load.h"
#include "sim/script/script.h"
#include "sim/script/script_keys.h"

namespace napkin::policies {

namespace {

constexpr std::string_view kFunctionsOfLimiter[] = {"admit(state, now, rule)"};
constexpr std::string_view kOptionsOfGate[] = {"finished"};
constexpr ScriptInterface kLimiterInterface{kFunctionsOfLimiter};
constexpr ScriptInterface kGateInterface{kFunctionsOfLimiter, true, kOptionsOfGate};

std::int64_t burst_of(const algorithms::LimiterOptions& options) {
  return options.burst == 0 ? options.rate.count : options.burst;
}

}  // namespace

struct LimiterMaker::Instance {
  Instance(const PolicyChoice& choice, std::uint64_t seed)
      : script(choice.script, seed),
        rule(script.make_table()),
        hears_ends(script.offers("finished")),
        reads_load(script.parameters_of("finished") > 4),
        reads_request(script.parameters_of("admit") > 3) {}

  /// Each state may have this much memory.
  void count_states(std::int64_t change) {
    constexpr std::int64_t kBytesOfState = 1024;
    states += change;
    script.sandbox().allow_further_bytes(static_cast<std::size_t>(kBytesOfState * states));
  }

  Script script;
  Script::Table rule;
  bool hears_ends;
  bool reads_load;
  bool reads_request;
  Script::Argument request = Script::Nil{};  // a table, if its server passes requests on
  bool has_lost_wait = false;
  std::array<bool, 3> has_returned{};  // from admit: the integer 0, the integer 1, anything else
  std::int64_t states = 0;
  std::mutex mutex;  // several regions may copy the same snapshot of a server at once
};

class LimiterMaker::ScriptedLimiter final : public algorithms::Limiter {
 public:
  ScriptedLimiter(Instance& instance,
                  const algorithms::LimiterOptions& options,
                  const ScriptValue& state)
      : instance_(instance), options_(options), state_(instance.script.make_table(state)) {
    instance_.count_states(1);
  }

  ~ScriptedLimiter() override {
    instance_.script.release(state_);
    instance_.count_states(-1);
  }

  ScriptedLimiter(const ScriptedLimiter&) = delete;
  ScriptedLimiter& operator=(const ScriptedLimiter&) = delete;

  [[nodiscard]] std::int64_t limit() const override { return burst_of(options_); }

  [[nodiscard]] const algorithms::LimiterOptions& options() const { return options_; }

  void note_end(Time now, Duration latency, const Reply& reply) {
    const LoadArgument load(instance_.script, instance_.reads_load ? &reply : nullptr);
    instance_.script.call("finished",
                          {state_,
                           to_seconds(latency),
                           to_seconds(now),
                           to_string(reply.status),
                           load.value(),
                           instance_.rule});
  }

  /// A copy in another instance of the script.
  [[nodiscard]] std::unique_ptr<Limiter> copy_to(Instance& instance,
                                                 const algorithms::LimiterOptions& options) const {
    std::unique_lock lock(instance_.mutex);
    const std::optional<ScriptValue> state = instance_.script.content_of(state_);
    lock.unlock();
    if (!state) {
      instance.script.fail("admit",
                           "has a state that cannot be copied; keep only numbers, strings, "
                           "booleans and plain tables in it, each table once");
    }
    auto copy = std::make_unique<ScriptedLimiter>(
        instance, options, state.value_or(ScriptValue{ScriptValue::Type::kTable}));
    copy->has_admitted_ = has_admitted_;
    return copy;
  }

 private:
  algorithms::Decision decide(Time now, std::int64_t /*cost*/) override {
    constexpr double kDelayMax = 86'400;
    Script& script = instance_.script;
    script.set(instance_.rule, "limit", options_.rate.count);
    script.set(instance_.rule, "per", to_seconds(options_.rate.per));
    script.set(instance_.rule, "burst", limit());
    const std::optional<ScriptValue> result =
        script.call("admit", {state_, to_seconds(now), instance_.rule, instance_.request});
    const ScriptValue::Type type = result ? result->type : ScriptValue::Type::kNil;
    note_truth_as_number(type == ScriptValue::Type::kInteger ? result->integer : -1);
    if ((type == ScriptValue::Type::kInteger || type == ScriptValue::Type::kNumber) &&
        result->number >= 0 && result->number <= kDelayMax) {
      has_admitted_ = true;
      if (result->number > 0 && std::holds_alternative<Script::Nil>(instance_.request) &&
          !std::exchange(instance_.has_lost_wait, true)) {
        script.note_slip(
            "the wait that admit returns is ignored, because only the kind limiter delays "
            "requests");
      }
      return {.admitted = true, .delay = Duration{std::llround(result->number * 1e9)}};
    }
    if (result && type != ScriptValue::Type::kBoolean) {
      script.reject("admit", *result, "true, false, or the seconds to wait, at most a day");
    }
    has_admitted_ = type == ScriptValue::Type::kBoolean && result->integer != 0;
    return {.admitted = has_admitted_};
  }

  /// A script that returns only 0 and 1 probably means false and true.
  void note_truth_as_number(std::int64_t returned) {
    auto& seen = instance_.has_returned;
    const std::size_t sort = returned == 0 ? 0 : returned == 1 ? 1 : 2;
    if (!std::exchange(seen.at(sort), true) && seen == std::array{true, true, false}) {
      instance_.script.note_slip(
          "admit returns 0 and 1, which are seconds to wait and let each request pass; to reject "
          "one, return false");
    }
  }

  std::int64_t count_remaining(Time /*now*/) override {
    constexpr double kMost = 1e18;
    const double stated = instance_.script.number_at(state_, "remaining");
    return std::isnan(stated) ? std::int64_t{has_admitted_}
                              : static_cast<std::int64_t>(std::clamp(stated, 0.0, kMost));
  }

  Instance& instance_;
  algorithms::LimiterOptions options_;
  Script::Table state_;
  bool has_admitted_ = true;
};

Value<PolicyChoice> limiter_value(bool may_delay) {
  const auto is_known = [](std::string_view name) {
    return algorithms::limiter_traits(name).shape != algorithms::LimiterTraits::Shape::kUnknown;
  };
  return policy_value({.names = algorithms::limiter_names(),
                       .is_known = is_known,
                       .meanings = {{"leaking_bucket", may_delay ? "leaking_bucket" : "gcra"}}},
                      may_delay ? &kGateInterface : &kLimiterInterface);
}

algorithms::LimiterTraits traits_of_limiter(const PolicyChoice& choice) {
  return choice.script || choice.name.empty() ? algorithms::LimiterTraits{}
                                              : algorithms::limiter_traits(choice.name);
}

LimiterMaker::LimiterMaker(PolicyChoice choice, std::uint64_t seed)
    : choice_(std::move(choice)),
      seed_(seed),
      instance_(choice_.script ? std::make_unique<Instance>(choice_, seed) : nullptr) {}

LimiterMaker::LimiterMaker(const LimiterMaker& other) : LimiterMaker(other.choice_, other.seed_) {}

LimiterMaker::~LimiterMaker() = default;

std::unique_ptr<algorithms::Limiter> LimiterMaker::make(const algorithms::LimiterOptions& options) {
  return instance_ ? std::make_unique<ScriptedLimiter>(
                         *instance_, options, ScriptValue{ScriptValue::Type::kTable})
                   : algorithms::make_limiter(choice_.name, options);
}

std::unique_ptr<algorithms::Limiter> LimiterMaker::copy_of(const algorithms::Limiter& limiter) {
  return instance_ ? changed(limiter, dynamic_cast<const ScriptedLimiter&>(limiter).options())
                   : limiter.copy();
}

std::unique_ptr<algorithms::Limiter> LimiterMaker::changed(
    const algorithms::Limiter& limiter, const algorithms::LimiterOptions& options) {
  return dynamic_cast<const ScriptedLimiter&>(limiter).copy_to(*instance_, options);
}

void LimiterMaker::note_request(const Request& request) {
  if (!instance_) {
    return;
  }
  Script& script = instance_->script;
  if (std::holds_alternative<Script::Nil>(instance_->request)) {
    instance_->request = script.make_table();
  }
  if (instance_->reads_request) {
    const Script::Table table = std::get<Script::Table>(instance_->request);
    script.set(table, "key", std::bit_cast<std::int64_t>(request.key));
    script.set(table, "user", std::bit_cast<std::int64_t>(request.user));
    script.set(table, "priority", std::int64_t{request.priority});
  }
}

void LimiterMaker::note_end(algorithms::Limiter& limiter,
                            Time now,
                            Duration latency,
                            const Reply& reply) {
  if (instance_ && instance_->hears_ends) {
    dynamic_cast<ScriptedLimiter&>(limiter).note_end(now, latency, reply);
  }
}

void LimiterMaker::reseed(std::uint64_t bits) {
  if (instance_) {
    instance_->script.sandbox().reseed(bits);
  }
}

}  // namespace napkin::policies
