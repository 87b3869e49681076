// A key declares the direction in which it helps, and the other one does harm. A share or a number
// of keys declares none, so arithmetic shows which direction raises the load of some resource.
// If neither does, a number of keys or rows only grows, and other inputs are tried both ways.

#include "planning/margins/inputs.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/levers.h"
#include "sim/model/load_parameter.h"
#include "sim/model/steady_loads.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

namespace {

using Sort = InputName::Sort;

std::optional<double> number_in(const std::string& text, QuantityKind unit) {
  const Parsed<Quantity> read = parse_quantity(text, unit);
  return read ? std::optional(read->value) : std::nullopt;
}

InputName name_of_given(const Lever& lever) {
  InputName name{.path = lever.name(), .component = lever.component};
  if (!lever.is_cpu_time || !lever.parameter.empty()) {
    return name;
  }
  name.sort = Sort::kCpuTime;
  const std::string last = lever.key.substr(lever.key.rfind('.') + 1);
  if (const std::size_t steps = lever.key.find(".on."); steps != std::string::npos) {
    const std::string rest = lever.key.substr(steps + 4);
    name.operation = rest.substr(0, rest.find_first_of("[."));
  } else if (last != "work" && last != "cost") {
    name.operation = last;
  }
  return name;
}

/// A number, or a distribution that is written with numbers.
MarginInput input_of_number(const Lever& lever, bool grows) {
  const std::pair<std::string, Lever> number = lever.leading_number().value();
  const Lever& leading = number.second;
  const std::string label = number.first.empty() ? "" : number.first + " ";
  const std::string noun = lever.key.ends_with(".key") && label.empty() ? " keys" : "";
  const double written = number_in(leading.text(), lever.unit).value();
  return {.name = name_of_given(lever),
          .written = label + leading.text() + noun,
          .grows = grows,
          .at = [=](double factor) -> InputValue {
            double times = grows ? factor : 1 / factor;
            if (lever.unit == QuantityKind::kCount && lever.value.is_scalar()) {
              times = std::max(1.0, std::round(written * times)) / written;
            }
            const std::string whole = lever.scaled(times, false);
            const std::string text = leading.scaled(times, false);
            if (whole.empty() || text.empty()) {
              return {.text = label + leading.text() + noun};
            }
            times = number_in(text, lever.unit).value() / written;
            return {{KeyChange{lever.name(), whole}.text()},
                    label + text + noun,
                    grows ? times : 1 / std::max(times, 1 / kFarthestFactor)};
          }};
}

/// The factor applies to the smaller of the share and its rest, because 90% hits for 99% are ten
/// times the misses. The `others` of the same list take what the share gives up, or give it.
MarginInput input_of_share(const Lever& lever, bool rises, const std::vector<Lever>& others) {
  const auto share_of = [](const Lever& one) { return number_in(one.text(), one.unit).value(); };
  const double written = share_of(lever);
  const bool is_of_rest = written > 0.5 && written < 1;
  const bool grows = rises != is_of_rest;
  const double smaller = is_of_rest ? 1 - written : written;
  const auto at = [=](double factor) -> InputValue {
    const double changed =
        std::min(1.0, round_to_digits(grows ? smaller * factor : smaller / factor, 3));
    const double share = is_of_rest ? 1 - changed : changed;
    const auto text = [](double value) { return fmt::format("{:.8g}%", 100 * value); };
    if (std::abs(changed - smaller) < 1e-12) {
      return {.text = lever.text()};
    }
    InputValue value{{KeyChange{lever.name(), text(share)}.text()},
                     text(share),
                     grows ? changed / smaller : smaller / changed};
    for (const Lever& other : written < 1 ? others : std::vector<Lever>()) {
      value.settings.push_back(
          KeyChange{other.key, text(share_of(other) * (1 - share) / (1 - written))}.text());
    }
    return value;
  };
  return {name_of_given(lever), lever.text(), grows, is_of_rest, !others.empty(), at};
}

/// `pattern` multiplies the text of a formula or of a distribution by a number.
MarginInput input_of_text(const Lever& lever, bool grows, const std::string& pattern) {
  return {.name = name_of_given(lever), .grows = grows, .at = [=](double factor) -> InputValue {
            const std::string value = fmt::format(fmt::runtime(pattern),
                                                  lever.text(),
                                                  round_to_digits(grows ? factor : 1 / factor, 3));
            return factor == 1 ? InputValue{}
                               : InputValue{{KeyChange{lever.name(), value}.text()}, "", factor};
          }};
}

MarginInput input_of_load(const LoadParameter& load) {
  return {.name = {.sort = Sort::kLoad, .path = "load"},
          .written = load.text(load.round(load.value())),
          .is_alone = true,
          .at = [load](double factor) -> InputValue {
            const double value = load.round(factor * load.value());
            return {factor == 1 ? std::vector<std::string>() : load.settings(value),
                    load.text(value),
                    factor == 1 ? 1 : value / load.value()};
          }};
}

/// The load of one group of users among several. `rate` is 0 if they wait for their replies.
MarginInput input_of_users(const ComponentModel& users, double rate) {
  const LoadShape& load = users.load.value();
  const auto at = [key = load.scale_key, scale = load.scale, rate](double factor) -> InputValue {
    const double exact = round_to_digits(scale.value * factor, 3);
    const Quantity value =
        factor == 1
            ? scale
            : make_quantity(scale.kind, is_whole(scale.kind) ? std::max(1.0, exact) : exact);
    const double times = value.value / scale.value;
    return {
        times == 1 ? std::vector<std::string>() : std::vector{key + "=" + format_quantity(value)},
        rate > 0 ? format_quantity(QuantityKind::kRate, round_to_digits(rate * times, 3))
                 : format_quantity(value),
        times};
  };
  return {.name = {.sort = Sort::kLoad, .path = load.scale_key, .component = users.key},
          .written = at(1).text,
          .at = at};
}

MarginInput all_together(const std::vector<MarginInput>& times) {
  return {.name = {.sort = Sort::kAllCpuTimes}, .is_alone = true, .at = [times](double factor) {
            InputValue all{.factor = factor};
            for (const MarginInput& one : times) {
              all.settings = joined(std::move(all.settings), one.at(factor).settings);
            }
            return all;
          }};
}

class InputFinder {
 public:
  InputFinder(const Variants& variants, const std::vector<std::string>& settings)
      : variants_(variants),
        settings_(settings),
        plan_(variants.whole_plan(settings)),
        model_(plan_),
        givens_(givens_of(model_)),
        loads_(loads_in(plan_)) {}

