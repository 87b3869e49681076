#include "import/writing/possible_calls.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/configs/config_words.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

class PossibleCalls {
 public:
  PossibleCalls(const std::vector<Deployed>& all, std::vector<std::string>& notes)
      : all_(all), notes_(notes), wired_(all.size()) {}

  std::vector<Wired> find() && {
    for (const bool is_alias : {false, true}) {
      for (std::size_t index = 0; index < all_.size(); ++index) {
        for (const std::string& name :
             is_alias ? all_[index].aliases : std::vector{all_[index].name}) {
          indices_.emplace(name, index);
        }
      }
    }
    indices_.erase("");
    for (std::size_t index = 0; index < all_.size(); ++index) {
      const ImageProduct* const product = product_named(all_[index].product);
      wired_[index] = {
          product,
          all_[index].product_origin,
          product == nullptr ? is_other_proxy(all_[index].image) : product->kind == "balancer"};
      is_background_.push_back(is_background_program(all_[index], all_));
    }
    for (std::size_t index = 0; index < all_.size(); ++index) {
      read_addresses(index);
    }
    for (std::size_t index = 0; index < all_.size(); ++index) {
      if (wired_[index].is_program()) {
        add_routes(index);
        add_mentions(index);
      } else {
        find_fixed_address(index);
      }
    }
    return std::move(wired_);
  }

 private:
  [[nodiscard]] std::optional<std::size_t> program_at(const std::string& host) const {
    for (const std::string& name : names_of_host(host)) {
      if (const auto found = indices_.find(name); found != indices_.end()) {
        return found->second;
      }
    }
    return std::nullopt;
  }

  /// An unknown image gets the product of the addresses that lead to it.
  void read_addresses(std::size_t index) {
    std::vector<std::string> outside;
    for (const Mention& one : all_[index].mentions) {
      if (!is_background_[index]) {
        holders_[{one.evidence, one.host}].insert(index);
      }
      if (const auto callee = program_at(one.host)) {
        if (const ImageProduct* const product = product_of_scheme(one.scheme);
            product != nullptr && product->kind != "balancer" &&
            wired_[*callee].product == nullptr) {
          wired_[*callee].product = product;
          wired_[*callee].product_origin =
              fmt::format("{} has a {}:// address for it", all_[index].name, one.scheme);
        }
      } else if (is_local_host(one.host)) {
        add_entry_of_browsers(index, one);
      } else if (!one.shown.empty() && one.sort == Mention::Sort::kAddress) {
        add_once(outside, one.shown);
      }
    }
    if (!outside.empty() && wired_[index].is_program()) {
      add_once(notes_,
               fmt::format("{}: {} has addresses of {}, which the skeleton lacks.",
                           all_[index].named_at.origin,
                           all_[index].name,
                           fmt::join(outside, ", ")));
    }
  }

  /// Inside a container, localhost is no other program. So such an address of a published port is
  /// meant for a browser.
  void add_entry_of_browsers(std::size_t holder, const Mention& mention) {
    for (std::size_t index = 0; index < all_.size(); ++index) {
      if (index != holder && mention.sort != Mention::Sort::kOfCaller && !mention.port.empty() &&
          mention.scheme.starts_with("http") && !is_background_[holder] &&
          find_in(all_[holder].entrances, mention.port, &Entrance::port) == nullptr &&
          find_in(all_[index].entrances, mention.port, &Entrance::port) != nullptr &&
          !is_other_store(all_[index].image, all_[index].name) && wired_[index].is_program()) {
        wired_[index].entry = {.evidence = "browsers get its address by " + mention.evidence};
        for_browsers_[{holder, index}] = &mention;
      }
    }
  }

  /// The first evidence of a callee counts.
  void add(std::size_t caller, std::size_t callee, CallRole role, const std::string& evidence) {
    std::vector<Link>& links = wired_[caller].links;
    if (caller != callee && find_in(links, callee, &Link::callee) == nullptr) {
      links.push_back({callee, role, evidence});
    }
  }

  void add_routes(std::size_t proxy) {
    using Sort = ProxyRoute::Detour::Sort;
    std::vector<const ProxyRoute*> routes;
    for (std::size_t callee = 0; callee < all_.size(); ++callee) {
      const ProxyRoute* const route = main_route(all_[proxy], all_[callee]);
      if (route != nullptr && !route->is_inner && route->weight > 0) {
        add(proxy, callee, CallRole::kRequest, "the route in " + route->origin);
        routes.push_back(route);
      }
    }
    for (const ProxyRoute* const route : routes) {
      for (const ProxyRoute::Detour& detour : route->detours) {
        if (const auto target = target_of(detour, all_[proxy], all_)) {
          add(proxy,
              *target,
              detour.sort <= Sort::kOptional ? CallRole::kRequest
              : detour.sort == Sort::kMirror ? CallRole::kBackground
                                             : CallRole::kFallback,
              detour.evidence);
        }
      }
    }
  }

  /// True if the address for browsers is in the caller's own settings, and not in shared ones.
  [[nodiscard]] bool sends_browsers(std::size_t caller, std::size_t callee) const {
    const auto found = for_browsers_.find({caller, callee});
    if (found == for_browsers_.end()) {
      return false;
    }
    return holders_.at({found->second->evidence, found->second->host}).size() == 1;
  }

