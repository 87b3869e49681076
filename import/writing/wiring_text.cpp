#include "import/writing/wiring_text.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// {0} is the caller, and {1} are its callees.
std::string_view clause_of(CallRole role) {
  switch (role) {
    case CallRole::kRequest:
      return "{0} calls {1}";
    case CallRole::kGuess:
      return "{0} calls {1}, as a guess";
    case CallRole::kBackground:
      return "{0} uses {1} in the background";
    case CallRole::kFallback:
      return "{0} calls {1} only after a failure";
    case CallRole::kStartOrder:
      return "{0} only starts after {1}";
    case CallRole::kRepeatedGuess:
      return "{0} may call {1} too, but the skeleton has one such call for each request";
    case CallRole::kLoop:
      return "{0} may call {1}, but that would close a loop";
  }
  std::unreachable();
}

/// Callees with one role share a line if they have the same evidence, or if the skeleton lacks
/// them.
void add_links(std::vector<Link> links,
               const std::string& name,
               const std::vector<std::string>& names,
               std::vector<std::string>& lines) {
  std::ranges::stable_sort(links, {}, &Link::role);
  while (!links.empty()) {
    const Link first = links.front();
    std::vector<std::string> callees;
    bool has_one_evidence = true;
    std::erase_if(links, [&](const Link& one) {
      const bool joins = one.role == first.role &&
                         (one.evidence == first.evidence || one.role >= CallRole::kStartOrder);
      if (joins) {
        callees.push_back(names[one.callee]);
        has_one_evidence = has_one_evidence && one.evidence == first.evidence;
      }
      return joins;
    });
    lines.push_back(fmt::format(fmt::runtime(clause_of(first.role)),
                                name,
                                fmt::format("{}", fmt::join(callees, ", "))) +
                    fmt::format(" ({}{})", first.evidence, has_one_evidence ? "" : "; and others"));
  }
}

}  // namespace

std::string reason_text(CallRole role, const std::string& evidence) {
  return (role == CallRole::kGuess        ? "a guess: "
          : role == CallRole::kBackground ? "in the background: "
          : role == CallRole::kFallback   ? "a fallback: "
                                          : "") +
         evidence;
}

std::vector<std::string> calls_text(const std::vector<Wired>& wired,
                                    const std::vector<std::string>& names) {
  std::vector<std::string> lines;
  for (std::size_t index = 0; index < wired.size(); ++index) {
    if (const std::optional<Entry>& entry = wired[index].entry) {
      lines.push_back(fmt::format("users call {}{} ({})",
                                  names[index],
                                  entry->role == CallRole::kGuess ? ", as a guess" : "",
                                  entry->evidence));
    }
  }
  for (std::size_t index = 0; index < wired.size(); ++index) {
    if (!wired[index].lacks_caller) {
      add_links(wired[index].links, names[index], names, lines);
    }
  }
  for (std::size_t index = 0; index < wired.size(); ++index) {
    if (wired[index].lacks_caller) {
      lines.push_back(fmt::format("the files show no request that reaches {}, so it gets no load",
                                  names[index]));
    }
  }
  return lines;
}

std::vector<std::string> other_links_text(const std::vector<Wired>& wired,
                                          std::size_t index,
                                          const std::vector<std::string>& names) {
  std::vector<Link> links = wired[index].links;
  std::erase_if(links, [](const Link& one) { return one.is_step; });
  std::vector<std::string> lines;
  add_links(std::move(links), names[index], names, lines);
  return lines;
}

std::vector<std::string> guessed_calls_text(const std::vector<Wired>& wired,
                                            const std::vector<std::string>& names) {
  std::vector<std::string> of_users;
  std::vector<std::string> of_programs;
  std::vector<std::string> missing;
  for (std::size_t index = 0; index < wired.size(); ++index) {
    const Wired& own = wired[index];
    if (own.entry && own.entry->role == CallRole::kGuess) {
      of_users.push_back("whether users call " + names[index]);
    }
    for (const Link& link : own.links) {
      if (link.role == CallRole::kGuess) {
        of_programs.push_back(fmt::format("whether {} calls {}", names[index], names[link.callee]));
      }
    }
    if (own.lacks_caller) {
      missing.push_back("whether anything calls " + names[index]);
    }
  }
  return joined(joined(std::move(of_users), of_programs), missing);
}

}  // namespace napkin::traced
