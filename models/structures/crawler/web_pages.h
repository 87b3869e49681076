#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint64_t
#include <string>   // string

#include "models/algorithms/hash/mix.h"

namespace napkin::structures {

/// A page of the generated web, which needs no memory. The number of a page contains its host:
///
///     host 17, page 3:  17,000,000,003
///
/// All texts follow from the number: the path of a page, and the robots.txt of a host.
struct WebPage {
  static constexpr std::uint64_t kPagesOfHost = 1'000'000'000;

  std::uint64_t host = 0;
  std::uint64_t page = 0;

  [[nodiscard]] static constexpr WebPage of(std::uint64_t url) {
    return {.host = url / kPagesOfHost, .page = url % kPagesOfHost};
  }

  [[nodiscard]] constexpr std::uint64_t url() const { return host * kPagesOfHost + page; }

  /// One page in twenty is in a folder that robots.txt excludes.
  [[nodiscard]] constexpr bool is_private() const {
    return algorithms::mix64(host, page) % 20 == 0;
  }

  [[nodiscard]] std::string path() const {
    return (is_private() ? "/private/" : "/") + std::to_string(page);
  }

  /// Some hosts invent pages without end. Each invented page is in a folder of the page that links
  /// to it, so the URLs become longer: /next/next/next...
  static constexpr std::uint64_t kFirstInvented = kPagesOfHost / 2;

  /// The length of the URL in bytes.
  [[nodiscard]] constexpr std::size_t length() const {
    constexpr std::size_t kUsual = 60;
    constexpr std::size_t kNext = 5;
    return page < kFirstInvented ? kUsual : kUsual + kNext * (page - kFirstInvented);
  }
};

/// The host that a link leads to. Seven of ten links stay on the host. The others lead to hosts
/// with low numbers more often. `chance` has 64 random bits, which belong to the link.
[[nodiscard]] constexpr std::uint64_t linked_host(std::uint64_t from,
                                                  std::uint64_t chance,
                                                  std::uint64_t hosts) {
  if (chance % 10 < 7) {
    return from;
  }
  const double popularity = static_cast<double>(algorithms::mix64(chance, 1) >> 11U) * 0x1p-53;
  return static_cast<std::uint64_t>(static_cast<double>(hosts) * popularity * popularity *
                                    popularity);
}

/// The random bits of a link, by its number on the page.
[[nodiscard]] constexpr std::uint64_t chance_of_link(const WebPage& from, std::uint64_t number) {
  return algorithms::mix64(from.url(), 1 + (number << 8U));
}

/// The number that decides which server is responsible for a page. All pages of a host are on the
/// same server.
[[nodiscard]] constexpr std::uint64_t host_of(std::uint64_t url) {
  return WebPage::of(url).host;
}

}  // namespace napkin::structures
