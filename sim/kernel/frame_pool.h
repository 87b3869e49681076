#pragma once

#include <cstddef>  // size_t
#include <cstdint>
#include <new>  // operator new

#include "sim/kernel/sanitizer.h"

namespace napkin {

/// Memory for coroutine frames: free lists by size class, per thread.
///
/// Each request has a process and therefore a frame, in a few sizes. A free list costs a tenth of
/// malloc. Released memory is reused by the same thread and returned to the system at the end of
/// the program. Memory has no influence on a run, so this is the only state per thread. With the
/// address sanitizer every frame is allocated separately, so that it finds use after free.
///
/// A fault may keep a million requests waiting for some seconds. Such a burst takes its frames from
/// the heap, which can use them for other data afterwards.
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
      return allocate_new(size_class);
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
    if (!is_pooled(frame)) [[unlikely]] {
      release_to_heap(frame);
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
    std::size_t slabs;
    std::size_t from_heap;  // frames, so far
  };

  /// Only frames of the pool start a cache line.
  [[nodiscard]] static bool is_pooled(const void* frame) {
    return reinterpret_cast<std::uintptr_t>(frame) % kClassBytes == 0;
  }

  static void* allocate_new(std::size_t size_class);
  static void release_to_heap(void* frame) noexcept;

  static constinit thread_local FreeLists lists;
};

}  // namespace napkin
