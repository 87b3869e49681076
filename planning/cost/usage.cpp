#include "planning/cost/usage.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/model/managed_price.h"
#include "sim/model/request_mix.h"
#include "sim/model/system_model.h"
#include "sim/spec/part_owner.h"
#include "sim/stats/transfers.h"

namespace napkin::planning {

namespace {

/// The share of calls between different zones, if instances take the zones in turn, and a caller
/// chooses evenly.
double share_across_zones(std::int64_t callers, std::int64_t callees, std::int64_t zones) {
  const auto share = [zones](std::int64_t instances, std::int64_t zone) {
    const std::int64_t in_zone = (instances + zones - 1 - zone) / zones;
    return static_cast<double>(in_zone) / static_cast<double>(instances);
  };
  double same = 0;
  for (std::int64_t zone = 0; zone < zones; ++zone) {
    same += share(callers, zone) * share(callees, zone);
  }
  return std::max(1 - same, 0.0);
}

bool is_in_data_centre(const ScenarioPlan::Part& part) {
  const Profile& profile = part.plan.profile;
  return (!profile.instance_steps.empty() ||
          (profile.charges && !profile.charges->requests.empty())) &&
         is_in_system(part);
}

/// Only the data that a CDN sends to users has a price.
bool is_edge(const ScenarioPlan::Part& part) {
  return part.plan.profile.charges && !part.plan.profile.charges->sent_item.empty();
}

class UsageCalculator {
 public:
  explicit UsageCalculator(const Traffic& traffic)
      : traffic_(traffic), plan_(traffic.plan()), model_(plan_), mix_(traffic) {}

  Usage calculate() && {
    usage_.operations = collected(traffic_.operations(),
                                  [this](const Traffic::Operation& one) { return use_of(one); });
    if (!traffic_.is_finite()) {
      return std::move(usage_);
    }
    for (const Traffic::Source& source : traffic_.sources()) {
      const Traffic::Operation& called = traffic_.operations()[source.callee];
      if (is_in_data_centre(*called.part) && !is_in_data_centre(*source.part) &&
          owner_of(*source.part) != PartOwner::kTest) {
        usage_.transfers[called.part->name].to_users +=
            source.per_second * mix_.reply_bytes(called);
      }
    }
    for (const Traffic::Operation& caller : traffic_.operations()) {
      for (const Traffic::Callee& callee : caller.callees) {
        add_call(caller, callee);
      }
      add_copies(caller);
    }
    return std::move(usage_);
  }

 private:
  [[nodiscard]] OperationUse use_of(const Traffic::Operation& operation) {
    const UsePrice price = price_of(plan_, *operation.part).use;
    const double requests = operation.requests;
    double deliveries = 0;
    for (const Traffic::Callee& callee : operation.callees) {
      deliveries += operation.profile->calls[callee.call].is_awaited ? 0 : requests * callee.calls;
    }
    return {.requests = requests,
            .request_bytes = requests * mix_.request_bytes(operation),
            .reply_bytes = requests * mix_.reply_bytes(operation),
            .blocks = requests *
                      (price.item.empty() ? 1 : mix_.request_blocks(operation, price.block_bytes)),
            .deliveries = deliveries,
            .fetches = deliveries};
  }

  [[nodiscard]] bool is_paid(const ScenarioPlan::Part& from, const ScenarioPlan::Part& to) const {
    return is_paid_between(price_of(plan_, from).party, price_of(plan_, to).party, &from == &to) &&
           !to.plan.profile.charges;
  }

  void add_call(const Traffic::Operation& caller, const Traffic::Callee& callee) {
    const Traffic::Operation& called = traffic_.operations()[callee.operation];
    const double calls = caller.requests * callee.calls;
    const bool is_far = called.part->spread.empty() && called.part->region != callee.region;
    const double here = share_in(*called.part, callee.region);
    const double elsewhere = is_far                                          ? 1
                             : called.part->plan.profile.charges && here > 0 ? 0
                                                                             : 1 - here;
    const double across =
        !is_paid(*caller.part, *called.part)
            ? 0
            : (1 - elsewhere) * share_across_zones(model_.of(*caller.part).instances,
                                                   model_.of(*called.part).instances,
                                                   plan_.regions[callee.region].keys.zones);
    const auto add =
        [&](const ScenarioPlan::Part& from, const ScenarioPlan::Part& to, double bytes) {
          if (!is_in_data_centre(from) || owner_of(to) == PartOwner::kTest ||
              (is_in_data_centre(to) && (is_edge(from) || is_edge(to)))) {
            return;
          }
          TransferRate& rate = usage_.transfers[from.name];
          if (is_in_data_centre(to)) {
            rate.to_zones += calls * across * bytes;
            rate.to_regions += calls * elsewhere * bytes;
          } else {
            rate.to_users += calls * bytes;
          }
        };
    add(*caller.part, *called.part, mix_.request_bytes(caller, callee));
    add(*called.part, *caller.part, mix_.reply_bytes(called));
  }

