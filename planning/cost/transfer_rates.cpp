#include "planning/cost/transfer_rates.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "sim/base/ranges.h"
#include "sim/model/managed_price.h"
#include "sim/model/system_model.h"
#include "sim/model/traffic.h"
#include "sim/spec/part_owner.h"
#include "sim/stats/transfers.h"

namespace napkin::planning {

namespace {

/// The size of a reply, also if the operation passes on the reply of its call.
double reply_size(const Traffic& traffic, const Traffic::Operation& operation, int depth = 0) {
  constexpr int kDepthMax = 8;
  if (!operation.profile->forwards_reply || operation.callees.empty() || depth == kDepthMax) {
    return operation.profile->reply_bytes;
  }
  double sum = 0;
  for (const Traffic::Callee& callee : operation.callees) {
    sum += reply_size(traffic, traffic.operations()[callee.operation], depth + 1);
  }
  return std::max(operation.profile->reply_bytes,
                  sum / static_cast<double>(operation.callees.size()));
}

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

void add_call_transfers(const SystemModel& model,
                        const Traffic& traffic,
                        const Traffic::Operation& caller,
                        const Traffic::Callee& callee,
                        TransferRates& rates) {
  const Profile::Call& call = caller.profile->calls[callee.call];
  const Traffic::Operation& called = traffic.operations()[callee.operation];
  const double calls = caller.requests * call.times * callee.share;
  const bool is_far = called.part->spread.empty() && called.part->region != callee.region;
  const double here = share_in(*called.part, callee.region);
  const double elsewhere = is_far                                          ? 1
                           : called.part->plan.profile.charges && here > 0 ? 0
                                                                           : 1 - here;
  const ScenarioPlan& plan = traffic.plan();
  const bool is_paid =
      is_paid_between(
          price_of(plan, *caller.part).party, price_of(plan, *called.part).party, false) &&
      !called.part->plan.profile.charges;
  const double across =
      !is_paid
          ? 0
          : (1 - elsewhere) * share_across_zones(model.of(*caller.part).instances,
                                                 model.of(*called.part).instances,
                                                 traffic.plan().regions[callee.region].keys.zones);
  const auto add = [&](const ScenarioPlan::Part& from, const ScenarioPlan::Part& to, double bytes) {
    if (!is_in_data_centre(from) || owner_of(to) == PartOwner::kTest) {
      return;
    }
    TransferRate& rate = rates[from.name];
    if (is_in_data_centre(to)) {
      rate.to_zones += calls * across * bytes;
      rate.to_regions += calls * elsewhere * bytes;
    } else {
      rate.to_users += calls * bytes;
    }
  };
  add(*caller.part, *called.part, call.passes_bytes ? request_size(traffic, caller) : call.bytes);
  add(*called.part, *caller.part, reply_size(traffic, called));
}

}  // namespace

TransferRates measured_transfers(const RunResult& result) {
  TransferRates rates;
  const auto rate = [&result](std::uint64_t bytes) {
    return result.per_second(static_cast<std::int64_t>(bytes));
  };
  for (const ComponentResult& component : result.components) {
    const Transfers& sent = component.transfers;
    // A result also has an entry for the links between regions, which is no part and sends nothing.
    if (sent.to_zones + sent.to_regions + sent.to_users > 0) {
      rates[component.name] = {rate(sent.to_zones), rate(sent.to_regions), rate(sent.to_users)};
    }
  }
  return rates;
}

TransferRates forecast_transfers(const Traffic& traffic) {
  TransferRates rates;
  if (!traffic.is_finite()) {
    return rates;
  }
  for (const Traffic::Source& source : traffic.sources()) {
    const Traffic::Operation& called = traffic.operations()[source.callee];
    if (is_in_data_centre(*called.part) && !is_in_data_centre(*source.part) &&
        owner_of(*source.part) != PartOwner::kTest) {
      rates[called.part->name].to_users += source.per_second * reply_size(traffic, called);
    }
  }
  const SystemModel model(traffic.plan());
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      add_call_transfers(model, traffic, caller, callee, rates);
    }
  }
  return rates;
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
    if (is_replicated && (!operation.part->spread.empty() ||
                          (has_zones && price_of(plan, *operation.part).party == Party::kServer))) {
      add_once(unknown, "the replication of " + billed_name(part));
    }
    for (const Traffic::Callee& callee : operation.callees) {
      const ScenarioPlan::Part& called = *traffic.operations()[callee.operation].part;
      const Profile::Call& call = operation.profile->calls[callee.call];
      const bool has_price = has_zones || plan.regions.size() > 1 || called.plan.profile.charges ||
                             !is_in_data_centre(called) || !is_in_data_centre(*operation.part);
      const bool is_unknown = call.times == 0 || (operation.requests == 0 && part.load);
      if (is_unknown && has_price && &called != operation.part &&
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
