#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace napkin::traced {

/// Gives valid and different names of a scenario to the names in traces and manifests.
class Names {
 public:
  /// `fallback` stands for a text without Latin letters. No name will be one of `taken`.
  explicit Names(std::string fallback, std::set<std::string> taken = {});

  /// A further name: `GET /users/:id` gives `GET_users_id`.
  [[nodiscard]] std::string add(std::string_view text);

 private:
  std::string fallback_;
  std::set<std::string> taken_;
};

/// The name in lower case, without separators: `Cart-Service` and `cartservice` give the same.
[[nodiscard]] std::string comparable(std::string_view name);

/// The groups of the names of one component, given the requests of each name. Names that differ in
/// one part with many values, such as `/users/ann`, form a group. The rarest groups form the group
/// "other", so that at most `groups_max` remain.
[[nodiscard]] std::map<std::string, std::string> grouped_names(
    const std::map<std::string, std::size_t>& counts, std::size_t groups_max);

}  // namespace napkin::traced
