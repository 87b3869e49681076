#include "sim/timeline/verbs/resize.h"

namespace napkin {
namespace {

struct AddKeys {
  Address to;
  InstanceCount instances;
};

void declare(Declaration<AddKeys>& keys) {
  keys.about("Instances that join a component");
  keys.address("to", &AddKeys::to).required().help("the component, or one shard of a store");
  keys.include(&AddKeys::instances);
}

struct Add final : ResizeVerb {
  AddKeys keys;

  [[nodiscard]] Change change() const override { return {keys.to, keys.instances, true}; }
};

void declare(Declaration<Add>& keys) {
  keys.key("add", &Add::keys, values::object<AddKeys>())
      .required()
      .help("instances that join a component");
}

const VerbRegistration<Add> registration({.is_moment = true, .is_planned = true});

}  // namespace
}  // namespace napkin
