#include "models/common/steps/owed_writes.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "models/structures/structure_kind.h"
#include "sim/base/ranges.h"
#include "sim/history/store_history.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

/// Null for a step that sends no message.
const CallReference* callee_of_action(const StepAction& action) {
  const Step& step = *action.step;
  return action.kind == StepAction::Kind::kHeldCall ? nullptr
         : step.call                                ? &*step.call
         : step.publish                             ? &*step.publish
                                                    : nullptr;
}

/// Calls `visit` with each list of inner actions, and with whether only a failure leads to it.
template <class Action, class Visit>
void visit_inner_actions(Action& action, const Visit& visit) {
  visit(action.children, false);
  for (auto& way : action.ways) {
    visit(way, false);
  }
  for (auto& [status, actions] : action.on) {
    visit(actions, !is_answer(status));
  }
  visit(action.otherwise, true);
}

/// Returns the calls that the actions may make while nothing fails.
std::uint64_t number_callees(StepActions& actions, std::vector<std::string>& names) {
  constexpr std::ptrdiff_t kLastBit = 63;
  std::uint64_t all = 0;
  for (StepAction& action : actions) {
    StepAction::Callees& callees = action.callees;
    if (const CallReference* const callee = callee_of_action(action)) {
      const std::string name = callee->text();
      if (std::ssize(names) < kLastBit) {  // Further callees share the last bit.
        add_once(names, name);
      }
      callees.own = std::uint64_t{1} << (std::ranges::find(names, name) - names.begin());
    }
    callees.inner = callees.own;
    visit_inner_actions(action, [&](StepActions& inner, bool follows_failure) {
      const std::uint64_t calls = number_callees(inner, names);
      callees.inner |= follows_failure ? 0 : calls;
    });
    all |= callees.inner;
  }
  return all;
}

/// `later` follows the actions, and `replaced` has failed before them.
void mark_later_callees(std::span<StepAction> actions,
                        std::uint64_t later,
                        std::uint64_t replaced) {
  using enum StepAction::Kind;
  for (std::size_t index = actions.size(); index-- > 0;) {
    StepAction& action = actions[index];
    later = action.kind == kReturn || action.kind == kFail ? 0 : later;
    action.callees.later = later;
    action.callees.replaced = replaced;
    const std::uint64_t inner = action.callees.inner;
    const bool is_loop = action.kind == kRepeat || action.kind == kForEach;
    visit_inner_actions(action, [&](StepActions& part, bool follows_failure) {
      if (action.kind == kParallel && &part == &action.children) {
        return;
      }
      mark_later_callees(
          part, later | (is_loop ? inner : 0), replaced | (follows_failure ? inner : 0));
    });
    const std::span<StepAction> parts =
        action.kind == kParallel ? std::span(action.children) : std::span<StepAction>();
    std::uint64_t in_any = 0;
    std::uint64_t in_several = 0;
    for (const StepAction& part : parts) {
      in_several |= in_any & part.callees.inner;
      in_any |= part.callees.inner;
    }
    for (StepAction& part : parts) {
      const std::uint64_t others = in_several | (in_any & ~part.callees.inner);
      mark_later_callees(std::span(&part, 1), later | others, replaced);
    }
    later |= inner;
  }
}

/// A cache may lose what it likes.
bool keeps_written_data(const Component& component, const Profile& profile) {
  return profile.caches.empty() &&
         std::ranges::any_of(component.measures(),
                             [](const PartMeasure& one) { return one.info.name == "lost"; });
}

/// Follows a call to the first store or queue on each path. It leaves out later calls by users.
void add_reached_stores(const CallReference& call,
                        const Directory& directory,
                        std::vector<const Profile::Operation*>& seen,
                        std::vector<CallTarget>& stores) {
  const Component* const component = directory.find(call.component);
  if (component == nullptr) {
    return;
  }
  const Profile& profile = directory.profile(call.component);
  const Profile::Operation* const operation = profile.find_operation(call.operation);
  if (operation == nullptr || profile.load || std::ranges::contains(seen, operation)) {
    return;
  }
  seen.push_back(operation);
  if (!keeps_written_data(*component, profile)) {
    for (const Profile::Call& next : operation->calls) {
      if (!next.chance.is_rare) {
        add_reached_stores(next.to, directory.seen_by(call.component), seen, stores);
      }
    }
    return;
  }
  const auto* const kind = structures::StructureKinds::find(component->kind());
  const auto* const info =
      kind == nullptr
          ? nullptr
          : find_in(kind->operations(), call.operation, &structures::OperationInfo::name);
  if (info == nullptr || info->logged) {
    stores.push_back(directory.resolve(call));
  }
}

/// Requires: the store is connected.
bool changes_store(const CallTarget& call) {
  const auto* const store = dynamic_cast<const RecordedStore*>(call.component);
  return store == nullptr || store->writes(call.operation) ||
         structures::StructureKinds::find(call.component->kind()) != nullptr;
}

bool has_respond_step(const StepActions& actions) {
  return std::ranges::any_of(actions, [](const StepAction& action) {
    bool has_one = action.step->respond == Status::kOk;
    visit_inner_actions(action, [&has_one](const StepActions& inner, bool) {
      has_one = has_one || has_respond_step(inner);
    });
    return has_one;
  });
}

