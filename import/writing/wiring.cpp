#include "import/writing/wiring.h"

#include <algorithm>
#include <deque>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "import/writing/entries.h"
#include "import/writing/possible_calls.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

/// Follows the requests of users through the possible calls.
class Wiring {
 public:
  Wiring(const std::vector<Deployed>& all, std::vector<std::string>& notes)
      : all_(all), notes_(notes), wired_(possible_calls(all, notes)), indices_(all.size()) {
    std::iota(indices_.begin(), indices_.end(), 0UZ);
  }

  std::vector<Wired> find() && {
    add_entries_and_guesses(all_, wired_);
    follow_requests();
    add_background();
    note_unused();
    return std::move(wired_);
  }

 private:
  /// The most calls of `callee` that one request to `from` can cause by the steps so far.
  [[nodiscard]] double calls_of(std::size_t callee,
                                std::size_t from,
                                std::map<std::size_t, double>& known) const {
    if (const auto [found, is_new] = known.try_emplace(from, from == callee ? 1 : 0);
        !is_new || from == callee) {
      return found->second;
    }
    double calls = 0;
    for (const Link& link : wired_[from].links) {
      const double own = followed_.contains(&link) ? calls_of(callee, link.callee, known) : 0;
      calls = wired_[from].is_proxy ? std::max(calls, own) : calls + own;
    }
    for (const std::size_t consumer : wired_[from].consumers) {
      calls += calls_of(callee, consumer, known);
    }
    return known[from] = calls;
  }

  [[nodiscard]] bool closes_loop(std::size_t caller, const Link& link) const {
    std::map<std::size_t, double> known;
    return calls_of(caller, link.callee, known) > 0;
  }

  /// For each entry.
  [[nodiscard]] std::vector<double> calls_of(std::size_t callee) const {
    std::map<std::size_t, double> known;
    return collected(indices_, [&](std::size_t one) {
      return wired_[one].entry ? calls_of(callee, one, known) : 0;
    });
  }

  /// False if the link would close a loop, or repeat a guess.
  bool follow(std::size_t caller, Link& link) {
    if (closes_loop(caller, link)) {
      link.role = CallRole::kLoop;
      return false;
    }
    const std::vector<double> before = calls_of(link.callee);
    followed_.insert(&link);
    const auto is_once = [](double old, double now) { return old == 0 || now == old; };
    if (link.role == CallRole::kGuess &&
        !std::ranges::equal(before, calls_of(link.callee), is_once)) {
      followed_.erase(&link);
      link.role = CallRole::kRepeatedGuess;
      return false;
    }
    const ProxyRoute* const route = main_route(all_[caller], all_[link.callee]);
    link.is_step = route == nullptr ? blocks(link) : !route->is_inner;
    return true;
  }

  /// The first guess, unless its caller leads to a program that has the same guess and further
  /// requests of its own. One call there serves both.
  [[nodiscard]] auto next_guess(std::deque<std::pair<std::size_t, Link*>>& guessed) const {
    const auto has_own_requests = [this](std::size_t index) {
      return wired_[index].entry || std::ranges::any_of(wired_, [index](const Wired& one) {
               const Link* const link = find_in(one.links, index, &Link::callee);
               return one.is_proxy && link != nullptr && link->is_step;
             });
    };
    const auto [caller, first] = guessed.front();
    const auto better = std::ranges::find_if(guessed, [&](const auto& other) {
      std::map<std::size_t, double> known;
      return other.first != caller && other.second->callee == first->callee &&
             has_own_requests(other.first) && calls_of(other.first, caller, known) > 0;
    });
    return better == guessed.end() ? guessed.begin() : better;
  }

