// The evidence that one program knows another, such as an address in a variable.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "import/configs/container.h"

namespace napkin::traced {

struct Mention {
  /// The strongest evidence of a call comes first.
  enum class Sort : std::uint8_t {
    kRoute,       ///< a proxy passes requests there
    kAddress,     ///< in a variable, the command or a file
    kBackground,  ///< the address of mail or telemetry, for which no user waits
    kForBrowser,  ///< an address that the program hands to the browser of a user
    kUnsure,      ///< an address that only some servers of a pool have
    kAwaitedJob,  ///< it starts when the other program has ended
    kDependency,  ///< depends_on or links
    kOfCaller,    ///< an allowed origin or the target of a link, which it does not call
  };

  std::string host{};
  Sort sort = Sort::kAddress;
  std::string evidence{};  ///< "DB_HOST in compose.yaml:4"; never a value
  std::string scheme{};
  std::string port{};
  /// The host for notes, unless that is a part of a secret. Empty if it may be no host at all.
  std::string shown{};
  bool may_be_shared = false;  ///< it came with a whole file or map of variables
};

/// The hosts in the variables, the command and the files of a container. The mounted files of a
/// product are left to its own reader.
[[nodiscard]] std::vector<Mention> mentions_in(const Container& container, bool is_product);

[[nodiscard]] bool is_local_host(const std::string& host);

}  // namespace napkin::traced
