#pragma once

#include "sim/component/directory.h"
#include "sim/component/profile.h"

namespace napkin::components {

/// True if replies to a call may contain the ring of a key-value store. The store reads that ring
/// in `on_outcome`. The caller must then remove it, because all other content of a reply is a list,
/// see structures::Items.
[[nodiscard]] inline bool may_have_ring(const CallReference& call,
                                        const Directory& directory,
                                        int depth = 0) {
  constexpr int kDepthMax = 16;  // components may call each other in a circle
  const Profile::Operation* const operation =
      directory.profile(call.component).find_operation(call.operation);
  if (operation == nullptr || !operation->forwards_reply || depth == kDepthMax) {
    return operation != nullptr && operation->returns_ring;
  }
  return may_have_ring(operation->calls.front().to, directory.seen_by(call.component), depth + 1);
}

}  // namespace napkin::components
