#include "teaching/questions/design_facts.h"

#include <algorithm>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/component/component_kind.h"
#include "sim/component/structure_room.h"
#include "teaching/questions/design_rules.h"

namespace napkin::questions {

namespace {

std::optional<double> amount_in(const std::string& text, QuantityKind kind) {
  const Parsed<Quantity> amount = parse_quantity(text, kind);
  return amount ? std::optional(amount->value) : std::nullopt;
}

DesignCache one_server_of(std::string name,
                          const Node& cache,
                          const RealKeys& real,
                          double memory_bytes) {
  const auto bytes = static_cast<double>(real.bytes);
  const ComponentKind* const kind = ComponentKinds::find(cache.at("kind").text());
  const KeyInfo* const key = kind->keys().find("capacity");
  const std::string capacity = cache.at("capacity") || key == nullptr
                                   ? cache.at("capacity").text()
                                   : key->default_text.value_or("");
  const double room = amount_in(cache.at("memory").text(), QuantityKind::kBytes)
                          .value_or(amount_in(capacity, QuantityKind::kNumber).value_or(0) * bytes);
  const Parsed<Quantity> ttl = parse_quantity(cache.at("ttl").text(), QuantityKind::kDuration);
  return {.name = std::move(name),
          .objects = std::min(room, memory_bytes) / bytes,
          .ttl_seconds = ttl ? std::optional(to_seconds(Duration(ttl->whole))) : std::nullopt};
}

/// True if a hint names settings, as in "replicas: 2", and the part has all of them.
bool follows_hint(const ScenarioPlan::Part& part, const std::string& hint) {
  const DeclarationInfo& keys = ComponentKinds::find(part.kind)->keys();
  bool names_one = false;
  for (const KeyInfo& key : keys.keys) {
    const std::size_t at = (" " + hint).find(" " + key.name + ": ");
    if (at == std::string::npos) {
      continue;
    }
    const std::string rest = hint.substr(at + key.name.size() + 2);
    const std::string wanted = rest.substr(0, rest.find_first_of(" ,.;}"));
    const NodeEntry* const own = part.node.find(key.name);
    const std::string value = own != nullptr ? own->value.text() : key.default_text.value_or("");
    const auto least = amount_in(wanted, QuantityKind::kNumber);
    if (value != wanted && !(least && amount_in(value, QuantityKind::kNumber) >= least)) {
      return false;
    }
    names_one = true;
  }
  return names_one;
}

/// `structure` is a kind or a call.
bool has_structure(const ScenarioPlan::Part& part, const std::string& structure) {
  const Node holds = part.node.at("holds");
  return part.kind == structure ||
         std::ranges::any_of(
             holds.entries(),
             [&](const NodeEntry& held) { return held.value.at("kind").text() == structure; }) ||
         std::ranges::any_of(part.plan.profile.references(),
                             [&](const CallReference* call) { return call->text() == structure; });
}

}  // namespace

std::vector<DesignCache> caches_of(const ComponentModel& component,
                                   const Question& question,
                                   double memory_bytes) {
  const RealKeys& real = question.real.value();
  const auto is_cache = [&question](const Node& one) {
    const KindRules* const rules = question.find_kind(one.at("kind").text());
    return rules != nullptr && rules->role == kCacheRole;
  };
  const Node& node = component.part->node;
  const auto servers = static_cast<double>(component.instances);
  std::vector<DesignCache> caches;
  if (is_cache(node)) {
    const double copies = amount_in(node.at("copies").text(), QuantityKind::kNumber).value_or(1);
    caches.push_back(one_server_of(component.name(), node, real, memory_bytes));
    caches.back().objects *= servers / copies;
    caches.back().share = 1 / copies;
    caches.back().ttl_key = component.key + ".ttl";
  }
  const Node holds = node.at("holds");
  for (const NodeEntry& held : holds.entries()) {
    if (is_cache(held.value)) {
      caches.push_back(
          one_server_of(component.name() + "." + held.key, held.value, real, memory_bytes));
      caches.back().share = 1 / servers;
      caches.back().ttl_key = component.key + ".holds." + held.key + ".ttl";
    }
  }
  return caches;
}

std::optional<double> records_per_key(const SystemModel& model, const ComponentModel& store) {
  return amount_in(model.value_text(store.key + ".length"), QuantityKind::kNumber);
}

bool holds_data(const ScenarioPlan::Part& part) {
  const Profile& profile = part.plan.profile;
  const bool is_stateless =
      profile.are_instances_interchangeable ||
      std::ranges::all_of(profile.operations, &Profile::Operation::forwards_reply);
  return !is_stateless || !part.node.at("holds").entries().empty();
}

std::vector<std::string> missing_in(const ScenarioPlan& design,
                                    std::vector<std::string> structures,
                                    const Question& question) {
  const auto has = [&](const std::string& structure) {
    return std::ranges::any_of(design.parts, [&](const ScenarioPlan::Part& part) {
      return is_in_design(part, question) &&
             (has_structure(part, structure) || question.find_kind(part.kind)->role == structure);
    });
  };
  std::erase_if(structures, has);
  return structures;
}

std::vector<std::string> hints_for(const ScenarioPlan::Part* blamed,
                                   const std::vector<std::string>& all) {
  std::vector<std::string> hints;
  for (const std::string& hint : all) {
    hints.push_back(hint);
    if (blamed != nullptr && follows_hint(*blamed, hint)) {
      hints.clear();
    }
  }
  return hints;
}

bool introduces_known_kind(const std::string& hint,
                           const ScenarioPlan& design,
                           const Question& question) {
  std::string_view rest = hint;
  if (take_until(rest, " ") != "The" || !take_until(rest, " ").starts_with("kind")) {
    return false;
  }
  std::vector<std::string> kinds{std::string(take_until(rest, " "))};
  if (take_until(rest, " ") == "and") {
    kinds.emplace_back(take_until(rest, " "));
  }
  return missing_in(design, kinds, question).size() < kinds.size();
}

std::vector<DesignRoom> rooms_of(const ComponentModel& component) {
  std::vector<DesignRoom> rooms;
  const auto add = [&rooms](const Node& node, const std::string& path, double shards) {
    if (const StructureRoom room = room_of(node); room.items > 0) {
      rooms.push_back({path + room.key,
                       path.empty() ? room.operation : "",
                       room.items * (room.is_of_shard ? shards : 1)});
    }
  };
  add(component.part->node, "", component.shards.value);
  const Node holds = component.part->node.at("holds");
  for (const NodeEntry& held : holds.entries()) {
    add(held.value, "holds." + held.key + ".", static_cast<double>(component.instances));
  }
  return rooms;
}

}  // namespace napkin::questions
