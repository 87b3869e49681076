#pragma once

namespace napkin {

// clang has __has_feature, and g++ defines a macro for each sanitizer.
#ifdef __has_feature
#define NAPKIN_HAS_FEATURE(name) __has_feature(name)
#else
#define NAPKIN_HAS_FEATURE(name) 0
#endif

/// True in builds with the address sanitizer, which may include checks that are too slow for
/// others.
#if defined(__SANITIZE_ADDRESS__) || NAPKIN_HAS_FEATURE(address_sanitizer)
inline constexpr bool kUnderAddressSanitizer = true;
#else
inline constexpr bool kUnderAddressSanitizer = false;
#endif

#if defined(__SANITIZE_THREAD__) || NAPKIN_HAS_FEATURE(thread_sanitizer)
inline constexpr bool kUnderThreadSanitizer = true;
#else
inline constexpr bool kUnderThreadSanitizer = false;
#endif

#undef NAPKIN_HAS_FEATURE

}  // namespace napkin
