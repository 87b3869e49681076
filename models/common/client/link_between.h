#pragma once

#include "sim/net/host.h"
#include "sim/net/region.h"

namespace napkin::components {

[[nodiscard]] inline const LinkOptions& link_between(const Host& from, const Host& to) {
  const auto& near = from.region().options();
  return &from.region() != &to.region() ? from.region().line_to(to.region().id()).options
         : from.zone() == to.zone()     ? near.same_zone
                                        : near.same_city;
}

}  // namespace napkin::components
