// The requests of a skeleton's users, and the steps of its programs.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "import/traces/names.h"
#include "import/writing/settings_text.h"
#include "import/writing/wiring.h"

namespace napkin::traced {

class CallsWriter {
 public:
  /// Each list has an element for each deployed program.
  struct System {
    const std::vector<Deployed>& all;
    const std::vector<Wired>& wired;
    const std::vector<std::string>& own_names;
    const std::vector<std::string>& fronts;  ///< the components that callers call
  };

  CallsWriter(const System& system, Names& names, SettingsWriter& settings)
      : system_(system), names_(names), settings_(settings) {}

  /// A proxy is a balancer if it only passes its requests to one program.
  [[nodiscard]] std::string_view kind_of(std::size_t index) const;

  /// Requires: a balancer.
  [[nodiscard]] std::size_t callee_of(std::size_t balancer) const;

  /// The component `users`.
  [[nodiscard]] std::string users_text();

  /// The calls of a program, and then the components that only these call. `time` is the parameter
  /// with its CPU time; empty for a proxy.
  [[nodiscard]] std::string steps_text(std::size_t index, const std::string& time);

 private:
  using Lines = std::vector<std::string>;

  [[nodiscard]] std::vector<Link> steps_of(std::size_t index) const;
  [[nodiscard]] std::vector<std::pair<ProxyRoute::Detour, std::size_t>> detours_of(
      std::size_t proxy, std::size_t callee) const;
  [[nodiscard]] std::string address_of(std::size_t index) const;
  [[nodiscard]] std::string call_keys(std::size_t caller, std::size_t callee);
  [[nodiscard]] Lines call_lines(std::size_t caller, const Link& link);
  [[nodiscard]] Lines branch_lines(std::size_t proxy);

  System system_;
  Names& names_;
  SettingsWriter& settings_;
  std::map<std::size_t, std::string> routes_;  // the balancers of the present proxy, by callee
  std::string routes_text_;
};

}  // namespace napkin::traced