  [[nodiscard]] MarginInputs find() {
    add_loads();
    std::vector<MarginInput> cpu_times;
    std::set<std::string> names{"load", "params.load"};
    for (const Lever& lever : givens_) {
      if (is_part_of_load(lever) || !names.insert(lever.name()).second) {
        continue;
      }
      const std::size_t before = found_.single.size();
      add_given(lever);
      if (lever.is_cpu_time && found_.single.size() > before &&
          is_in_system(*model_.find(lever.component)->part)) {
        cpu_times.push_back(found_.single.back());
      }
    }
    if (cpu_times.size() > 1) {
      found_.all_cpu_times = all_together(cpu_times);
    }
    return std::move(found_);
  }

 private:
  static std::map<std::string, double> loads_in(const ScenarioPlan& plan) {
    std::map<std::string, double> loads;
    for (const ResourceForecast& one : steady_loads(Traffic::at_peak(plan)).known) {
      loads[one.name] = std::max(loads[one.name], one.load);
    }
    return loads;
  }

  void add_loads() {
    Diagnostics none;
    if (const std::optional<LoadParameter> load = LoadParameter::find(plan_, "load", none)) {
      found_.single.push_back(input_of_load(*load));
    }
    const Traffic peak = Traffic::at_peak(plan_);
    std::set<std::string> keys;
    for (const ComponentModel& users : model_.components()) {
      if (model_.loads().size() > 1 && users.load && !users.load->scale_key.empty() &&
          users.load->scale.value > 0 && owner_of(*users.part) != PartOwner::kTest &&
          keys.insert(users.load->scale_key).second) {
        double rate = 0;
        for (const Traffic::Source& source : peak.sources()) {
          rate += model_.of(*source.part).key == users.key ? source.per_second : 0;
        }
        found_.single.push_back(input_of_users(users, rate));
      }
    }
  }

