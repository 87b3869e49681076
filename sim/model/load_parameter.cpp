#include "sim/model/load_parameter.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/measure_table.h"
#include "sim/spec/evidence_keys.h"

namespace napkin {

namespace {

constexpr std::string_view kUsualName = "load";

Quantity scaled_amount(const Quantity& quantity, double factor) {
  const double value = round_to_digits(quantity.value * factor, 6);
  return make_quantity(quantity.kind, is_whole(quantity.kind) ? std::max(1.0, value) : value);
}

}  // namespace

std::optional<LoadParameter> LoadParameter::find(const ScenarioPlan& plan,
                                                 const std::string& name,
                                                 Diagnostics& diagnostics) {
  const SystemModel model(plan);
  const std::optional<SystemModel::Parameter> parameter = model.find_parameter(name);
  if (!parameter && name == kUsualName) {
    return of_all_users(model, diagnostics);
  }
  if (!parameter) {
    const std::vector<std::string> names = model.parameter_names(true);
    diagnostics.error(
        Mark{},
        fmt::format("the scenario has no parameter {}", quote(name)),
        names.empty() ? "write load: it scales all arrivals" : suggestion(name, names));
    return std::nullopt;
  }
  const Parsed<Quantity> read = parse_any_quantity(parameter->value.text());
  if (!read || read->value <= 0) {
    diagnostics.add(parameter->value.mistake(fmt::format("{} cannot be scaled", quote(name)),
                                             "expected a positive number or rate, such as 800/s"));
    return std::nullopt;
  }
  return LoadParameter(parameter->key, *read);
}

/// The load is the rate of all requests; or a share of the written load if that rate is not a
/// number, as in a closed loop.
std::optional<LoadParameter> LoadParameter::of_all_users(const SystemModel& model,
                                                         Diagnostics& diagnostics) {
  const double rate = requests_of_users(model.plan());
  LoadParameter load(
      {}, rate > 0 ? Quantity{QuantityKind::kRate, rate} : Quantity{QuantityKind::kRatio, 1});
  for (const LoadShape* const shape : model.loads()) {
    if (!shape->scale_key.empty()) {
      load.scaled_.emplace_back(shape->scale_key, shape->scale);
    }
  }
  if (load.scaled_.empty()) {
    diagnostics.error(Mark{},
                      "the scenario has no load that can be scaled",
                      "add clients with arrivals, or a parameter load");
    return std::nullopt;
  }
  return load;
}

bool LoadParameter::may_be_count() const {
  return written_.kind == QuantityKind::kNumber && written_.value == std::floor(written_.value);
}

std::string LoadParameter::unit() const {
  return unit_of(written_.kind);
}

double LoadParameter::round(double load) const {
  const double rounded = round_to_digits(load, 3);
  return is_whole(written_.kind) ? std::max(1.0, std::round(rounded)) : rounded;
}

double LoadParameter::at_least(double load) const {
  constexpr double kSlack = 1e-9;  // 3000 x 1.2 is 3600
  double larger = load;
  while (round(larger) < load * (1 - kSlack)) {
    larger *= 1.0005;
  }
  const double rounded = round(larger);
  return may_be_count() && rounded != std::floor(rounded) ? std::ceil(rounded) : rounded;
}

std::string LoadParameter::text(double load) const {
  return format_quantity(written_.kind, load);
}

std::vector<std::string> LoadParameter::settings(double load) const {
  if (!path_.empty()) {
    return {path_ + "=" + text(load)};
  }
  std::vector<std::string> settings;
  for (const auto& [path, written] : scaled_) {
    const Quantity quantity = scaled_amount(written, load / written_.value);
    settings.push_back(path + "=" + format_quantity(quantity));
  }
  return settings;
}

std::optional<double> LoadParameter::read(const std::string& text, Diagnostics& diagnostics) const {
  const Parsed<Quantity> read = parse_quantity(text, written_.kind);
  if (!read || read->value <= 0) {
    diagnostics.error(Mark{},
                      read ? "expected a load above 0" : read.mistake.message,
                      "for example, write " + format_quantity(written_));
    return std::nullopt;
  }
  return read->value;
}

std::vector<std::string> load_settings(const ScenarioPlan& plan,
                                       const std::string& target,
                                       Diagnostics& diagnostics,
                                       double reserve) {
  if (target.empty() && reserve == 0) {
    return {};
  }
  const Setting setting =
      target.empty() ? Setting{std::string(kUsualName), ""} : read_setting(target, diagnostics);
  const std::optional<LoadParameter> parameter =
      setting.path.empty() ? std::nullopt : LoadParameter::find(plan, setting.path, diagnostics);
  if (!parameter) {
    return {};
  }
  const std::optional<double> load =
      target.empty() ? parameter->value() : parameter->read(setting.value, diagnostics);
  if (!load) {
    return {};
  }
  return parameter->settings(reserve == 0 ? *load : parameter->at_least(*load * (1 + reserve)));
}

}  // namespace napkin
