#include "sim/compile/load_checks.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/compile/connection_checks.h"
#include "sim/component/part_names.h"

namespace napkin {

namespace {

class LoadCheck {
 public:
  LoadCheck(ScenarioPlan& plan, const ScenarioPlan::Part& part)
      : plan_(plan), part_(part), name_(plan.common_name(part)) {}

  void check_spikes(const LoadShape& load) {
    const RunKeys& run = plan_.keys.run;
    for (const LoadShape::Spike& spike : load.spikes) {
      const Time end = add_saturating(spike.at, spike.lasting);
      if (spike.times > 1 && end - spike.lasting / 2 > run.duration && spike.at > Time{0}) {
        const bool has_begun = spike.at < run.duration;
        warn(has_begun ? NoticeCode::kLaterPeak : NoticeCode::kLoadNotReached,
             "arrivals",
             fmt::format("the run ends at {}, {} the spike of {} at {}",
                         format_quantity(run.duration),
                         has_begun ? "early in" : "before",
                         name_,
                         format_quantity(spike.at)),
             "to include it: --set run.duration=" +
                 format_quantity(add_saturating(end, spike.lasting)));
      } else if (spike.times > 1 && end <= run.warm_up.length) {
        warn(NoticeCode::kLoadNotReached,
             "arrivals",
             fmt::format("the spike of {} at {} ends within the warm-up, which is not measured",
                         name_,
                         format_quantity(spike.at)),
             "to include it: --set run.warm_up=" + format_quantity(spike.at));
      }
    }
  }

  /// The clients themselves report a recording that is cut off.
  void check_curve(const LoadShape& load) {
    if (const Time end = plan_.keys.run.duration; !load.is_recorded && load.peak_at > end) {
      warn(NoticeCode::kLaterPeak,
           "arrivals",
           fmt::format("the run ends at {}, before the load of {} has its peak",
                       format_quantity(end),
                       name_),
           "to include it: --set run.duration=" + format_quantity(load.peak_at));
    }
  }

  /// Users with equal pauses stay in step. Short pauses matter little, because replies spread them.
  void check_pauses(const LoadShape& load) {
    constexpr double kCrowd = 100;
    const std::string written = part_.node.at("think_time").text();
    const Parsed<Quantity> pause = parse_quantity(written, QuantityKind::kDuration);
    if (load.is_closed && load.scale.value >= kCrowd && pause && Duration(pause->whole) >= 1s &&
        !part_.node.at("ramp_up")) {
      warn(NoticeCode::kInput,
           "think_time",
           fmt::format(
               "all users of {} start together and pause equally long, so they send in waves",
               name_),
           fmt::format(
               "write think_time: {{exponential: {0}}}, or ramp_up: {0}; for waves, ramp_up: 0s",
               written));
    }
  }

  /// A low rate beside many users was probably meant for each of them.
  void check_rate_of_users() {
    constexpr double kRateMax = 5;
    constexpr double kUsersMin = 100;
    const Node arrivals = part_.node.at("arrivals");
    const std::string written = arrivals.at(arrivals.at("poisson") ? "poisson" : "constant").text();
    const Parsed<Quantity> rate = parse_quantity(written, QuantityKind::kRate);
    const Parsed<Quantity> users =
        parse_quantity(part_.node.at("users").text(), QuantityKind::kCount);
    if (rate && users && rate->value > 0 && rate->value <= kRateMax && users->value >= kUsersMin &&
        10 * rate->value * to_seconds(plan_.keys.run.duration) < users->value) {
      warn(NoticeCode::kInput,
           "arrivals",
           fmt::format("{} is the rate of all {} users of {} together",
                       written,
                       part_.node.at("users").text(),
                       name_),
           fmt::format("if each of them sends that much, write {}",
                       format_quantity(QuantityKind::kRate, rate->value * users->value)));
    }
  }

  /// A hot key is usually written as a small number, or beside requests with other keys.
  void check_key(const Profile::Source& source) {
    constexpr double kCountMin = 1000;
    if (const double key = source.constant_key.value_or(0); key >= kCountMin) {
      warn(NoticeCode::kConstantKey,
           "key",
           fmt::format(
               "all requests of {} to {} have the one key {:.0f}", name_, source.to.text(), key),
           fmt::format("for so many keys, write key: {{zipf: {{n: {:.0f}}}}}", key));
    }
  }

