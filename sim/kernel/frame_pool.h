#pragma once

#include <cstddef>  // size_t
#include <new>      // operator new

#include "sim/kernel/sanitizer.h"

namespace napkin {

/// Memory for coroutine frames: free lists by size class, per thread.
///
/// Each request has a process and therefore a frame, in a few sizes. A free list costs a tenth of
/// malloc. Released memory is reused by the same thread and returned to the system at the end of
/// the program. Memory has no influence on a run, so this is the only state per thread. With the
/// address sanitizer every frame is allocated separately, so that it finds use after free.
class FramePool {
 public:
  [[nodiscard]] static void* allocate(std::size_t bytes) {
    ++lists.in_use;
    const std::size_t size_class = (bytes - 1) / kClassBytes;
    if (!kPooled || size_class >= kClasses) [[unlikely]] {
      return ::operator new(bytes);
    }
    FreeFrame* frame = lists.of_class[size_class];
    if (frame == nullptr) [[unlikely]] {
      frame = grow(size_class);
    }
    lists.of_class[size_class] = frame->next;
    __builtin_prefetch(frame->next);
    return frame;
  }

  static void release(void* frame, std::size_t bytes) noexcept {
    --lists.in_use;
    const std::size_t size_class = (bytes - 1) / kClassBytes;
    if (!kPooled || size_class >= kClasses) [[unlikely]] {
      ::operator delete(frame);
      return;
    }
    lists.of_class[size_class] = new (frame) FreeFrame{lists.of_class[size_class]};
  }

  /// The number of frames in use on this thread. Tests use it to detect leaks.
  [[nodiscard]] static long in_use() { return lists.in_use; }

 private:
  static constexpr std::size_t kClassBytes = 64;
  static constexpr std::size_t kClasses = 32;  // frames of up to 2 KiB; larger ones are rare
  static constexpr bool kPooled = !kUnderAddressSanitizer;

  struct FreeFrame {
    FreeFrame* next;
  };

  struct FreeLists {
    FreeFrame* of_class[kClasses];
    long in_use;
  };

  static FreeFrame* grow(std::size_t size_class);

  static constinit thread_local FreeLists lists;
};

}  // namespace napkin
