#pragma once

#include <cstddef>

namespace napkin {

/// The allocations of `operator new` so far. A program that calls heap_use() replaces the operators
/// with ones that count.
struct HeapUse {
  std::size_t allocations = 0;  ///< since the start of the program
  std::size_t bytes = 0;        ///< still in use, including the allocator's padding
  std::size_t bytes_peak = 0;   ///< the most in use since the last call of reset_heap_peak()
};

/// The compiler does not remove the object at `kept`, although nothing else uses it.
[[nodiscard]] HeapUse heap_use(const void* kept = nullptr);

void reset_heap_peak();

/// The heap memory, in bytes, of the object that `make` returns.
template <class Make>
[[nodiscard]] std::size_t heap_bytes_of(Make&& make) {
  const std::size_t before = heap_use().bytes;
  const auto made = make();
  return heap_use(&made).bytes - before;
}

}  // namespace napkin
