#include "sim/timeline/verbs/resize.h"

namespace napkin {
namespace {

struct RemoveKeys {
  Address from;
  InstanceCount instances;
};

void declare(Declaration<RemoveKeys>& keys) {
  keys.about(
      "Instances that leave a component, the newest first; a store first loses its dead members");
  keys.address("from", &RemoveKeys::from)
      .required()
      .help("the component, or one shard of a store, or without a number one of its members");
  keys.include(&RemoveKeys::instances);
}

struct Remove final : ResizeVerb {
  RemoveKeys keys;

  [[nodiscard]] Change change() const override { return {keys.from, keys.instances, false}; }
};

void declare(Declaration<Remove>& keys) {
  keys.key("remove", &Remove::keys, values::object<RemoveKeys>())
      .required()
      .help("instances that leave a component");
}

const VerbRegistration<Remove> registration({.is_moment = true, .is_planned = true});

}  // namespace
}  // namespace napkin
