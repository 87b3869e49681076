#include "models/structures/crawler/host_ranks.h"

#include <algorithm>
#include <numeric>

#include "models/algorithms/crawler/page_rank.h"
#include "models/structures/crawler/web_pages.h"

namespace napkin::structures {

namespace {

constexpr std::uint64_t kGroupsMax = 1'000'000;

std::vector<algorithms::PageLink> links_between(std::uint64_t hosts) {
  constexpr std::uint64_t kLinks = 10;
  std::vector<algorithms::PageLink> links;
  for (std::uint64_t host = 0; host < hosts; ++host) {
    for (std::uint64_t number = 0; number < kLinks; ++number) {
      const std::uint64_t chance = chance_of_link({.host = host, .page = 0}, number);
      const std::uint64_t to = linked_host(host, chance, hosts);
      if (to != host) {
        links.push_back({static_cast<std::uint32_t>(host), static_cast<std::uint32_t>(to)});
      }
    }
  }
  return links;
}

}  // namespace

HostRanks::HostRanks(std::uint64_t hosts) : hosts_(hosts), places_(std::min(hosts, kGroupsMax)) {
  constexpr std::size_t kIterations = 10;  // the order of the first hosts is stable by then
  const std::vector<double> ranks =
      algorithms::page_rank(places_.size(), links_between(places_.size()), kIterations);
  std::vector<std::uint32_t> order(places_.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::sort(order, [&ranks](std::uint32_t one, std::uint32_t other) {
    return ranks[one] != ranks[other] ? ranks[one] > ranks[other] : one < other;
  });
  for (std::uint32_t place = 0; place < order.size(); ++place) {
    places_[order[place]] = place;
  }
}

double HostRanks::place_of(std::uint64_t host) const {
  if (host >= hosts_) {
    return 1;
  }
  const double share = static_cast<double>(host) / static_cast<double>(hosts_);
  const auto group = static_cast<std::size_t>(share * static_cast<double>(places_.size()));
  return static_cast<double>(places_[std::min(group, places_.size() - 1)]) /
         static_cast<double>(places_.size());
}

}  // namespace napkin::structures
