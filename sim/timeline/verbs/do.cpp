#include <algorithm>
#include <map>
#include <memory>
#include <set>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/component/members.h"
#include "sim/spec/timeline_check.h"
#include "sim/spec/timeline_verb.h"
#include "sim/timeline/running_system.h"

namespace napkin {
namespace {

/// Performs an action that the kind of the component declares; see sim/component/part_actions.h.
struct Do final : TimelineVerb {
  MemberAddress action;
  Node with;
  std::map<std::string, PartAction::Order> orders;  // by kind of component

  void check(const Node& given, TimelineCheck& check) override {
    for (const ScenarioPlan::Part* const part : check.find_holders(given, action.component)) {
      std::string mistake =
          fmt::format("{} ({}) has no action \"{}\"", part->name, part->kind, action.name);
      const std::optional<PartAction> found = check.find_item(
          given, ComponentKinds::find(part->kind)->actions(), action.name, std::move(mistake));
      if (found && !orders.contains(part->kind)) {
        const Node keys = with ? with : Node::map({}, given.mark());
        PartAction::Order& order = orders[part->kind] = found->read(keys, check.context());
        if (auto* const of_members = std::any_cast<MemberOrder>(&order.keys)) {
          of_members->where = action.component;
          if (of_members->to) {
            check.complete(keys.at("to"), *of_members->to);
          }
        } else if (!matches(action.component, part->name)) {
          check.error(given,
                      fmt::format("{} acts on all of {}", action.name, part->name),
                      fmt::format("write do: {}.{}", part->name, action.name));
        }
      }
    }
  }

  [[nodiscard]] std::string target() const override { return action.text(); }

  [[nodiscard]] bool replaces() const { return action.name == MemberOrder::kReplaceAction; }

  [[nodiscard]] std::int64_t added_to(const Address& component) const override {
    return replaces() && names_part(action.component, component) ? 1 : 0;
  }

  /// "rows began to reshard to 4 shards".
  [[nodiscard]] EventWords words() const override {
    if (replaces()) {
      return {"a replacement was requested for " + action.component.text()};
    }
    std::string verb = action.name;
    std::ranges::replace(verb, '_', ' ');
    if (action.name == "roll") {
      return {"a rolling restart of " + action.component.text() + " was requested"};
    }
    if (!orders.empty() && !orders.begin()->second.perform) {  // it may wait for its turn
      return {fmt::format("{} was told to {}", action.component.text(), verb)};
    }
    const std::int64_t shards = parts_of(action.component, "shard");
    return {fmt::format("{} began to {}{}",
                        action.component.text(),
                        verb,
                        shards > 0 ? fmt::format(" to {} shards", shards) : "")};
  }

  /// An action with the key `shards` creates missing shards.
  [[nodiscard]] std::int64_t parts_of(const Address& component,
                                      const std::string& part) const override {
    const Node count = with && matches(action.component, component) ? with.at(part + "s") : Node();
    const Parsed<Quantity> read =
        parse_quantity(count && count.is_scalar() ? count.text() : "", QuantityKind::kCount);
    return read ? read->whole : 0;
  }

  [[nodiscard]] std::optional<MoveCause> move_at(const Address& component) const override {
    if (added_to(component) > 0) {
      return MoveCause{.replaces = true};
    }
    return (matches(action.component, component) || names_part(action.component, component)) &&
                   !orders.empty()
               ? std::optional(MoveCause{.keys = orders.begin()->second.keys,
                                         .rolls_back = action.name == MoveCause::kRollBackAction})
               : std::nullopt;
  }

  [[nodiscard]] bool leaves_no_change() const override {
    const auto* const order =
        orders.empty() ? nullptr : std::any_cast<MemberOrder>(&orders.begin()->second.keys);
    return action.name == "roll" && (order == nullptr || !order->cores);
  }

  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys&) const override {
    Effects effects;
    for (Component* const component : system.find_components(action.component)) {
      const auto progress = std::make_shared<EventProgress>();
      const auto start = [this, component, progress](TimelineEvent& event) {
        event.components = {component->name()};
        const PartAction::Order& order = orders.at(component->kind());
        if (const auto* const of_members = std::any_cast<MemberOrder>(&order.keys)) {
          *progress = dynamic_cast<HasMembers&>(*component).perform(*of_members).progress;
          return;
        }
        const EventProgress usual = component->follow_change();
        const EventProgress own = order.perform(*component);
        *progress = own ? own : usual;
      };
      effects.push_back({.region = &component->region(), .start = start, .progress = progress});
    }
    return effects;
  }
};

/// The keys of all actions.
const DeclarationInfo& with_keys() {
  static const DeclarationInfo kKeys = [] {
    DeclarationInfo all{.about = "Keys of an action", .keys = {}};
    std::set<const DeclarationInfo*> joined;
    for (const ComponentKind* const kind : ComponentKinds::all()) {
      for (const PartAction& action : kind->actions()) {
        if (joined.insert(&action.keys()).second) {
          join_keys(all.keys, action.name, action.keys().keys);
        }
      }
    }
    return all;
  }();
  return kKeys;
}

void declare(Declaration<Do>& keys) {
  Value<MemberAddress> action = member_address("action", "do: sessions.clear");
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    for (const PartAction& one : kind->actions()) {
      add_once(action.info.choices, one.name);
    }
  }
  keys.key("do", &Do::action, std::move(action))
      .required()
      .help("an action of a component, such as sessions.clear");
  Value<Node> with = values::node();
  with.info = {.type = ValueType::kObject, .nested = with_keys};
  keys.key("with", &Do::with, std::move(with)).optional().help("the keys of the action");
  keys.check([](const Do&, const KeyPlaces& places) {
    if (places.given("for") || places.given("mttr")) {
      places.error("do", "an action has no end", "remove for and mttr");
    }
  });
}

const VerbRegistration<Do> registration({.is_moment = true, .is_planned = true});

}  // namespace
}  // namespace napkin
