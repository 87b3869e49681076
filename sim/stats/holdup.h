#pragma once

#include <cstdint>
#include <string_view>

namespace napkin {

/// What makes a request wait, or refuses it. The code records it where that happens. Traces refer
/// to the object, so it must last until the end of the run.
struct Holdup {
  enum class Kind : std::uint8_t {
    kUnknown,
    kResource,
    kReplicas,  ///< a write waits for other servers
    kBreaker,
    kThrottle,
    kSize,  ///< the message is too large
    // A message waits behind others: at the network card of either end, or between two regions.
    kCallerCard,
    kServerCard,
    kLine,
  };

  [[nodiscard]] constexpr bool is_on_way() const { return kind >= Kind::kCallerCard; }

  Kind kind = Kind::kUnknown;
  std::string_view resource{};  ///< its name in the result
};

inline constexpr Holdup kByNothing{};  ///< ends a mark
inline constexpr Holdup kByCores{Holdup::Kind::kResource, "cores"};
inline constexpr Holdup kByDisk{Holdup::Kind::kResource, "disk"};
inline constexpr Holdup kByRequests{Holdup::Kind::kResource, "requests"};
inline constexpr Holdup kByConnections{Holdup::Kind::kResource, "connections"};
inline constexpr Holdup kByReplicas{Holdup::Kind::kReplicas};

}  // namespace napkin
