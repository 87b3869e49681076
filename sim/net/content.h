#pragma once

#include <atomic>
#include <cstddef>  // size_t
#include <cstdint>  // uint32_t
#include <utility>  // exchange, move, swap

#include "sim/base/assert.h"
#include "sim/kernel/frame_pool.h"

namespace napkin {

/// Data that a message carries besides its fields: a list, rows, part of a log, a vector clock.
///
///     request.content = Content::of(std::vector<std::uint64_t>{17, 4});
///     ...
///     for (const std::uint64_t key : request.content.as<std::vector<std::uint64_t>>()) ...
///
/// It is immutable, so all messages that carry it share one object, in pooled memory, also across
/// regions.
class Content {
 public:
  Content() = default;

  Content(const Content& other) : box_(other.box_) {
    if (box_ != nullptr) [[unlikely]] {
      box_->shares.fetch_add(1, std::memory_order_relaxed);
    }
  }

  Content(Content&& other) noexcept : box_(std::exchange(other.box_, nullptr)) {}

  Content& operator=(Content other) noexcept {
    std::swap(box_, other.box_);
    return *this;
  }

  ~Content() {
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDelete): it cannot follow the count of shares
    if (box_ != nullptr && --box_->shares == 0) [[unlikely]] {
      delete box_;
    }
  }

  /// Requires: several threads can read a `T` at once.
  template <class T>
  [[nodiscard]] static Content of(T value) {
    Content content;
    content.box_ = new BoxOf<T>(std::move(value));
    return content;
  }

  [[nodiscard]] bool empty() const { return box_ == nullptr; }

  template <class T>
  [[nodiscard]] bool holds() const {
    return box_ != nullptr && box_->type == &kType<T>;
  }

  /// Requires: it was made from a `T`.
  template <class T>
  [[nodiscard]] const T& as() const {
    NAPKIN_ASSERT(holds<T>());
    return static_cast<const BoxOf<T>*>(box_)->value;
  }

 private:
  template <class T>
  static constexpr char kType = 0;  // its address identifies the type

  struct Box {
    explicit Box(const char* identity) : type(identity) {}

    virtual ~Box() = default;
    Box(const Box&) = delete;
    Box& operator=(const Box&) = delete;

    static void* operator new(std::size_t bytes) { return FramePool::allocate(bytes); }

    static void operator delete(void* box, std::size_t bytes) { FramePool::release(box, bytes); }

    const char* type;
    std::atomic<std::uint32_t> shares = 1;
  };

  template <class T>
  struct BoxOf final : Box {
    explicit BoxOf(T content) : Box(&kType<T>), value(std::move(content)) {}

    T value;
  };

  Box* box_ = nullptr;
};

}  // namespace napkin
