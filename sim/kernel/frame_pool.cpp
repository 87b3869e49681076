#include "sim/kernel/frame_pool.h"

#include <memory>
#include <mutex>
#include <vector>

#include "sim/kernel/large_pages.h"

namespace napkin {

namespace {

constexpr std::size_t kSlabBytes = std::size_t{64} * 1024;

struct ReleaseLargePage {
  void operator()(std::byte* page) const { LargePages::release(page, LargePages::kPageBytes); }
};

/// Slabs are cut from large pages, which live as long as the program, because a frame may be
/// released on another thread.
std::byte* new_slab() {
  static std::mutex mutex;
  static std::vector<std::unique_ptr<std::byte, ReleaseLargePage>> pages;
  static std::size_t used = LargePages::kPageBytes;  // of the newest page
  const std::lock_guard lock(mutex);
  if (used == LargePages::kPageBytes) {
    pages.emplace_back(static_cast<std::byte*>(LargePages::allocate(LargePages::kPageBytes)));
    used = 0;
  }
  std::byte* const slab = pages.back().get() + used;
  used += kSlabBytes;
  return slab;
}

}  // namespace

constinit thread_local FramePool::FreeLists FramePool::lists{};

/// Beyond its first slabs, the pool grows only with a lasting need.
void* FramePool::allocate_new(std::size_t size_class) {
  const std::size_t bytes = (size_class + 1) * kClassBytes;
  constexpr std::size_t kFirstSlabs = 768;
  constexpr std::size_t kHeapFramesPerSlab = 8192;
  if (lists.slabs >= kFirstSlabs && ++lists.from_heap % kHeapFramesPerSlab != 0) {
    constexpr std::size_t kStep = alignof(std::max_align_t);
    auto* const block = static_cast<unsigned char*>(::operator new(bytes + 2 * kStep));
    const unsigned char offset = is_pooled(block + kStep) ? 2 * kStep : kStep;
    block[offset - 1] = offset;
    return block + offset;
  }
  ++lists.slabs;
  std::byte* const slab = new_slab();
  for (std::size_t offset = bytes; offset + bytes <= kSlabBytes; offset += bytes) {
    lists.of_class[size_class] = new (slab + offset) FreeFrame{lists.of_class[size_class]};
  }
  return slab;
}

void FramePool::release_to_heap(void* frame) noexcept {
  auto* const begin = static_cast<unsigned char*>(frame);
  ::operator delete(begin - begin[-1]);
}

}  // namespace napkin
