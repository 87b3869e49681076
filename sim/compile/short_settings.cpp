#include "sim/compile/short_settings.h"

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/model/load_parameter.h"
#include "sim/spec/address_book.h"
#include "sim/spec/fault.h"

namespace napkin {

namespace {

/// 0.5 for `load=0.5x`; 0 for any other setting.
double load_factor_in(const Setting& setting) {
  return setting.path == "load" && setting.value.ends_with('x')
             ? parse_quantity(setting.value.substr(0, setting.value.size() - 1),
                              QuantityKind::kNumber)
                   .value_or(Quantity{})
                   .value
             : 0;
}

/// The first server of a component, or the primary of its first shard. Any other address stays.
std::string one_server_named(const std::string& name, const ScenarioPlan& plan) {
  const ScenarioPlan::Part* const part =
      find_in(plan.parts, true, [&](const ScenarioPlan::Part& one) {
        return one.name == name || plan.common_name(one) == name;
      });
  if (part == nullptr) {
    return name;
  }
  std::string address = part->name;
  for (const InstanceStep& step : part->plan.profile.instance_steps) {
    address += find_in(step.roles, "primary") != nullptr ? ".primary"
               : step.name.empty()                       ? "[0]"
                                                         : "." + step.name + "[0]";
  }
  return address;
}

std::optional<Fault> read_short_fault(std::string_view text, const ScenarioPlan& plan) {
  const RunKeys& run = plan.keys.run;
  Fault fault{.target = one_server_named(std::string(take_until(text, "@")), plan),
              .at = (run.warm_up.length + run.duration) / 2};
  if (!text.empty()) {
    const Parsed<Quantity> since = parse_quantity(take_until(text, ".."), QuantityKind::kDuration);
    const Parsed<Quantity> until = parse_quantity(text, QuantityKind::kDuration);
    if (!since || (!text.empty() && (!until || until->whole <= since->whole))) {
      return std::nullopt;
    }
    fault.at = Time(since->whole);
    fault.length = until ? std::optional(Time(until->whole) - fault.at) : std::nullopt;
  }
  return parse_address(fault.target) && fault.at >= Time(0) ? std::optional(fault) : std::nullopt;
}

}  // namespace

bool may_be_short(const Setting& setting) {
  return setting.path == "load" || setting.path == "kill";
}

bool has_own_meaning(const Setting& setting, const Node& root) {
  return !root || (root.at("params").at(setting.path) && load_factor_in(setting) <= 0) ||
         (setting.value.starts_with('{') &&
          (root.at("components").at(setting.path) || root.at("groups").at(setting.path))) ||
         setting.value == "null";
}

std::vector<Setting> long_settings(const Setting& setting,
                                   const ScenarioPlan& plan,
                                   std::vector<Diagnostic>& notes,
                                   Diagnostics& diagnostics) {
  const Node typed = Node::scalar(
      setting.value,
      {std::make_shared<const Source>(Source{"--" + setting.path, setting.value}), 1, 1});
  if (setting.path == "load") {
    Diagnostics mistakes;
    const double factor = load_factor_in(setting);
    const std::vector<std::string> scaled = factor > 0
                                                ? load_settings(plan, "", mistakes, factor - 1)
                                                : load_settings(plan, setting.text(), mistakes);
    for (const Diagnostic& mistake : mistakes.sorted()) {
      diagnostics.error(typed, mistake.message, mistake.hint);
    }
    return collected(scaled,
                     [&](const std::string& text) { return read_setting(text, diagnostics); });
  }
  const std::optional<Fault> fault = read_short_fault(setting.value, plan);
  if (!fault) {
    diagnostics.error(
        typed, "expected a server and a time", "write db@30s, or db@30s..50s if it returns");
    return {};
  }
  Address address = parse_address(fault->target).value_or(Address());
  if (const std::optional<Mistake> mistake = AddressBook(plan).complete(address)) {
    diagnostics.error(typed, *mistake);
    return {};
  }
  notes.push_back(
      {typed.mark(),
       typed.length(),
       fmt::format(
           "--kill stops {}{} at {}, {}",
           setting.value.starts_with(fault->target) ? "" : "one server, ",
           fault->target + (setting.value.starts_with(fault->target) ? "" : ","),
           format_quantity(fault->at),
           fault->length ? "for " + format_quantity(*fault->length) : "for the rest of the run"),
       {},
       NoticeCode::kAdvice,
       fault->target});
  return {{"timeline[+]", entry_text(fault->at, fault->length, fault->action())}};
}

}  // namespace napkin
