#include "sim/model/assumptions.h"

#include "sim/scenario/explain.h"

namespace napkin {

std::vector<DefaultInForce> defaults_of(const ScenarioPlan& plan) {
  return defaults_in_force(declaration_of<ScenarioKeys>().info(), plan.root);
}

Doubts doubts_of(const ScenarioPlan& plan) {
  return {unknown_facts_warning(plan.root), low_load_cpus(plan.root), guessed_calls(plan.root)};
}

}  // namespace napkin
