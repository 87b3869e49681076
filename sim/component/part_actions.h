#pragma once

#include <any>
#include <functional>  // function, invoke
#include <string>      // string
#include <type_traits>
#include <utility>  // move
#include <vector>   // vector

#include "sim/schema/declaration.h"
#include "sim/stats/timeline_event.h"

namespace napkin {

class Component;

/// An action that a kind of component declares. The timeline performs it: `do: sessions.clear`.
struct PartAction {
  std::string name;
  std::string help{};
  const DeclarationInfo& (*keys)() = nullptr;  ///< the keys of `with`

  /// The keys of `with`, and the call that performs the action with them.
  struct Order {
    std::any keys;
    std::function<EventProgress(Component&)> perform;  ///< empty if `keys` are a MemberOrder
  };

  std::function<Order(const Node& with, const ReadContext& context)> read{};
};

/// For actions without keys.
struct NoKeys {};

inline void declare(Declaration<NoKeys>& keys) {
  keys.about("No keys");
}

/// The actions of a kind of component. A kind declares them beside its keys:
///
///     void declare(Actions<Cache>& actions) {
///       actions.add("clear", &Cache::clear).help("all servers lose their objects");
///     }
///
/// An action with keys is a member function that takes them, `void reshard(const ReshardKeys&)`;
/// ReshardKeys has its own `declare`. An action that may be refused returns an EventProgress; an
/// empty one stands for that of `Component::follow_change`.
template <class Part>
class Actions {
 public:
  /// Further properties of an action.
  class Row {
   public:
    explicit Row(PartAction& action) : action_(action) {}

    Row& help(std::string text) {
      action_.help = std::move(text);
      return *this;
    }

   private:
    PartAction& action_;
  };

  template <class Result>
  Row add(std::string name, Result (Part::*perform)()) {
    return add_with<NoKeys>(std::move(name),
                            [perform](Part& part, const NoKeys&) { return (part.*perform)(); });
  }

  template <class Keys, class Result>
  Row add(std::string name, Result (Part::*perform)(const Keys&)) {
    return add_with<Keys>(std::move(name), std::mem_fn(perform));
  }

  /// Actions that several kinds share.
  void include(const std::vector<PartAction>& shared) {
    actions_.insert(actions_.end(), shared.begin(), shared.end());
  }

  [[nodiscard]] std::vector<PartAction> take() && { return std::move(actions_); }

 private:
  template <class Keys, class Perform>
  Row add_with(std::string name, Perform perform) {
    const auto read = [perform](const Node& with, const ReadContext& context) {
      const Keys keys = declaration_of<Keys>().read(with, context);
      return PartAction::Order{
          keys, [perform, keys](Component& part) -> EventProgress {
            if constexpr (std::is_void_v<std::invoke_result_t<Perform, Part&, const Keys&>>) {
              perform(static_cast<Part&>(part), keys);
              return {};
            } else {
              return perform(static_cast<Part&>(part), keys);
            }
          }};
    };
    const auto keys = +[]() -> const DeclarationInfo& { return declaration_of<Keys>().info(); };
    return Row(actions_.emplace_back(PartAction{std::move(name), {}, keys, read}));
  }

  std::vector<PartAction> actions_;
};

/// The actions that `Part` declares; empty if it has no such function.
template <class Part>
[[nodiscard]] std::vector<PartAction> declared_actions() {
  Actions<Part> actions;
  if constexpr (requires { declare(actions); }) {
    declare(actions);
  }
  return std::move(actions).take();
}

}  // namespace napkin
