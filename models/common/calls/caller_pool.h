#pragma once

#include <optional>

#include "models/common/client/client_keys.h"
#include "sim/component/profile.h"

namespace napkin::components {

/// The `Profile::caller_pool` of a component with this section `client`. Unless it is shared by
/// name, its name lacks that of the component.
[[nodiscard]] std::optional<Profile::Limit> caller_pool_of(const std::optional<ClientKeys>& client);

}  // namespace napkin::components