void add_write_destinations(const StepActions& actions,
                            const Directory& directory,
                            bool replies_early,
                            std::vector<OwedWrites::Destination>& destinations) {
  for (const StepAction& action : actions) {
    const CallReference* const callee = callee_of_action(action);
    if (const bool is_one_way = action.step->publish.has_value();
        callee != nullptr && (replies_early || is_one_way)) {
      std::vector<const Profile::Operation*> seen;
      std::vector<CallTarget> stores;
      add_reached_stores(*callee, directory, seen, stores);
      for (const CallTarget& store : stores) {
        destinations.push_back(
            {action.callees.own, store, is_one_way ? directory.find(callee->component) : nullptr});
      }
    }
    visit_inner_actions(action, [&](const StepActions& inner, bool) {
      add_write_destinations(inner, directory, replies_early, destinations);
    });
  }
}

std::int64_t dropped_messages_to(const Component& receiver, World& world) {
  std::int64_t dropped = 0;
  for (const auto& region : world.regions()) {
    const auto& ended = region->one_way().of(receiver.serial()).ended;
    for (std::size_t how = 0; how < ended.size(); ++how) {
      dropped += how < kStatusCount && is_answer(static_cast<Status>(how)) ? 0 : ended[how];
    }
  }
  return dropped;
}

/// `fate` is a clause after "writes".
Notice notice_of_owed_writes(const std::string& store,
                             const std::string& fate,
                             double writes,
                             double since_seconds,
                             const std::string& remedy) {
  return with_risk(notice_of(NoticeCode::kUnjudged,
                             "the writes to " + store + " that " + fate,
                             worded("lost({store}) does not count up to {writes:.0f} writes that "
                                    "{fate}",
                                    {{"store", store},
                                     {"fate", fate},
                                     {"writes", writes},
                                     {"since_seconds", since_seconds}})),
                   {.worsens = {"lost"}, .component = store, .amount = writes, .remedy = remedy});
}

/// All servers and operations share one notice for a store.
void add_up_owed_writes(const std::string& store, double writes, double since, Notices& notices) {
  const auto notice_for = [&store](double count, double seconds) {
    return notice_of_owed_writes(store,
                                 "failed or died with their server after a successful reply",
                                 count,
                                 seconds,
                                 "move respond after the write");
  };
  Notice notice = notice_for(writes, since);
  if (Notice* const known = find_in(notices.all, notice.subject, &Notice::subject)) {
    *known = notice_for(writes + known->risk.value().amount,
                        std::min(since, std::get<double>(known->values.back().value)));
  } else {
    notices.add(std::move(notice));
  }
}

}  // namespace

void mark_callees(StepProgram& program) {
  std::vector<std::string> names;
  number_callees(program.actions, names);
  mark_later_callees(program.actions, 0, 0);
}

OwedWrites* OwedWrites::add_to(Host& host, const StepProgram& program, const Directory& directory) {
  std::vector<Destination> destinations;
  add_write_destinations(
      program.actions, directory, has_respond_step(program.actions), destinations);
  if (destinations.empty()) {
    return nullptr;
  }
  const auto book = std::make_shared<OwedWrites>(host, std::move(destinations));
  host.resources().push_back(book);
  return book.get();
}

OwedWrites::OwedWrites(Host& host, std::vector<Destination> destinations)
    : host_(host), destinations_(std::move(destinations)) {}

bool OwedWrites::has_write(std::uint64_t calls) const {
  return std::ranges::any_of(destinations_, [calls](const Destination& one) {
    return (one.bit & calls) != 0 && changes_store(one.store);
  });
}

/// At the end of a run, the stores may be gone already.
void OwedWrites::count(std::uint64_t calls) {
  Loss* const known = find_in(losses_, calls, &Loss::calls);
  ++(known != nullptr ? *known : losses_.emplace_back(calls, host_.kernel().now())).requests;
}

void OwedWrites::restart_statistics() {
  losses_.clear();
}

void OwedWrites::report_notices(Notices& notices) const {
  World& world = host_.region().world();
  for (const Loss& loss : losses_) {
    std::vector<std::string> stores;
    for (const Destination& one : destinations_) {
      if ((one.bit & loss.calls) != 0 && changes_store(one.store)) {
        add_once(stores, one.store.component->name());
      }
    }
    for (const std::string& store : stores) {
      add_up_owed_writes(store,
                         static_cast<double>(loss.requests),
                         to_seconds(world.calendar().date_of(loss.since)),
                         notices);
    }
  }
  for (const Destination& one : destinations_) {
    const std::int64_t dropped =
        one.one_way_to == nullptr ? 0 : dropped_messages_to(*one.one_way_to, world);
    if (dropped > 0 && changes_store(one.store)) {
      notices.add(
          notice_of_owed_writes(one.store.component->name(),
                                "were dropped as one-way messages to " + one.one_way_to->name(),
                                static_cast<double>(dropped),
                                0,
                                "write call instead of publish"));
    }
  }
}

}  // namespace napkin::components
