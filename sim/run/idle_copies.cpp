#include "sim/run/idle_copies.h"

#include <string>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/run_states.h"
#include "sim/model/component_model.h"

namespace napkin {

namespace {

/// The address of the instance whose cores are busiest in any state, and their utilisation there.
std::pair<std::string, double> busiest_cores_in_any_state(const RunResult& result,
                                                          const ComponentResult& component) {
  std::pair<std::string, double> busiest{"", 0};
  for (const InstanceResult& instance : component.instances) {
    const auto* const cores = find_in(instance.resources, "cores", &ResourceResult::name);
    const double busy = cores == nullptr ? 0 : use_in_worst_state(result, *cores).busy;
    if (busy > busiest.second) {
      busiest = {instance.address, busy};
    }
  }
  return busiest;
}

}  // namespace

void weigh_idle_copies(const ScenarioPlan& plan, RunResult& result) {
  constexpr double kBusyForDoubt = 0.65;  // a primary at the advised 70% has it with any seed
  constexpr double kBusyForAdvice = 0.8;
  if (result.notices.find(NoticeCode::kIdleCopies) == nullptr) {
    return;
  }
  for (Notice& notice : std::exchange(result.notices.all, {})) {
    if (notice.code == NoticeCode::kIdleCopies) {
      const ScenarioPlan::Part* const part = plan.find_part(notice.subject);
      const auto* const own = find_in(result.components, notice.subject, &ComponentResult::name);
      const NoticeValue* const name = find_in(notice.values, "key", &NoticeValue::name);
      if (part == nullptr || own == nullptr || name == nullptr) {
        continue;
      }
      const std::string key = std::get<std::string>(name->value);
      const ComponentModel model = model_of(plan, plan.part_index(), *part);
      const bool is_written = find_in(model.written_keys, key) != nullptr;
      const auto [server, busy] = busiest_cores_in_any_state(result, *own);
      if (busy < (is_written ? kBusyForAdvice : kBusyForDoubt)) {
        continue;
      }
      notice.code = is_written ? NoticeCode::kAdvice : notice.code;
      notice.text = fmt::format("{} is {:.0f}% busy and {}{}",
                                server,
                                100 * busy,
                                notice.text,
                                is_written ? "" : "; for standbys, write " + key + ": primary");
      notice.values.emplace_back("server", server);
      notice.values.emplace_back("busy_percent", 100 * busy);
    }
    result.notices.all.push_back(std::move(notice));
  }
}

}  // namespace napkin
