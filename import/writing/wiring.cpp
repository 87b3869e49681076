#include "import/writing/wiring.h"

#include <algorithm>
#include <deque>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "import/writing/possible_calls.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

bool blocks(const Link& link) {
  return link.role == CallRole::kRequest || link.role == CallRole::kGuess;
}

/// Finds where users enter, and follows their requests through the possible calls.
class Wiring {
 public:
  Wiring(const std::vector<Deployed>& all, std::vector<std::string>& notes)
      : all_(all), notes_(notes), wired_(possible_calls(all, notes)), indices_(all.size()) {
    std::iota(indices_.begin(), indices_.end(), 0UZ);
  }

  std::vector<Wired> find() && {
    add_routed_entries();
    add_published_entries();
    if (!has_entries()) {
      guess_entries();
    }
    guess_routes();
    guess_callers_of_stores();
    follow_requests();
    add_background();
    note_unused();
    return std::move(wired_);
  }

 private:
  [[nodiscard]] bool has_entries() const {
    return std::ranges::any_of(wired_, [](const Wired& one) { return one.entry.has_value(); });
  }

  [[nodiscard]] bool serves_users(std::size_t index) const {
    return wired_[index].is_program() && !is_background_program(all_[index], all_) &&
           !is_other_store(all_[index].image, all_[index].name);
  }

  /// The programs to which any possible call leads from an entry, and the entries.
  [[nodiscard]] std::set<std::size_t> within_reach() const {
    std::set<std::size_t> found;
    std::vector<std::size_t> next = indices_;
    std::erase_if(next, [this](std::size_t one) { return !wired_[one].entry; });
    while (!next.empty()) {
      const std::size_t one = next.back();
      next.pop_back();
      for (const Link& link : found.insert(one).second ? wired_[one].links : std::vector<Link>()) {
        if (link.role != CallRole::kStartOrder) {
          next.push_back(link.callee);
        }
      }
    }
    return found;
  }

  /// The first of these is the likeliest entry: few others call it, and it is a proxy.
  [[nodiscard]] std::vector<std::size_t> candidates() const {
    std::vector<std::size_t> some = indices_;
    std::erase_if(some, [this](std::size_t one) { return !serves_users(one); });
    std::map<std::size_t, std::pair<bool, bool>> is_called;  // for certain, and by a guess
    for (const std::size_t caller : some) {
      for (const Link& link : wired_[caller].links) {
        is_called[link.callee].first |=
            link.role != CallRole::kStartOrder && link.role != CallRole::kGuess;
        is_called[link.callee].second |= link.role == CallRole::kGuess;
      }
    }
    std::ranges::stable_sort(some, {}, [&](std::size_t one) {
      return std::tuple(is_called[one].first, !is_front_door(one), is_called[one].second);
    });
    return some;
  }

  [[nodiscard]] bool is_front_door(std::size_t index) const {
    return wired_[index].is_proxy || names_front_end(all_[index].name) ||
           std::ranges::any_of(all_[index].entrances, [](const Entrance& one) {
             return one.is_routed || one.port == "80" || one.port == "443";
           });
  }

  /// The paths of an Ingress get equal shares, and the weights of a route divide one of these.
  void add_routed_entries() {
    for (const std::size_t index : indices_) {
      std::optional<Entry> entry;
      for (const Entrance& one : all_[index].entrances) {
        if (one.is_routed && one.weight > (entry ? entry->weight : 0) &&
            wired_[index].is_program()) {
          entry = {CallRole::kRequest, one.evidence, one.weight, one.timeout};
        }
      }
      wired_[index].entry = entry ? entry : wired_[index].entry;
    }
  }

  /// Files for developers publish the port of each program, so a port counts only if no other entry
  /// leads there. Beside a front door, it may also be meant for operators.
  void add_published_entries() {
    bool has_front_door = std::ranges::any_of(
        indices_, [this](std::size_t one) { return wired_[one].entry && is_front_door(one); });
    std::vector<std::size_t> plain;  // entries that are no front door
    for (const std::size_t index : candidates()) {
      const Entrance* const port = find_in(all_[index].entrances, false, &Entrance::is_routed);
      const bool is_beside = has_front_door && !is_front_door(index);
      if (port == nullptr || within_reach().contains(index) ||
          (is_beside && std::ranges::none_of(wired_[index].links, blocks))) {
        continue;
      }
      wired_[index].entry = {is_beside ? CallRole::kGuess : CallRole::kRequest, port->evidence};
      has_front_door = has_front_door || is_front_door(index);
      if (!is_front_door(index)) {
        plain.push_back(index);
      }
    }
    for (const std::size_t index : plain.size() > 1 ? plain : std::vector<std::size_t>()) {
      wired_[index].entry->role = CallRole::kGuess;
    }
  }