  /// The load scales the rates of a curve together. A spike is a guess of its own.
  [[nodiscard]] bool is_part_of_load(const Lever& lever) const {
    const ComponentModel* const users = model_.find(lever.component);
    if (users == nullptr || !users->load || users->load->scale_key.empty()) {
      return false;
    }
    const std::string& spikes = users->load->spikes_key;
    return lever.key == users->load->scale_key ||
           (lever.key.starts_with(users->key + ".arrivals.") &&
            (spikes.empty() || !lever.key.starts_with(spikes)));
  }

  /// Nothing if the scenario refuses that value.
  [[nodiscard]] std::optional<ScenarioPlan> plan_at(const MarginInput& input, double factor) const {
    try {
      return variants_.whole_plan(joined(settings_, input.at(factor).settings));
    } catch (const ScenarioError&) {
      return std::nullopt;
    }
  }

  [[nodiscard]] bool raises_a_load(const MarginInput& input) const {
    const std::optional<ScenarioPlan> plan = plan_at(input, kFarthestFactor);
    return plan && std::ranges::any_of(loads_in(*plan), [this](const auto& one) {
             const auto before = loads_.find(one.first);
             return one.second > 1.02 * (before == loads_.end() ? 0 : before->second) + 1e-3;
           });
  }

  /// The other shares of the same list.
  [[nodiscard]] std::vector<Lever> siblings_of(const Lever& share) const {
    const auto list_of = [](const Lever& one) {
      return one.key.ends_with("].share") && one.leading_number()
                 ? one.key.substr(0, one.key.rfind('['))
                 : "";
    };
    std::vector<Lever> others = givens_;
    std::erase_if(others, [&](const Lever& one) {
      return one.key == share.key || list_of(share).empty() || list_of(one) != list_of(share);
    });
    return others;
  }

  [[nodiscard]] std::optional<MarginInput> input_of(const Lever& lever, bool rises) const {
    if (lever.leading_number()) {
      return lever.unit == QuantityKind::kRatio ? input_of_share(lever, rises, siblings_of(lever))
                                                : input_of_number(lever, rises);
    }
    // A multiple of a key is only another key.
    for (const char* const pattern : {"{{scaled: {{law: {}, times: {}}}}}", "({}) * {}"}) {
      MarginInput input = input_of_text(lever, rises, pattern);
      if (lever.unit != QuantityKind::kCount && plan_at(input, 2)) {
        return input;
      }
    }
    return std::nullopt;
  }

  void add_given(const Lever& lever) {
    using Way = LeverMove::Way;
    if (number_in(lever.text(), lever.unit) == 0.0) {
      return;  // switched off
    }
    const bool less_helps = find_in(lever.moves, Way::kLess, &LeverMove::way) != nullptr;
    const bool more_helps = find_in(lever.moves, Way::kMore, &LeverMove::way) != nullptr;
    const std::optional<MarginInput> first = input_of(lever, less_helps || !more_helps);
    if (!first) {
      found_.fixed.push_back(lever.name());
      return;
    }
    std::vector<MarginInput> ways{*first};
    // Another share of the list rises when this one falls.
    if (less_helps == more_helps && siblings_of(lever).empty()) {
      const MarginInput second = input_of(lever, false).value();
      const bool first_harms = raises_a_load(*first);
      const bool second_harms = raises_a_load(second);
      if (second_harms && !first_harms) {
        ways = {second};
      } else if (second_harms ||
                 (!first_harms && (less_helps || lever.unit != QuantityKind::kCount))) {
        ways.push_back(second);
        ways.front().is_alone = ways.back().is_alone = true;
      }
    }
    found_.single = joined(std::move(found_.single), ways);
  }

  const Variants& variants_;
  const std::vector<std::string>& settings_;
  ScenarioPlan plan_;
  SystemModel model_;
  std::vector<Lever> givens_;
  std::map<std::string, double> loads_;  // of each resource, as written
  MarginInputs found_;
};

}  // namespace

MarginInputs inputs_of(const Variants& variants, const std::vector<std::string>& settings) {
  return InputFinder(variants, settings).find();
}

}  // namespace napkin::planning
