#include "import/writing/cpu_text.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/measure/measure_table.h"
#include "sim/scenario/input_basis.h"

namespace napkin::traced {

namespace {

/// At the load that fills the first component.
struct MeasuredSavings {
  std::size_t first = kNoIndex;  ///< of those that may be the limit, the one that saves most
  std::map<std::size_t, CpuSaving> all{};  ///< empty unless the first one is measured
};

MeasuredSavings measured_savings(const Written& written, double rate) {
  MeasuredSavings savings;
  std::map<std::size_t, CpuTrend> trends;
  double limit = kNoLimit;
  for (std::size_t index = 0; index < written.model.processors.size(); ++index) {
    const Processor& processor = written.model.processors[index];
    const ComponentFacts& known = written.facts.components[index];
    if (!processor.is_known) {
      continue;
    }
    const double cores =
        known.cpu_seconds.value.value_or(0) / written.requests.seconds / processor.utilisation;
    std::optional<CpuTrend> trend = CpuTrend::fit(known.cpu_points, cores);
    trend = trend ? trend
                  : CpuTrend::fit(joined(known.cpu_points, {{rate, processor.utilisation, true}}),
                                  cores);
    if (trend) {
      trends.emplace(index, *trend);
    }
    if (const double full = trend ? trend->full_at() : rate / processor.utilisation; full < limit) {
      limit = full;
      savings.first = index;
    }
  }
  for (const auto& [index, trend] : trends) {
    if (trends.contains(savings.first)) {
      savings.all[index] = trend.saving(written.model.processors[index].utilisation / rate, limit);
    }
  }
  for (const auto& [index, saving] : savings.all) {
    if (rate / written.model.processors[index].utilisation < limit &&
        saving.likely > std::abs(savings.all.at(savings.first).likely)) {
      savings.first = index;
    }
  }
  return savings;
}

/// The share of `cpu_saving` that applies to a component.
double part_for(const Written& written, const MeasuredSavings& savings, std::size_t index) {
  if (savings.all.empty()) {
    return part_of_cpu_saving(written.model.processors[index].utilisation);
  }
  const double whole = savings.all.at(savings.first).likely;
  return index == savings.first ? 1
         : whole != 0 && savings.all.contains(index)
             ? std::clamp(savings.all.at(index).likely / whole, -1.0, 1.0)
             : 0;
}

}  // namespace

std::string measured_cpu_text(const Written& written) {
  const std::vector<std::string> measured =
      collected(written.cpu_names, [&written](const auto& one) {
        return fmt::format("{}: {:.1f}%",
                           written.requests.components[one.first].name,
                           100 * written.model.processors[one.first].utilisation);
      });
  return measured.empty()
             ? ""
             : fmt::format("cpu_measured_at: {{{}}}  # utilisation\n", fmt::join(measured, ", "));
}

std::string cpu_parameters_text(const Written& written, double rate) {
  // The self-check has the traced load, at which nothing is saved.
  const MeasuredSavings savings =
      written.has_probe ? MeasuredSavings() : measured_savings(written, rate);
  std::string lines;
  bool may_save = false;
  for (const auto& [index, parameter] : written.cpu_names) {
    const double part = round_to_digits(part_for(written, savings, index), 2);
    const Fact& cpu = written.facts.components[index].cpu_seconds;
    may_save |= part > 0;
    lines += fmt::format("  {}: {}  # factor of its CPU time: {:.4g} CPU seconds ({})\n",
                         parameter,
                         part == 0   ? "1"
                         : part == 1 ? "\"{1 - cpu_saving}\""
                                     : fmt::format("\"{{1 - {} * cpu_saving}}\"", part),
                         cpu.value.value_or(0),
                         printable(cpu.origin));
  }
  if (!may_save) {
    return lines;
  }
  return (savings.all.empty()
              ? fmt::format(
                    "  cpu_saving: {}  # assumed: near its limit, a service needs less CPU time\n",
                    CpuSaving{.most = kCpuSavingMax}.text())
              : fmt::format("  cpu_saving: {}  # near the limit, from the loads in {}\n",
                            savings.all.at(savings.first).text(),
                            printable(written.facts.components[savings.first].cpu_points_origin))) +
         lines;
}

std::string cpu_saving_sentence(const Written& written, double rate) {
  const MeasuredSavings savings = measured_savings(written, rate);
  if (savings.first == kNoIndex || part_for(written, savings, savings.first) == 0) {
    return "";
  }
  const std::string& name = written.requests.components[savings.first].name;
  return savings.all.empty()
             ? fmt::format(
                   "A request often costs less near the limit, so the capacity will be a wide "
                   "range. To narrow it, add the CPU time of {0} at a second load to --facts: "
                   "metrics with a counter of requests, or a CSV file with load,utilisation({0}).",
                   name)
             : fmt::format(
                   "By its CPU time at several loads, {} saves {} of the traced time for a request "
                   "near its limit, and less at a lower load.",
                   name,
                   savings.all.at(savings.first).text());
}

std::optional<std::string> component_with_saving(const Written& written, double rate) {
  const MeasuredSavings savings = measured_savings(written, rate);
  return savings.all.empty() || written.has_probe
             ? std::nullopt
             : std::optional(written.requests.components[savings.first].name);
}

}  // namespace napkin::traced
