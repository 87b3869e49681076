# Compiles for WebAssembly with Debian's clang 19 and the C library wasi-libc.
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
set(NAPKIN_BROWSER ON)
foreach(language IN ITEMS C CXX)
  set(CMAKE_${language}_COMPILER_TARGET wasm32-wasi)
  set(CMAKE_${language}_FLAGS_INIT "-w -fwasm-exceptions -D_WASI_EMULATED_MMAN -D_WASI_EMULATED_SIGNAL")
endforeach()
set(CMAKE_C_COMPILER clang-19)
set(CMAKE_CXX_COMPILER clang++-19)
# The headers in this folder replace those that Debian's C++ library lacks.
string(APPEND CMAKE_CXX_FLAGS_INIT " -isystem \"${CMAKE_CURRENT_LIST_DIR}/system\"")
set(CMAKE_PREFIX_PATH /usr)  # header-only packages
