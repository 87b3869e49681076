#include "sim/component/constant_keys.h"

#include <algorithm>
#include <map>

namespace napkin {

namespace {

using Reached = std::map<const Component*, OperationKeys>;  // never iterated

void follow(const CallReference& to,
            std::optional<double> key,
            const Directory& directory,
            Reached& reached) {
  constexpr double kKeyMax = 1.8e19;
  if (!key || directory.find(to.component) == nullptr) {
    return;
  }
  const Profile::Operation* const operation =
      directory.profile(to.component).find_operation(to.operation);
  if (operation == nullptr) {
    return;
  }
  const std::pair named(directory.operations().id(to.operation),
                        static_cast<std::uint64_t>(std::clamp(*key, 0.0, kKeyMax)));
  if (reached[directory.find(to.component)].insert(named).second) {
    for (const Profile::Call& call : operation->calls) {
      follow(
          call.to, call.passes_key ? key : std::nullopt, directory.seen_by(to.component), reached);
    }
  }
}

}  // namespace

OperationKeys constant_keys_at(const Component& callee, const Directory& directory) {
  Reached reached;
  directory.for_each([&reached](const Profile& profile, const Directory& own) {
    for (const Profile::Source& source : profile.sources) {
      follow(source.to, source.constant_key, own, reached);
    }
    for (const Profile::Operation& operation : profile.operations) {
      for (const Profile::Call& call : operation.calls) {
        follow(call.to, call.constant_key, own, reached);
      }
    }
  });
  return reached[&callee];
}

}  // namespace napkin
