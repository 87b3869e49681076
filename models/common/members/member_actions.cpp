// The keys of the actions that all stores share.

#include "models/common/members/store_operator.h"

namespace napkin::components {
namespace {

struct SwitchOverKeys {
  std::optional<Address> to;

  [[nodiscard]] MemberOrder order() const {
    return {.kind = MemberOrder::Kind::kSwitchOver, .to = to};
  }
};

void declare(Declaration<SwitchOverKeys>& keys) {
  keys.about("A planned change of the leader");
  keys.address("to", &SwitchOverKeys::to)
      .help(
          "the member, zone or region that takes the lead; default: a member that has caught up, "
          "if possible in the same region");
}

struct RollingRestartKeys {
  Law start_up;
  std::optional<std::int64_t> cores;
  bool waits_for_data = true;

  [[nodiscard]] MemberOrder order() const {
    return {.kind = MemberOrder::Kind::kRoll,
            .start_up = start_up,
            .cores = cores,
            .waits_for_data = waits_for_data};
  }
};

void declare(Declaration<RollingRestartKeys>& keys) {
  keys.about("A rolling restart of a store or a cache");
  keys.law("start_up", &RollingRestartKeys::start_up)
      .otherwise("5s")
      .help("time for which each server of a store or a cache is down; its restart_takes follows")
      .given()
      .lumps(Lumping::kOfEvent);
  keys.count("cores", &RollingRestartKeys::cores)
      .at_least(1)
      .at_most(100000)
      .help("cores of each server of a store or a cache after its restart; default: as before")
      .capacity("busy");
  keys.choice<bool>(
          "waits_for", &RollingRestartKeys::waits_for_data, {{"data", true}, {"start", false}})
      .otherwise("data")
      .help(
          "of a store or a cache; data: the next server stops when all others have caught up; "
          "start: when they have started, as behind a readiness probe that knows no lag")
      .setting()
      .ranked("start data", "a roll may stop the last copy that has all data")
      .to("data", "fault", "the roll takes longer");
}

struct ReplacementKeys {
  [[nodiscard]] static MemberOrder order() { return {.kind = MemberOrder::Kind::kReplace}; }
};

void declare(Declaration<ReplacementKeys>& keys) {
  keys.about("No keys");
}

template <class Keys>
PartAction action_with(std::string_view name, std::string_view help) {
  return {.name = std::string(name),
          .help = std::string(help),
          .keys = +[]() -> const DeclarationInfo& { return declaration_of<Keys>().info(); },
          .read =
              [](const Node& with, const ReadContext& context) {
                return PartAction::Order{declaration_of<Keys>().read(with, context).order(), {}};
              }};
}

}  // namespace

std::vector<PartAction> member_actions(const std::vector<MemberOrder::Kind>& kinds) {
  std::vector<PartAction> actions;
  for (const MemberOrder::Kind kind : kinds) {
    if (kind == MemberOrder::Kind::kSwitchOver) {
      actions.push_back(action_with<SwitchOverKeys>(
          "switch_over",
          "a planned switchover: the leader hands over to a member that has caught up"));
    } else if (kind == MemberOrder::Kind::kRoll) {
      actions.push_back(action_with<RollingRestartKeys>(
          "roll",
          "a rolling restart: one server after the other hands over, restarts and catches up"));
    } else if (kind == MemberOrder::Kind::kReplace) {
      actions.push_back(action_with<ReplacementKeys>(
          MemberOrder::kReplaceAction,
          "a new server takes the place of each dead one, or of the one that the address names"));
    }
  }
  return actions;
}

}  // namespace napkin::components