  /// All certain calls come before the next guess, and guesses near the users come first.
  void follow_requests() {
    std::deque<std::pair<std::size_t, Link*>> certain;
    std::deque<std::pair<std::size_t, Link*>> guessed;
    const auto reach = [&](std::size_t index) {
      if (!reached_.insert(index).second) {
        return;
      }
      for (Link& link : wired_[index].links) {
        if (blocks(link) || (wired_[index].is_proxy && link.role != CallRole::kStartOrder)) {
          (link.role == CallRole::kGuess ? guessed : certain).emplace_back(index, &link);
        }
      }
    };
    for (const std::size_t index : indices_) {
      if (wired_[index].entry) {
        reach(index);
      }
    }
    while (!certain.empty() || !guessed.empty()) {
      auto& next = certain.empty() ? guessed : certain;
      const auto chosen = certain.empty() ? next_guess(guessed) : certain.begin();
      const auto [caller, link] = *chosen;
      next.erase(chosen);
      if (follow(caller, *link)) {
        reach(link->callee);
      }
    }
  }

  /// An address does not tell a publisher from a consumer. Programs that users do not reach
  /// consume.
  void add_background() {
    std::vector<std::size_t> others = indices_;
    std::erase_if(others, [this](std::size_t one) { return reached_.contains(one); });
    for (const std::size_t index : others) {
      for (Link& link : wired_[index].links) {
        if (blocks(link) && wired_[link.callee].is_queue()) {
          wired_[link.callee].consumers.push_back(index);
          link.role = CallRole::kBackground;
        }
      }
    }
    for (const std::size_t index : others) {
      for (Link& link : wired_[index].links) {
        if (!blocks(link)) {
          continue;
        }
        const bool only_waits =
            link.role == CallRole::kGuess && serves_users(link.callee, all_, wired_);
        link.role = only_waits                 ? CallRole::kStartOrder
                    : closes_loop(index, link) ? CallRole::kLoop
                                               : CallRole::kBackground;
        link.is_step = link.role == CallRole::kBackground;
        if (link.is_step) {
          followed_.insert(&link);
        }
      }
    }
  }

  [[nodiscard]] bool is_consumer(std::size_t index) const {
    return std::ranges::any_of(
        wired_, [index](const Wired& one) { return find_in(one.consumers, index) != nullptr; });
  }

  void note_unused() {
    for (const std::size_t index : indices_) {
      Wired& own = wired_[index];
      // The store of a worker needs no other caller, unless that worker gets no messages.
      const auto is_fed_caller = [&](std::size_t other) {
        const Link* const link = find_in(wired_[other].links, index, &Link::callee);
        return link != nullptr && link->role == CallRole::kBackground &&
               (reached_.contains(other) || is_consumer(other));
      };
      own.lacks_caller = !reached_.contains(index) &&
                         std::ranges::none_of(indices_, is_fed_caller) &&
                         !is_background_program(all_[index], all_) && !is_consumer(index);
      if (own.is_queue() && own.consumers.empty() && reached_.contains(index) && !own.entry) {
        notes_.push_back(fmt::format(
            "{}: each program with the address of {} publishes to it in the skeleton; move those "
            "that read it to its consumers.",
            all_[index].named_at.origin,
            all_[index].name));
      }
    }
  }

  const std::vector<Deployed>& all_;
  std::vector<std::string>& notes_;
  std::vector<Wired> wired_;
  std::vector<std::size_t> indices_;  // of all programs
  std::set<std::size_t> reached_;     // by the requests of users
  std::set<const Link*> followed_;    // the steps, and the detours of proxies
};

}  // namespace

std::vector<Wired> wiring_of(const std::vector<Deployed>& all, std::vector<std::string>& notes) {
  return Wiring(all, notes).find();
}

std::optional<std::size_t> target_of(const ProxyRoute::Detour& detour,
                                     const Deployed& proxy,
                                     const std::vector<Deployed>& all) {
  const ProxyRoute* const route =
      find_in(proxy.configuration.routes, detour.label, &ProxyRoute::label);
  for (std::size_t index = 0; route != nullptr && index < all.size(); ++index) {
    if (leads_to(*route, all[index]) && &all[index] != &proxy) {
      return index;
    }
  }
  return std::nullopt;
}

}  // namespace napkin::traced