  /// The copies of a piece of data take the zones in turn.
  void add_copies(const Traffic::Operation& operation) {
    const ScenarioPlan::Part& part = *operation.part;
    if (operation.profile->copies_sent == 0 || !part.spread.empty() || !is_paid(part, part) ||
        !is_in_data_centre(part)) {
      return;
    }
    const double copies = operation.profile->copies_sent + 1;
    const auto zones = static_cast<double>(plan_.regions[part.region].keys.zones);
    usage_.transfers[part.name].to_zones +=
        operation.requests * (copies - std::ceil(copies / zones)) *
        std::max(mix_.request_bytes(operation), operation.profile->copy_bytes);
  }

  const Traffic& traffic_;
  const ScenarioPlan& plan_;
  SystemModel model_;
  RequestMix mix_;
  Usage usage_;
};

OperationUse measured_use(const RunResult& result, const Traffic::Operation& operation) {
  const auto rate = [&result](auto count) {
    return result.per_second(static_cast<std::int64_t>(count));
  };
  OperationUse use;
  const auto* const component =
      find_in(result.components, operation.part->name, &ComponentResult::name);
  if (component == nullptr) {
    return use;
  }
  for (const InstanceResult& instance : component->instances) {
    if (const auto* const own =
            find_in(instance.operations, operation.profile->name, &InstanceOperation::name)) {
      use.requests += rate(own->tally.arrived);
      use.request_bytes += rate(own->volume.request_bytes);
      use.reply_bytes += rate(own->volume.reply_bytes);
      use.blocks += rate(own->tally.arrived) + rate(own->volume.further_blocks);
    }
  }
  use.deliveries = rate(component->handouts.messages);
  use.fetches = rate(component->handouts.fetches);
  return use;
}

}  // namespace

Usage measured_usage(const Traffic& traffic, const RunResult& result) {
  Usage usage{.operations = collected(traffic.operations(), [&](const Traffic::Operation& one) {
                return measured_use(result, one);
              })};
  const auto rate = [&result](std::uint64_t bytes) {
    return result.per_second(static_cast<std::int64_t>(bytes));
  };
  for (const ComponentResult& component : result.components) {
    const Transfers& sent = component.transfers;
    // A result also has an entry for the links between regions, which is no part and sends nothing.
    if (sent.to_zones + sent.to_regions + sent.to_users > 0) {
      usage.transfers[component.name] = {
          rate(sent.to_zones), rate(sent.to_regions), rate(sent.to_users)};
    }
  }
  return usage;
}

Usage calculated_usage(const Traffic& traffic) {
  return UsageCalculator(traffic).calculate();
}

std::vector<std::string> unknown_transfers(const Traffic& traffic) {
  const ScenarioPlan& plan = traffic.plan();
  const SystemModel model(plan);
  std::vector<std::string> unknown;
  for (const Traffic::Source& source : traffic.sources()) {
    if (source.per_second <= 0 && source.part->plan.profile.load) {
      add_once(unknown, "the requests of " + billed_name(model.of(*source.part)));
    }
  }
  for (const Traffic::Operation& operation : traffic.operations()) {
    const ComponentModel& part = model.of(*operation.part);
    const bool has_zones = plan.regions[operation.part->region].keys.zones > 1;
    const bool is_replicated =
        part.copies.value > 1 && !part.profile().are_instances_interchangeable;
    if (is_replicated && !operation.part->spread.empty()) {
      add_once(unknown, "the replication of " + billed_name(part));
    }
    if (operation.profile->has_unknown_sizes) {
      add_once(unknown, "the sizes that " + billed_name(part) + " calculates");
    }
    for (const Traffic::Callee& callee : operation.callees) {
      const ScenarioPlan::Part& called = *traffic.operations()[callee.operation].part;
      const bool has_price = has_zones || plan.regions.size() > 1 || called.plan.profile.charges ||
                             !is_in_data_centre(called) || !is_in_data_centre(*operation.part);
      const bool is_unknown = (callee.calls == 0 && callee.frequency.bound.may_be_more) ||
                              (operation.requests == 0 && part.load);
      if (is_unknown && (has_price || !price_of(plan, called).use.item.empty()) &&
          &called != operation.part &&
          !(part.profile().charges && part.profile().charges->requests.empty())) {
        add_once(unknown,
                 "the calls from " + billed_name(part) + " to " + billed_name(model.of(called)));
      }
    }
  }
  return unknown;
}

std::string billed_name(const ComponentModel& component) {
  return component.part->group + component.key.substr(component.key.rfind('.') + 1);
}

}  // namespace napkin::planning
