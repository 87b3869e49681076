#pragma once

#include <cstdint>  // uint64_t

namespace napkin::structures {

/// A structure whose data for a key can be compared with that of another one.
class Digested {
 public:
  /// A digest of all data of a key. Different data almost certainly has a different digest. 0: the
  /// data has not changed since the start.
  [[nodiscard]] virtual std::uint64_t digest_of(std::uint64_t key) const = 0;

 protected:
  Digested() = default;
  Digested(const Digested&) = default;
  Digested& operator=(const Digested&) = default;
  ~Digested() = default;
};

}  // namespace napkin::structures
