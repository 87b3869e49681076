# The command line as a WebAssembly program, for napkin.html; scripts/browser builds it.
file(GLOB sources CONFIGURE_DEPENDS "*.cpp")
add_executable(napkin_browser ${sources})
set_target_properties(napkin_browser PROPERTIES CXX_EXTENSIONS OFF OUTPUT_NAME napkin SUFFIX .wasm
  RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
foreach(target IN ITEMS napkin_browser napkin_cli napkin_reports)
  target_compile_options(${target} PRIVATE "SHELL:-include posix.h")
endforeach()
# An overflow of the stack ends the program, because nothing lies below the stack. Addresses stay below 2 GiB, so that
# they are positive numbers in JavaScript.
target_link_options(napkin_browser PRIVATE -Wl,--strip-all -Wl,--compress-relocations -Wl,--stack-first
  -Wl,-z,stack-size=8388608 -Wl,--max-memory=2147483648)
target_link_libraries(napkin_browser PRIVATE ${napkin_parts} napkin_cli
  nlohmann_json::nlohmann_json yaml-cpp::yaml-cpp ZLIB::ZLIB OpenSSL::Crypto napkin_runtime
  wasi-emulated-mman wasi-emulated-signal wasi-emulated-process-clocks wasi-emulated-getpid)