  /// depends_on is all that many files have, so it is a guessed call unless something speaks
  /// against one.
  [[nodiscard]] bool may_call(std::size_t caller, std::size_t callee) const {
    const Deployed& one = all_[caller];
    const Deployed& other = all_[callee];
    if (wired_[caller].is_proxy) {
      const bool has_routes =
          find_in(wired_[caller].links, CallRole::kRequest, &Link::role) != nullptr;
      const bool knows_programs = std::ranges::any_of(one.mentions, [this](const Mention& any) {
        return program_at(any.host) && wired_[*program_at(any.host)].is_program();
      });
      return !has_routes && !is_background_[callee] &&
             (wired_[callee].is_program() || !knows_programs);
    }
    return !wired_[callee].is_program() ||
           !(is_background_[callee] || wired_[callee].is_proxy || sends_browsers(caller, callee) ||
             (one.serves_only_files && !other.entrances.empty()));
  }

  void add_mention(std::size_t caller, std::size_t callee, const Mention& one) {
    using enum Mention::Sort;
    const auto holders = holders_.find({one.evidence, one.host});
    const bool is_shared = one.may_be_shared && holders != holders_.end() &&
                           std::ranges::count_if(holders->second, [&](std::size_t other) {
                             return other != callee && wired_[other].is_program();
                           }) > 1;
    // Its own depends_on shows that a shared address is meant for this program too.
    const bool is_confirmed = std::ranges::any_of(all_[caller].mentions, [&](const Mention& other) {
      return other.sort == kDependency && !wired_[callee].is_program() &&
             program_at(other.host) == callee;
    });
    // Not each request sends a job or an event, or waits for that.
    const bool is_broker =
        !wired_[callee].is_queue() && has_any_word(one.host, "queue broker jobs pubsub");
    const bool is_routed = !all_[caller].configuration.routes.empty();
    if (one.sort == kRoute ||
        (one.sort == kAddress && (!is_shared || is_confirmed) && !is_broker && !is_routed)) {
      add(caller, callee, CallRole::kRequest, one.evidence);
    } else if (one.sort == kBackground) {
      add(caller, callee, CallRole::kBackground, one.evidence);
    } else if (one.sort == kAwaitedJob || one.sort == kDependency) {
      const bool calls = one.sort == kDependency && may_call(caller, callee);
      add(caller, callee, calls ? CallRole::kGuess : CallRole::kStartOrder, one.evidence);
    } else if (one.sort != kOfCaller && may_call(caller, callee)) {
      add(caller,
          callee,
          CallRole::kGuess,
          one.evidence + (is_shared ? ", which others share" : ""));
    }
  }

  void add_mentions(std::size_t caller) {
    std::vector<Mention> mentions = all_[caller].mentions;
    std::ranges::stable_sort(mentions, {}, &Mention::sort);
    for (const Mention& one : mentions) {
      if (const auto callee = program_at(one.host)) {
        add_mention(caller, *callee, one);
      }
    }
    std::ranges::stable_sort(wired_[caller].links, {}, &Link::callee);
  }

  /// A caller follows a failover only by a Sentinel, a proxy, or the addresses of several servers.
  void find_fixed_address(std::size_t store) {
    const Deployed& own = all_[store];
    std::set<std::string> hosts;
    std::string evidence;
    for (std::size_t caller = 0; caller < all_.size(); ++caller) {
      for (const Mention& one : all_[caller].mentions) {
        if (!wired_[caller].is_program() || program_at(one.host) != store) {
          continue;
        }
        const bool is_member = find_in(own.member_names, one.host) != nullptr;
        if (!is_member || all_[caller].words.contains("sentinel")) {
          return;
        }
        if (one.sort == Mention::Sort::kAddress) {
          hosts.insert(one.host);
          evidence = one.evidence;
        }
      }
    }
    if (hosts.size() == 1 && (own.has_sentinel || own.product == "patroni")) {
      wired_[store].fixed_address = evidence;
    }
  }

  const std::vector<Deployed>& all_;
  std::vector<std::string>& notes_;
  std::vector<Wired> wired_;
  std::vector<bool> is_background_;
  std::map<std::string, std::size_t> indices_;  // by the name in the manifests
  std::map<std::pair<std::size_t, std::size_t>, const Mention*> for_browsers_;  // by caller, callee
  // The programs that have an address, by its evidence and its host; without background programs.
  std::map<std::pair<std::string, std::string>, std::set<std::size_t>> holders_;
};

}  // namespace

bool has_same_code(const Deployed& one, const Deployed& other) {
  return !(one.image + one.build).empty() && one.image == other.image && one.build == other.build;
}

bool is_background_program(const Deployed& program, const std::vector<Deployed>& all) {
  const auto awaits_it = [&program](const Deployed& other) {
    return std::ranges::any_of(other.mentions, [&program](const Mention& one) {
      return one.sort == Mention::Sort::kAwaitedJob && one.host == program.name;
    });
  };
  const auto serves_its_code = [&program](const Deployed& other) {
    return program.entrances.empty() && !other.entrances.empty() && has_same_code(program, other) &&
           program.command != other.command && !names(other, program);
  };
  // Nothing can call a pod without a Service, unless the manifests leave these out.
  const auto has_its_service = [](const Deployed& other) {
    return other.product.empty() && other.has_service;
  };
  const bool is_unreachable = !program.has_service && program.entrances.empty() &&
                              std::ranges::any_of(all, has_its_service);
  return program.product.empty() &&
         (names_worker(program.name, program.command) || std::ranges::any_of(all, awaits_it) ||
          std::ranges::any_of(all, serves_its_code) || is_unreachable || !program.has_network);
}

std::vector<Wired> possible_calls(const std::vector<Deployed>& all,
                                  std::vector<std::string>& notes) {
  return PossibleCalls(all, notes).find();
}

}  // namespace napkin::traced
