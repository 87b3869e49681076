#include "import/writing/entries.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "import/writing/possible_calls.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

class EntryFinder {
 public:
  EntryFinder(const std::vector<Deployed>& all, std::vector<Wired>& wired)
      : all_(all), wired_(wired), indices_(all.size()) {
    std::iota(indices_.begin(), indices_.end(), 0UZ);
  }

  void add_all() {
    add_routed_entries();
    add_published_entries();
    if (!has_entries()) {
      guess_entries();
    }
    guess_routes();
    guess_callers_of_stores();
  }

 private:
  [[nodiscard]] bool has_entries() const {
    return std::ranges::any_of(wired_, [](const Wired& one) { return one.entry.has_value(); });
  }

  [[nodiscard]] bool serves_users(std::size_t index) const {
    return traced::serves_users(index, all_, wired_);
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

  const std::vector<Deployed>& all_;
  std::vector<Wired>& wired_;
  std::vector<std::size_t> indices_;  // of all programs
};

}  // namespace

bool blocks(const Link& link) {
  return link.role == CallRole::kRequest || link.role == CallRole::kGuess;
}

bool serves_users(std::size_t index,
                  const std::vector<Deployed>& all,
                  const std::vector<Wired>& wired) {
  return wired[index].is_program() && !is_background_program(all[index], all) &&
         !is_other_store(all[index].image, all[index].name);
}

void add_entries_and_guesses(const std::vector<Deployed>& all, std::vector<Wired>& wired) {
  EntryFinder(all, wired).add_all();
}

}  // namespace napkin::traced
