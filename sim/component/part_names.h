#pragma once

#include <cstddef>      // size_t
#include <map>          // map
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <vector>       // vector

#include "sim/schema/address.h"

namespace napkin {

/// The scope in which a component looks up others: its group and its region.
struct PartScope {
  std::string group;  ///< "cell[1]."; empty outside of groups
  std::string region;
};

/// The name of a component without the step for its region: "web" for "web.east", and "site.web"
/// for "site.east.web".
[[nodiscard]] std::string without_region(const std::string& name, std::string_view region);

/// The full names of all components, numbered in the order of the scenario.
class PartIndex {
 public:
  /// If two have the same name, the first one counts.
  void add(const std::string& name, std::string_view region);

  /// Looks up `name` as seen from `scope`: first in its own group, then among all components. For a
  /// component in several regions, returns the part in the same region, else the first part.
  /// Returns nothing if there is none.
  [[nodiscard]] std::optional<std::size_t> resolve(std::string_view name,
                                                   const PartScope& scope) const;

  /// The same, but returns the parts in all regions, unless `name` has a region.
  [[nodiscard]] std::vector<std::size_t> find_all(std::string_view name,
                                                  const PartScope& scope) const;

 private:
  struct Copy {
    std::size_t number;
    std::string region;
  };

  std::map<std::string, std::size_t, std::less<>> numbers_;
  std::map<std::string, std::vector<Copy>, std::less<>> copies_;  // by the name without the region
  std::map<std::string, std::string, std::less<>> groups_;        // "site." for "site.east."
  std::size_t count_ = 0;
};

/// True if an address names a component, a part of it, or its group. Compares only the steps that
/// both have: `cell[1]` names all of the group, `cell[1].api[0]` a part of `cell[1].api`.
[[nodiscard]] bool names_part(const Address& address, const Address& part);

}  // namespace napkin
