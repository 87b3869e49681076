// Who calls whom in a skeleton, each call with its evidence and its role.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "import/configs/images.h"
#include "import/formats/manifests.h"

namespace napkin::traced {

/// Only the first two block a request.
enum class CallRole : std::uint8_t {
  kRequest,
  kGuess,
  kBackground,
  kFallback,
  kStartOrder,
  kRepeatedGuess,  ///< the same request already calls that program, so the skeleton leaves it out
  kLoop,           ///< left out too
};

struct Link {
  std::size_t callee = 0;
  CallRole role = CallRole::kRequest;
  std::string evidence{};  ///< "DB_HOST in compose.yaml:4"
  bool is_step = false;    ///< the steps of the caller have it, apart from the detours of a proxy
};

/// The requests of users to a program.
struct Entry {
  CallRole role = CallRole::kRequest;  ///< or a guess
  std::string evidence{};
  double weight = 1;
  std::string timeout{};  ///< may be empty
};

/// One deployed program. The numbers are indices of the others.
struct Wired {
  const ImageProduct* product = nullptr;  ///< null for an application
  std::string product_origin{};
  bool is_proxy = false;  ///< it gives each request to one of its callees
  std::vector<Link> links{};
  std::vector<std::size_t> consumers{};  ///< of a queue
  std::optional<Entry> entry{};
  bool lacks_caller = false;  ///< it seems to serve requests, but nothing shows whose
  /// Of a replicated store: the evidence that its callers know only one server. May be empty.
  std::string fixed_address{};

  [[nodiscard]] bool is_program() const { return product == nullptr || is_proxy; }

  [[nodiscard]] bool is_queue() const { return product != nullptr && product->kind == "queue"; }
};

/// In the order of `all`. Adds a sentence to `notes` for each piece of evidence that gives no call.
[[nodiscard]] std::vector<Wired> wiring_of(const std::vector<Deployed>& all,
                                           std::vector<std::string>& notes);

/// The program to which a detour of a proxy leads; nothing if the skeleton lacks it.
[[nodiscard]] std::optional<std::size_t> target_of(const ProxyRoute::Detour& detour,
                                                   const Deployed& proxy,
                                                   const std::vector<Deployed>& all);

}  // namespace napkin::traced
