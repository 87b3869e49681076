#include "teaching/questions/design_rules.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/component/cache_profile.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::questions {

namespace {

constexpr std::size_t kDesignPartsMax = 20;
constexpr std::int64_t kServersMax = 200;
constexpr std::int64_t kRealServersMax = 600;

/// Null after a report if the question does not allow the kind. An unknown kind has its own
/// message.
const KindRules* rules_of(const Node& component,
                          const Question& question,
                          Diagnostics& diagnostics) {
  const Node kind = component.at("kind");
  const KindRules* const rules = question.find_kind(kind.text());
  if (rules == nullptr && ComponentKinds::find(kind.text()) != nullptr) {
    diagnostics.error(
        kind,
        "the question does not allow the kind " + quote(kind.text()),
        fmt::format(
            "it allows: {}",
            fmt::join(collected(question.kinds, &Named<KindRules>::value_type::first), ", ")));
  }
  return rules;
}

void check_key(const NodeEntry& entry,
               const KindRules& rules,
               const Question& question,
               Diagnostics& diagnostics) {
  const auto* const least =
      find_in(question.at_least, entry.key, &Named<Duration>::value_type::first);
  const Parsed<Quantity> time = parse_quantity(entry.value.text(), QuantityKind::kDuration);
  if (const Node value = rules.sets.at(entry.key)) {
    diagnostics.error(entry,
                      fmt::format("the question sets {} to {}", entry.key, yaml_text(value)),
                      "remove " + entry.key);
  } else if (find_in(question.reserved, entry.key) != nullptr) {
    diagnostics.error(entry, "an answer cannot use the key " + entry.key, "remove it");
  } else if (least != nullptr && time && Duration(time->whole) < least->second) {
    const std::string shortest = format_quantity(least->second);
    diagnostics.error(entry.value,
                      fmt::format("the question demands at least {} for {}", shortest, entry.key),
                      fmt::format("write {}: {}", entry.key, shortest));
  }
}

/// A design earns its answers from what the question offers.
void check_calls(const ScenarioPlan& plan,
                 const ScenarioPlan::Part& part,
                 const Question& question,
                 Diagnostics& diagnostics) {
  if (std::ranges::any_of(part.plan.profile.caches,
                          [](const auto& one) { return one->hit_ratio.has_value(); })) {
    diagnostics.error(
        part.node.at("hit_ratio"),
        "an answer cannot state its hit ratio, which follows from the keys of the question",
        "remove hit_ratio");
  }
  const auto offers = collected(question.offers, &Named<std::string>::value_type::first);
  for (const CallReference* const call : part.plan.profile.references()) {
    const auto callee = plan.part_index().resolve(call->component, plan.scope_of(part));
    if (callee && !is_in_design(plan.parts[*callee], question) &&
        find_in(offers, call->text()) == nullptr) {
      diagnostics.error(
          call->node,
          "the question does not offer " + quote(call->text()),
          offers.empty() ? "call components of your own" : suggestion(call->text(), offers));
    }
  }
}

/// Objectives find operations and components by their names alone.
void check_measured_names(const ScenarioPlan::Part& part,
                          const std::vector<std::string>& measured,
                          Diagnostics& diagnostics) {
  if (find_in(measured, part.name) != nullptr) {
    diagnostics.error(
        part.node, "the question has an operation " + quote(part.name), "rename this component");
  }
  for (const CallReference* const call : part.plan.profile.references()) {
    if (find_in(part.plan.profile.measured_in_background, call->operation) != nullptr &&
        find_in(measured, call->operation) != nullptr) {
      diagnostics.error(call->node,
                        "these calls would count as the users' " + quote(call->operation),
                        "give this operation another name");
    }
  }
}

/// A provider's service has cores without limit, but in a question each product runs on machines.
bool exceeds_machines(const NodeEntry& entry, const RealKeys& real) {
  const Parsed<Quantity> count = parse_quantity(entry.value.text(), QuantityKind::kNumber);
  return entry.key == "cores" && count && count->value > static_cast<double>(real.cores);
}

/// A product's timers of a failover fit only its own `fail_over_after`, so they give way with it.
bool is_timer_of_replaced_failover(const NodeEntry& entry,
                                   const Node& component,
                                   const KindRules& rules,
                                   const Question& question) {
  const Node own = component.at("fail_over_after");
  return entry.mark.origin() == Origin::kProduct &&
         is_among(entry.key, "heartbeat_every demote_after") &&
         (rules.sets.at("fail_over_after") ||
          (question.real && rules.defaults.at("fail_over_after") &&
           own.mark().origin() == Origin::kProduct));
}

/// A product may give its consumers minutes for a message, which is longer than a round.
Node without_timeouts_of_product(const Node& list) {
  const auto shortened = [](const Node& item) {
    std::vector<NodeEntry> entries = item.entries();
    const auto is_of_product = [](const NodeEntry& one) {
      return one.key == "timeout" && one.mark.origin() == Origin::kProduct;
    };
    return std::erase_if(entries, is_of_product) > 0 ? Node::map(std::move(entries), item.mark())
                                                     : item;
  };
  return list.is_list() ? Node::list(collected(list.items(), shortened), list.mark()) : list;
}

}  // namespace

