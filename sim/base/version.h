// The version of napkin. CMakeLists.txt and scripts/lib.sh read it from this file.
#pragma once

namespace napkin {

inline constexpr const char* kNapkinVersion = "0.7.0";

}  // namespace napkin
