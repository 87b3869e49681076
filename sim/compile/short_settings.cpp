#include "sim/compile/short_settings.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/model/load_parameter.h"
#include "sim/spec/address_book.h"
#include "sim/spec/fault.h"
#include "sim/spec/timeline_entry.h"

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

/// True if an entry of the timeline has killed this server for some of the time of `fault`.
bool is_dead_during(const std::string& server, const Fault& fault, const ScenarioPlan& plan) {
  const auto end_of = [](Time at, std::optional<Duration> length) {
    return length ? add_saturating(at, *length) : kTimeMax;
  };
  return std::ranges::any_of(plan.keys.timeline, [&](const TimelineEntry& entry) {
    const Parsed<Address> killed = parse_address(entry.verb->target());
    return entry.kind->name() == "kill" && entry.when.at && killed && matches(*killed, server) &&
           *entry.when.at < end_of(fault.at, fault.length) &&
           fault.at < end_of(*entry.when.at, entry.when.lasting);
  });
}

/// The first server of a component that is alive, or the primary of its first shard if a replica
/// takes over that role. Any other address stays.
std::string one_server_of(const Fault& fault, const ScenarioPlan& plan) {
  const ScenarioPlan::Part* const part =
      find_in(plan.parts, true, [&](const ScenarioPlan::Part& one) {
        return one.name == fault.target || plan.common_name(one) == fault.target;
      });
  if (part == nullptr) {
    return fault.target;
  }
  const std::vector<InstanceStep>& steps = part->plan.profile.instance_steps;
  const auto is_role = [](const InstanceStep& step) {
    return find_in(step.roles, "primary") != nullptr;
  };
  const auto server = [&](std::int64_t number) {
    std::string address = part->name;
    for (const InstanceStep& step : steps) {
      const std::int64_t count = is_role(step) ? 1 : std::max<std::int64_t>(step.count, 1);
      address +=
          is_role(step)
              ? ".primary"
              : fmt::format("{}{}[{}]", step.name.empty() ? "" : ".", step.name, number % count);
      number /= count;
    }
    return address;
  };
  const bool has_successor = std::ranges::any_of(
      steps, [&](const InstanceStep& step) { return is_role(step) && step.count > 1; });
  for (std::int64_t number = 0; !has_successor && number <= std::ssize(plan.keys.timeline);
       ++number) {
    if (!is_dead_during(server(number), fault, plan)) {
      return server(number);
    }
  }
  return server(0);
}

Node node_of(const Setting& setting) {
  return Node::scalar(
      setting.value,
      {std::make_shared<const Source>(Source{"--" + setting.path, setting.value}), 1, 1});
}

/// Requires: both are profiles of users.
bool have_same_load(const Profile& one, const Profile& other) {
  return one.load->scale.value == other.load->scale.value &&
         std::ranges::equal(one.sources,
                            other.sources,
                            {},
                            &Profile::Source::per_second,
                            &Profile::Source::per_second) &&
         std::ranges::equal(one.load->curve,
                            other.load->curve,
                            {},
                            &LoadShape::Point::rate,
                            &LoadShape::Point::rate);
}

std::optional<Fault> read_short_fault(std::string_view text, const ScenarioPlan& plan) {
  const RunKeys& run = plan.keys.run;
  Fault fault{.target = std::string(take_until(text, "@")),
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
  fault.target = one_server_of(fault, plan);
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

bool has_several_loads(const ScenarioPlan& plan) {
  return std::ranges::count_if(plan.parts, [](const ScenarioPlan::Part& part) {
           return part.plan.profile.load.has_value();
         }) > 1;
}

void note_other_users(const Setting& setting,
                      const ScenarioPlan& before,
                      const ScenarioPlan& after,
                      std::vector<Diagnostic>& notes) {
  std::vector<std::string> left;
  std::vector<std::string> closed;
  bool scales_open_loop = false;
  for (const ScenarioPlan::Part& part : before.parts) {
    const Profile& old = part.plan.profile;
    const ScenarioPlan::Part* const scaled = after.find_part(part.name);
    if (!old.load || scaled == nullptr || !scaled->plan.profile.load) {
      continue;
    }
    const bool is_same = have_same_load(old, scaled->plan.profile);
    if (is_same || old.load->is_closed) {
      add_once(is_same ? left : closed, before.common_name(part));
    }
    scales_open_loop = scales_open_loop || (!is_same && !old.load->is_closed);
  }
  const Node typed = node_of(setting);
  const auto note = [&](const std::string& text, const std::string& subject) {
    notes.push_back({typed.mark(), typed.length(), text, {}, NoticeCode::kAdvice, subject});
  };
  if (!left.empty() && (scales_open_loop || !closed.empty())) {
    note(fmt::format("The load of {} stays as it is written, and is no part of the {}",
                     fmt::join(left, ", "),
                     setting.value),
         left.front());
  }
  if (!closed.empty() && scales_open_loop && load_factor_in(setting) <= 0) {
    note(fmt::format("The population of {} is scaled too, and its requests come on top of the {}",
                     fmt::join(closed, ", "),
                     setting.value),
         closed.front());
  }
}

std::vector<Setting> long_settings(const Setting& setting,
                                   const ScenarioPlan& plan,
                                   std::vector<Diagnostic>& notes,
                                   Diagnostics& diagnostics) {
  const Node typed = node_of(setting);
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
