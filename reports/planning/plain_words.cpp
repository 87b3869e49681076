#include "reports/planning/plain_words.h"

#include <string_view>

#include <fmt/format.h>

#include "reports/planning/search_text.h"
#include "reports/verdicts.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::reports {

namespace {

std::string lost_part_words(std::string_view address) {
  const std::string_view owner = address.substr(0, address.find_first_of(".["));
  if (address.find("zone[") != std::string_view::npos) {
    return "a zone";
  }
  return owner == address               ? std::string(address)
         : address.ends_with("primary") ? fmt::format("the primary of {}", owner)
         : address.find(".shard[") != std::string_view::npos ? fmt::format("a replica of {}", owner)
                                                             : fmt::format("a server of {}", owner);
}

}  // namespace

std::string lost_parts_words(const std::string& addresses) {
  std::vector<std::string> parts;
  for (std::string_view rest = addresses; !rest.empty();) {
    const std::string words = lost_part_words(take_until(rest, " and "));
    const bool is_further = find_in(parts, words) != nullptr && words.starts_with("a ");
    parts.push_back(is_further ? "another " + words.substr(2) : words);
  }
  return listed(parts);
}

std::string resource_words(const std::string& component, const std::string& resource) {
  if (resource.empty() || is_among(resource, "cores vcpus servers")) {
    return component;
  }
  if (resource == "network_in") {
    return "the incoming network of " + component;
  }
  if (resource.starts_with("connections_")) {
    return fmt::format("the pool of {} to {}", component, resource.substr(resource.find('_') + 1));
  }
  return fmt::format("{} {} of {}", resource == "partition" ? "a" : "the", resource, component);
}

std::string resource_words(const std::string& name) {
  const std::size_t open = name.rfind(" (");
  return open == std::string::npos || !name.ends_with(')')
             ? name
             : resource_words(name.substr(0, open), name.substr(open + 2, name.size() - open - 3));
}

std::string miss_clause(const ExpectationResult& objective) {
  const MeasureName& measure = objective.measure;
  if (measure.quantile && objective.failed && objective.failed_share) {
    return fmt::format("{} of {} requests fail, which misses {}",
                       percent(*objective.failed_share),
                       before_requests(measure.target),
                       objective.text);
  }
  if (!objective.value || objective.failed || objective.invalid || measure.text.empty()) {
    return fmt::format("{} is not met{}{}",
                       objective.text,
                       objective.reason.empty() ? "" : ": ",
                       objective.reason);
  }
  const std::string value = beside_limit(*objective.value, objective);
  const std::string limit = beside_limit(objective.limit, objective);
  const bool is_most = objective.comparison.starts_with('<');
  if (objective.verdict != Verdict::kMissed && holds(objective)) {
    return fmt::format(
        "{} is {}, which the runs cannot tell from its limit of {}", measure.text, value, limit);
  }
  return measure.function == "error_rate" && is_most && !measure.since
             ? fmt::format("{} of {} requests fail, against a limit of {}",
                           value,
                           before_requests(measure.target),
                           limit)
             : fmt::format("{} is {}, against a {} of {}",
                           measure.text,
                           value,
                           is_most ? "limit" : "goal",
                           limit);
}

std::string harm_clause(const planning::Shortfall& shortfall) {
  if (shortfall.availability || shortfall.burst) {
    return trouble_text(shortfall);
  }
  if (!shortfall.failure.empty()) {
    planning::Shortfall afterwards = shortfall;
    afterwards.failure.clear();
    const std::string harm = shortfall.stays_out && !shortfall.overload ? "service does not return"
                                                                        : harm_clause(afterwards);
    return fmt::format("{} after the loss of {}",
                       harm.empty() ? "no run confirms the load" : harm,
                       lost_parts_words(shortfall.failure));
  }
  const std::optional<ExpectationResult>& unmet = shortfall.unmet;
  return unmet && shortfall.script_error.empty() &&
                 (unmet->verdict == Verdict::kMissed || !(shortfall.overload || shortfall.full))
             ? miss_clause(*unmet)
             : trouble_text(shortfall) + (shortfall.full && !shortfall.overload &&
                                                  shortfall.full->busy < 1 &&
                                                  shortfall.script_error.empty()
                                              ? ", too full to plan with"
                                              : "");
}

}  // namespace napkin::reports
