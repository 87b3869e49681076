# All compiler options. Every target links napkin_options PRIVATE.

option(NAPKIN_WARNINGS_AS_ERRORS "Look for warnings, and treat them as errors" OFF)
set(NAPKIN_SANITIZE "" CACHE STRING "Sanitizers, for example address,undefined")
option(NAPKIN_COVERAGE "Instrument for source-based coverage" OFF)
option(NAPKIN_FUZZ "Build the fuzz targets (clang)" OFF)

# The page has its own toolchain, and a project that embeds only the library chooses its compiler itself.
set(napkin_oldest_GNU 16)
set(napkin_oldest_Clang 22)
if(NAPKIN_PROGRAM AND NOT NAPKIN_BROWSER AND DEFINED napkin_oldest_${CMAKE_CXX_COMPILER_ID}
   AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS napkin_oldest_${CMAKE_CXX_COMPILER_ID})
  message(FATAL_ERROR "napkin needs g++ 16 or clang 22, or a newer one; found ${CMAKE_CXX_COMPILER} "
    "${CMAKE_CXX_COMPILER_VERSION}. Name another compiler in CXX; see docs/install.md.")
endif()

add_library(napkin_options INTERFACE)
target_compile_features(napkin_options INTERFACE cxx_std_23)
target_include_directories(napkin_options INTERFACE "${PROJECT_SOURCE_DIR}")

# To get identical results on every machine: no fused multiply-add, no fast-math, no tuning for this CPU.
target_compile_options(napkin_options INTERFACE -ffp-contract=off "-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=")
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Without a time stamp, a precompiled header is identical in every build, so the compiler cache can reuse it.
  target_compile_options(napkin_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # These are guesses, which g++ also makes about sound code: in the standard library, or for a handle such as Node.
  target_compile_options(napkin_options INTERFACE -Wno-maybe-uninitialized -Wno-array-bounds -Wno-stringop-overflow
    -Wno-stringop-overread -Wno-free-nonheap-object -Wno-dangling-pointer -Wno-dangling-reference)
  # g++ takes the sources of a group for headers, in which the frame of a coroutine must not hold a type of one file.
  target_compile_options(napkin_options INTERFACE -Wno-subobject-linkage)
  # By default, g++ first collects its garbage at 128 MiB, and then whenever its heap has doubled.
  target_compile_options(napkin_options INTERFACE --param=ggc-min-heapsize=786432)
endif()
# Warnings cost time, and help only those who change the sources.
if(NAPKIN_WARNINGS_AS_ERRORS)
  target_compile_options(napkin_options INTERFACE -Werror -Wall -Wextra -Wpedantic -Wconversion -Wold-style-cast
    -Woverloaded-virtual -Wdouble-promotion -Wformat=2 -Wextra-semi -Wimplicit-fallthrough
    $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # g++ gives these also for a scoped enumerator, for `count += is_new ? 1 : 0`, for a protected destructor, and for
    # each inlined lookup that could fail. In the gate, scripts/lint asks clang for the last three.
    target_compile_options(napkin_options INTERFACE -Wshadow -Wsign-conversion -Wnon-virtual-dtor -Wnull-dereference)
  endif()
endif()
if(NAPKIN_SANITIZE)
  target_compile_options(napkin_options INTERFACE
    "-fsanitize=${NAPKIN_SANITIZE}" -fno-omit-frame-pointer -fno-sanitize-recover=all
    $<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=function>)
  target_link_options(napkin_options INTERFACE "-fsanitize=${NAPKIN_SANITIZE}")
endif()
if(NAPKIN_FUZZ)
  # These checks take a quarter of the build's time, and the address sanitizer finds most of what they look for.
  # Traces of comparisons would slow every run; the fuzzer has a dictionary instead.
  target_compile_options(napkin_options INTERFACE -fno-sanitize=null,object-size,pointer-overflow,alignment,vptr
    -fsanitize=fuzzer-no-link -fno-sanitize-coverage=trace-cmp,indirect-calls,stack-depth)
endif()
if(NAPKIN_COVERAGE)
  target_compile_options(napkin_options INTERFACE -fprofile-instr-generate -fcoverage-mapping)
  target_link_options(napkin_options INTERFACE -fprofile-instr-generate -fcoverage-mapping)
endif()

# Speeds up the build without changing its result: a faster linker and a compiler cache, if installed.
find_program(NAPKIN_LLD NAMES ld.lld-22 DOC "The linker of LLVM 22")
mark_as_advanced(NAPKIN_LLD)
if(NAPKIN_LLD AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_link_options(napkin_options INTERFACE "--ld-path=${NAPKIN_LLD}")
endif()

find_program(NAPKIN_CCACHE NAMES ccache DOC "A compiler cache")
mark_as_advanced(NAPKIN_CCACHE)
if(NAPKIN_CCACHE AND PROJECT_IS_TOP_LEVEL)
  # The presets have separate folders but can share cached objects.
  # These settings let the cache keep files that use a precompiled header.
  set(CMAKE_CXX_COMPILER_LAUNCHER
    "${CMAKE_COMMAND};-E;env;CCACHE_NOHASHDIR=1;CCACHE_SLOPPINESS=pch_defines,time_macros;${NAPKIN_CCACHE}"
    CACHE STRING "Command that runs the compiler")
endif()