  /// `per` is the key of a pool for the callee. A library may write it, whatever it calls.
  void check_pool_scope(const Node& per, const ScenarioPlan::Part& callee) {
    const std::vector<InstanceStep>& steps = callee.plan.profile.instance_steps;
    if (per && per.text() != "component" && per.mark().origin() != Origin::kProduct &&
        (steps.empty() || steps.front().name != "shard")) {
      warn(NoticeCode::kNoEffect,
           per,
           fmt::format("per has no effect, because {} has no shards", plan_.common_name(callee)),
           "remove it");
    }
  }

  /// A total of workers, or the partitions of a consumer that works in order, may be too few.
  void check_workers(const Profile::Call& call, const ScenarioPlan::Part& callee) {
    const Profile& profile = callee.plan.profile;
    if (profile.servers.empty() || !profile.are_instances_interchangeable ||
        profile.starts_on_demand) {
      return;
    }
    const auto replicas = static_cast<double>(profile.servers.front().instances);
    double at_once = replicas;
    std::vector<std::string> keys;
    for (const Profile::Limit& limit : call.limits) {
      if (!limit.is_of_instance && !limit.key.empty() && !limit.grows_with(profile) &&
          limit.size < replicas) {
        at_once = std::min(at_once, limit.size);
        keys.push_back(limit.key);
      }
    }
    if (!keys.empty()) {
      warn(NoticeCode::kIdleReplicas,
           "consumers",
           fmt::format("{} keeps at most {:.0f} of the {:.0f} replicas of {} busy",
                       name_,
                       at_once,
                       replicas,
                       plan_.common_name(callee)),
           fmt::format("for all of them, raise {} to {:.0f}", fmt::join(keys, " and "), replicas));
    }
  }

 private:
  void warn(NoticeCode code, const char* key, std::string message, std::string hint) {
    warn(code,
         part_.node.at(key) ? part_.node.at(key) : part_.node,
         std::move(message),
         std::move(hint));
  }

  /// The copies of a component in several regions share one warning.
  void warn(NoticeCode code, const Node& place, std::string message, std::string hint) {
    if (find_in(plan_.warnings, message, &Diagnostic::message) == nullptr) {
      plan_.warnings.push_back({place.mark(), 1, std::move(message), std::move(hint), code, name_});
    }
  }

  ScenarioPlan& plan_;
  const ScenarioPlan::Part& part_;
  std::string name_;
};

}  // namespace

void check_loads(ScenarioPlan& plan) {
  const PartIndex index = plan.part_index();
  const bool has_many_keys = std::ranges::any_of(plan.parts, [](const ScenarioPlan::Part& part) {
    return std::ranges::any_of(part.plan.profile.sources,
                               [](const Profile::Source& one) { return !one.constant_key; });
  });
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Profile& profile = part.plan.profile;
    LoadCheck check(plan, part);
    for (const auto& [to, pool] : pool_uses_of(profile)) {
      if (const auto callee = index.resolve(to->component, plan.scope_of(part))) {
        check.check_pool_scope(pool->node.at("per"), plan.parts[*callee]);
      }
    }
    if (!profile.load) {
      check.check_pool_scope(part.node.at("client").at("connections").at("per"), part);
    } else {
      check.check_spikes(*profile.load);
      check.check_curve(*profile.load);
      check.check_pauses(*profile.load);
      check.check_rate_of_users();
    }
    for (const Profile::Source& source : profile.sources) {
      if (!has_many_keys) {
        check.check_key(source);
      }
    }
    for (const Profile::Operation& operation : profile.operations) {
      for (const Profile::Call& call : operation.calls) {
        if (const auto callee = call.is_awaited
                                    ? std::nullopt
                                    : index.resolve(call.to.component, plan.scope_of(part))) {
          check.check_workers(call, plan.parts[*callee]);
        }
      }
    }
  }
}

}  // namespace napkin