  void guess_entries() {
    bool has_proxy = false;
    for (const std::size_t index : candidates()) {
      const bool is_proxy = wired_[index].is_proxy;
      if (!within_reach().contains(index) && (is_proxy || !has_proxy)) {
        wired_[index].entry = is_proxy ? Entry{CallRole::kRequest, "it is a proxy"}
                                       : Entry{CallRole::kGuess, "no port is published"};
        has_proxy = has_proxy || is_proxy;
      }
    }
    if (has_entries()) {
      return;
    }
    const bool has_programs = std::ranges::any_of(wired_, &Wired::is_program);
    for (Wired& one : wired_) {
      if (one.is_program() || !has_programs) {
        one.entry = {CallRole::kGuess, "nothing else serves requests"};
      }
    }
  }

  /// The only application within reach that calls no further one; nothing if there are several.
  [[nodiscard]] std::optional<std::size_t> last_application() const {
    std::vector<std::size_t> last;
    std::ranges::copy_if(within_reach(), std::back_inserter(last), [this](std::size_t one) {
      return serves_users(one) && !wired_[one].is_proxy && !all_[one].serves_only_files &&
             std::ranges::none_of(wired_[one].links, [this](const Link& link) {
               return blocks(link) && serves_users(link.callee);
             });
    });
    return last.size() == 1 ? std::optional(last.front()) : std::nullopt;
  }

  /// Keeps an order of starting from hiding the guess.
  void add_guess(std::size_t caller, std::size_t callee, const std::string& evidence) {
    std::vector<Link>& links = wired_[caller].links;
    std::erase_if(links, [callee](const Link& one) {
      return one.callee == callee && one.role == CallRole::kStartOrder;
    });
    if (find_in(links, callee, &Link::callee) == nullptr) {
      links.push_back({callee, CallRole::kGuess, evidence});
    }
  }

  /// The routes of a front end or a gateway are often in its code.
  void guess_routes() {
    const auto door = std::ranges::find_if(indices_, [this](std::size_t one) {
      return wired_[one].entry && !wired_[one].is_proxy && names_front_end(all_[one].name);
    });
    for (const std::size_t one :
         door == indices_.end() ? std::vector<std::size_t>() : candidates()) {
      if (!wired_[one].is_proxy && !within_reach().contains(one)) {
        add_guess(*door, one, "nothing else could call it");
      }
    }
  }

  /// So is the address of a store. An application likely uses those of a worker with its code. The
  /// last application is the likely caller of another store, unless it has one of that kind.
  void guess_callers_of_stores() {
    const auto kind_of = [this](std::size_t one) {
      return wired_[one].is_program() ? std::string_view() : wired_[one].product->kind;
    };
    const auto is_store = [this](std::size_t one) {
      return !serves_users(one) && !is_background_program(all_[one], all_);
    };
    const std::set<std::size_t> reached = within_reach();
    for (const std::size_t caller : reached) {
      for (const std::size_t worker : indices_) {
        for (const Link& link : has_same_code(all_[caller], all_[worker]) ? wired_[worker].links
                                                                          : std::vector<Link>()) {
          if (blocks(link) && is_store(link.callee) && !reached.contains(link.callee)) {
            add_guess(caller, link.callee, all_[worker].name + " has the same image, and uses it");
          }
        }
      }
    }
    const std::optional<std::size_t> caller = last_application();
    for (const std::size_t one : caller ? indices_ : std::vector<std::size_t>()) {
      const bool has_alike = std::ranges::any_of(wired_[*caller].links, [&](const Link& link) {
        return !kind_of(one).empty() && kind_of(link.callee) == kind_of(one);
      });
      if (is_store(one) && !has_alike && !is_known(one) && !wired_[one].entry) {
        add_guess(*caller, one, "nothing else could call it");
      }
    }
  }

  [[nodiscard]] bool is_known(std::size_t callee) const {
    return std::ranges::any_of(wired_, [callee](const Wired& one) {
      return std::ranges::any_of(one.links, [callee](const Link& link) {
        return link.callee == callee && link.role != CallRole::kStartOrder;
      });
    });
  }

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
        const bool only_waits = link.role == CallRole::kGuess && serves_users(link.callee);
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
