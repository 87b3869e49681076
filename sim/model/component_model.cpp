#include "sim/model/component_model.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/component/trials.h"
#include "sim/model/declared_facts.h"
#include "sim/model/part_product.h"
#include "sim/scenario/product.h"

namespace napkin {

namespace {

/// The path from `node` to one of its values: ".on.page[1].connections".
std::optional<std::string> path_below(const Node& node, const Node& value) {
  const Mark& here = node.mark();
  const Mark& wanted = value.mark();
  if (here.source == wanted.source && here.line == wanted.line && here.column == wanted.column &&
      node.is_scalar() == value.is_scalar() &&
      // The maps that one setting has created share its place.
      (value.entries().empty() || node.find(value.entries().front().key) != nullptr)) {
    return "";
  }
  for (const NodeEntry& entry : node.entries()) {
    if (const auto below = path_below(entry.value, value)) {
      return "." + entry.key + *below;
    }
  }
  for (std::size_t index = 0; index < node.items().size(); ++index) {
    if (const auto below = path_below(node.items()[index], value)) {
      return fmt::format("[{}]{}", index, *below);
    }
  }
  return std::nullopt;
}

void add_limits(ComponentModel& model) {
  const auto add = [&model](const Profile::Limit& limit) {
    std::string key = limit.node          ? model.resolved({.path = limit.key}, limit.node).path
                      : limit.key.empty() ? ""
                                          : model.key + "." + limit.key;
    model.limits.push_back({&limit, std::move(key)});
  };
  std::ranges::for_each(model.profile().limits, add);
  for (const Profile::Operation& operation : model.profile().operations) {
    for (const Profile::Call& call : operation.calls) {
      std::ranges::for_each(call.limits, add);
    }
  }
}

void add_load(ComponentModel& model) {
  model.load = model.profile().load;
  if (!model.load) {
    return;
  }
  const auto complete = [&model](std::string& key) {
    key.insert(0, key.empty() ? "" : model.part->path + ".");
  };
  complete(model.load->scale_key);
  complete(model.load->spikes_key);
  complete(model.load->day_start_key);
  for (KeyChange& change : model.load->evenly) {
    complete(change.path);
  }
  for (LoadShape::Request& request : model.load->mix) {
    complete(request.share_key);
  }
  for (KeyChange& change : model.load->hold_peak) {
    complete(change.path);
  }
}

void count_instances(ComponentModel& model) {
  const std::vector<InstanceStep>& steps = model.profile().instance_steps;
  for (const InstanceStep& step : steps) {
    model.instances *= step.count;
  }
  if (model.profile().are_instances_interchangeable) {
    model.copies = {model.instances, model.sizes.empty() ? "" : model.sizes.front().key};
  } else {
    model.copies.value =
        steps.size() > 1 ? steps.back().count : std::min(model.copies.value, model.instances);
  }
}

}  // namespace

double ComponentModel::memory_bytes() const {
  double sum = 0;
  for (const Fact<double>& buffer : buffers) {
    sum += buffer.value;
  }
  return std::max(sum, memory_limit ? memory_limit->value : 0);
}

std::string ComponentModel::address_of(std::int64_t index) const {
  const std::string& step = profile().instance_steps.front().name;
  return fmt::format("{}{}{}[{}]", name(), step.empty() ? "" : ".", step, index);
}

CapacityKey ComponentModel::resolved(CapacityKey given, const Node& anchor) const {
  const ComponentKind* const kind = ComponentKinds::find(part->kind);
  const std::string first = given.path.substr(0, given.path.find_first_of("[."));
  // Machines are no kind. Of their keys, only those of credits have a suffix.
  const bool is_own = kind == nullptr ? !given.suffix.empty() : kind->keys().find(first) != nullptr;
  const std::optional<std::string> below = anchor ? path_below(part->node, anchor) : std::nullopt;
  const bool exists = anchor ? below.has_value() : is_own;
  given.path =
      exists ? key + below.value_or("") + (given.path.empty() ? "" : "." + given.path) : "";
  if (given.path == key + "." + profile().instances && !sizes.empty()) {
    given.path = sizes.front().key;  // `regions` may have the numbers
  }
  const auto bound = bounds.find(given.path);
  if (bound != bounds.end() && given.most == 0 && given.suffix.empty()) {
    given.most = bound->second;
  }
  given.most = find_in(fixed_keys, given.path) == nullptr ? given.most : given.value;
  return given;
}

std::vector<Tolerance> ComponentModel::tolerances(const ReadContext& context) const {
  const TrialRules* const rules = TrialKinds::find(part->kind);
  return rules == nullptr || !rules->tolerances ? std::vector<Tolerance>()
                                                : rules->tolerances(part->node, context);
}

ComponentModel model_of(const ScenarioPlan& plan,
                        const PartIndex& parts,
                        const ScenarioPlan::Part& part) {
  ComponentModel model{.part = &part, .key = shortest_path(plan.root, part.path)};
  add_declared_facts(plan, parts, model);
  count_instances(model);
  add_limits(model);
  add_load(model);
  if (!part.machines.empty()) {
    const ScenarioPlan::Part& machines = plan.parts[part.machines.front()];
    const auto count = static_cast<double>(machines.plan.profile.servers.front().instances);
    model.machines = {count, machines.path + ".count"};
  }
  if (find_in(plan.root.at("evidence").at("one_thread").items(), part.name, &Node::text) !=
      nullptr) {
    model.fixed_keys.push_back(model.key + ".cores");
  }
  if (const Product* const product = product_of(part)) {
    model.product = product->name;
    for (const std::string& key : product->lacks) {
      if (!part.node.at(key)) {
        model.fixed_keys.push_back(model.key + "." + key);
      }
    }
    for (const ProductValue& value : product->values) {
      if (value.is_fixed && part.node.at(value.key).text() == value.value.text()) {
        model.fixed_keys.push_back(model.key + "." + value.key);
      }
    }
  }
  return model;
}

}  // namespace napkin
