#include "sim/spec/fault.h"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/places.h"
#include "sim/spec/timeline_verb.h"
#include "sim/yaml/loader.h"

namespace napkin {

namespace {

bool is_planned_entry(const Node& entry) {
  return std::ranges::any_of(timeline_verbs(), [&entry](const VerbKind& verb) {
    return verb.traits.is_planned && entry.find(verb.name()) != nullptr;
  });
}

}  // namespace

std::string Fault::action() const {
  switch (manner) {
    case Manner::kIsSilent:
      return fmt::format(R"(kill: "{}", power_fails: true)", target);
    case Manner::kIsSlow:
      return fmt::format(
          R"(slow: "{}", speed: {})", target, format_quantity(QuantityKind::kRatio, speed));
    case Manner::kLosesDisk:
      return fmt::format(R"(kill: "{}", disk_lost: true)", target);
    case Manner::kIsCutOff:
      return fmt::format(R"(partition: ["{}", "{}"])", target, other);
    case Manner::kIsUnheard:
      return fmt::format(R"(partition: ["{}", "{}"], one_way: true)", target, other);
    case Manner::kRefuses:
      break;
  }
  return fmt::format(R"(kill: "{}")", target);
}

std::string entry_text(Time at, std::optional<Duration> length, const std::string& action) {
  return fmt::format("{{at: {}, {}{}}}",
                     format_quantity(at),
                     length ? "for: " + format_quantity(*length) + ", " : "",
                     action);
}

KeyChange Experiment::as_change() const {
  const std::vector<std::string> entries = collected(faults, [](const Fault& fault) {
    return entry_text(fault.at, fault.length, fault.action());
  });
  return {"timeline", fmt::format("[{}]", fmt::join(entries, ", "))};
}

Node Experiment::applied_to(const Node& root, Diagnostics& diagnostics) const {
  const Node read =
      load_text(std::make_shared<Source>(
                    Source{"the faults that napkin tried", as_change().value, Origin::kBase}),
                diagnostics);
  const Node added = origin ? placed_at(read, *origin) : read;
  std::vector<Node> entries = root.at("timeline").items();
  std::erase_if(entries,
                [this](const Node& one) { return !keeps_own_faults && !is_planned_entry(one); });
  const Node timeline = Node::list(joined(std::move(entries), added.items()), added.mark());
  return Node::map(
      joined(without(root, {"timeline"}).entries(), {{"timeline", added.mark(), timeline}}),
      root.mark());
}

}  // namespace napkin