Node with_rules(const Node& component, const Question& question, Diagnostics& diagnostics) {
  const KindRules* const rules = rules_of(component, question, diagnostics);
  if (rules == nullptr) {
    return component;
  }
  const Node holds = component.at("holds");
  for (const NodeEntry& held : holds.entries()) {
    static_cast<void>(rules_of(held.value, question, diagnostics));
  }
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : component.entries()) {
    if (entry.mark.origin() !=
        Origin::kProduct) {  // the values of a product are those of real ones
      check_key(entry, *rules, question, diagnostics);
    }
    // The question's defaults stand for the way in which a team would operate the product.
    const bool gives_way =
        question.real && entry.mark.origin() == Origin::kProduct &&
        (rules->defaults.find(entry.key) != nullptr || exceeds_machines(entry, *question.real));
    if (rules->sets.find(entry.key) == nullptr && !gives_way &&
        !is_timer_of_replaced_failover(entry, component, *rules, question)) {
      entries.push_back(entry);
      entries.back().value = without_timeouts_of_product(entry.value);
    }
  }
  const DeclarationInfo& keys = ComponentKinds::find(component.at("kind").text())->keys();
  for (const NodeEntry& entry : joined(rules->sets.entries(), rules->defaults.entries())) {
    const KeyInfo* const key = keys.find(entry.key);
    const bool acts = key == nullptr || why_inert(*key, keys, component).empty();
    if (acts && find_in(entries, entry.key, &NodeEntry::key) == nullptr) {
      entries.push_back(entry);
    }
  }
  return Node::map(std::move(entries), component.mark());
}

bool is_in_design(const ScenarioPlan::Part& part, const Question& question) {
  const Node own = question.rounds.front().second.scenario.at("components");
  return own.find(std::string_view(part.name).substr(0, part.name.find('.'))) == nullptr;
}

void check_design(const ScenarioPlan& plan, const Question& question, Diagnostics& diagnostics) {
  std::vector<std::string> measured;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (!is_in_design(part, question)) {
      measured = joined(std::move(measured), part.plan.profile.measured);
    }
  }
  std::size_t parts = 0;
  std::int64_t servers = 0;
  const std::int64_t most = question.real ? kRealServersMax : kServersMax;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (!is_in_design(part, question)) {
      continue;
    }
    check_calls(plan, part, question, diagnostics);
    check_measured_names(part, measured, diagnostics);
    for (const Profile::Servers& group : part.plan.profile.servers) {
      servers += group.instances;
      if (question.real && group.each > question.real->cores) {
        diagnostics.error(part.node.at("cores") ? part.node.at("cores") : part.node,
                          fmt::format("the largest machine has {} cores", question.real->cores),
                          "use more servers");
        break;
      }
    }
    if (++parts > kDesignPartsMax || servers > most) {
      diagnostics.error(
          part.node,
          fmt::format("a design has at most {} components and {} servers", kDesignPartsMax, most),
          "use fewer");
      return;
    }
  }
}

}  // namespace napkin::questions
