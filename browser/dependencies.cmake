# The dependencies of a build for the browser. Header-only packages are those of the system. Debian has no library for
# WebAssembly, so scripts/browser unpacks their Debian sources in NAPKIN_BROWSER_SOURCES.
enable_language(C)
# The package file of Boost lies among the libraries of the host, where a build for another processor does not look.
find_path(NAPKIN_BOOST_HEADERS boost/graph/adjacency_list.hpp REQUIRED)
add_library(Boost::headers INTERFACE IMPORTED)
target_include_directories(Boost::headers INTERFACE "${NAPKIN_BOOST_HEADERS}")
find_package(Eigen3 3.4 REQUIRED NO_MODULE)
find_package(nlohmann_json REQUIRED)

# napkin_add_package(TARGET INCLUDES sources...): a library from sources that are not ours, so without our warnings.
function(napkin_add_package target includes)
  string(MAKE_C_IDENTIFIER "browser_${target}" name)
  add_library(${name} STATIC ${ARGN})
  target_compile_options(${name} PRIVATE -w)
  target_include_directories(${name} SYSTEM PUBLIC ${includes})
  add_library(${target} ALIAS ${name})
endfunction()

set(from "${NAPKIN_BROWSER_SOURCES}")
file(GLOB yaml "${from}/yaml-cpp/src/*.cpp")
file(GLOB zlib "${from}/zlib/*.c")
list(FILTER zlib EXCLUDE REGEX "/gz[^/]*$")
napkin_add_package(yaml-cpp::yaml-cpp "${from}/yaml-cpp/include" ${yaml})
napkin_add_package(ZLIB::ZLIB "${from}/zlib" ${zlib})
napkin_add_package(OpenSSL::Crypto "${from}/libmd/include"
  "${from}/libmd/src/md5.c" "${from}/libmd/src/sha1.c" "${from}/libmd/src/sha2.c")
target_include_directories(browser_OpenSSL__Crypto PRIVATE "${PROJECT_SOURCE_DIR}/browser/system")  # an empty config.h
napkin_add_package(fmt::fmt "" "${PROJECT_SOURCE_DIR}/scripts/cmake/fmt_functions.cpp")

# The parts of Lua that scripts use, as one file of C++. WebAssembly has no longjmp, and as C++ Lua throws exceptions.
set(lua_parts api auxlib baselib code ctype debug do dump func gc lex mathlib mem object opcodes parser state string
  strlib table tablib tm undump vm zio)
list(TRANSFORM lua_parts REPLACE "(.+)" "#include \"l\\1.c\"")
list(JOIN lua_parts "\n" lua_includes)
file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/lua_as_cpp.cpp" @ONLY CONTENT [[
#define LUA_CORE
#define LUA_LIB
#define luai_makeseed(state) 0U
#define l_randomizePivot() 0U
extern "C" {
@lua_includes@
}
]])
napkin_add_package(Lua::Lua "${from}/lua5.4/src" "${PROJECT_BINARY_DIR}/lua_as_cpp.cpp")

# Exceptions and files: Debian builds the C++ library for WebAssembly without them.
set(llvm "${from}/llvm")
set(files "${llvm}/libcxx/src/filesystem")
napkin_add_package(napkin_runtime ""
  "${llvm}/libcxxabi/src/cxa_exception.cpp" "${llvm}/libcxxabi/src/cxa_personality.cpp"
  "${llvm}/libunwind/src/Unwind-wasm.c"
  "${files}/operations.cpp" "${files}/directory_iterator.cpp" "${files}/directory_entry.cpp")
set_target_properties(browser_napkin_runtime PROPERTIES CXX_STANDARD 23)
target_include_directories(browser_napkin_runtime PRIVATE
  "${llvm}/libcxx/src" "${llvm}/libcxxabi/include" "${llvm}/libunwind/include")
target_compile_definitions(browser_napkin_runtime PRIVATE _LIBCPP_BUILDING_LIBRARY _LIBCXXABI_BUILDING_LIBRARY
  _LIBCXXABI_HAS_NO_THREADS _LIBUNWIND_HAS_NO_THREADS _LIBUNWIND_HIDE_SYMBOLS NDEBUG DT_SOCK=20)
target_compile_options(browser_napkin_runtime PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:SHELL:-include posix.h>")
