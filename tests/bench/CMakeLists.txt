# Benchmarks: an executable for each *_bench.cpp here, and one for each folder. Never part of a test
# run; scripts/bench builds and runs them.
find_package(benchmark REQUIRED)

# napkin_add_bench(NAME sources...)
function(napkin_add_bench name)
  add_executable(${name} ${ARGN})
  set_target_properties(${name} PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(${name} PRIVATE napkin_options benchmark::benchmark_main fmt::fmt)
  list(APPEND NAPKIN_BENCHMARKS ${name})
  set(NAPKIN_BENCHMARKS "${NAPKIN_BENCHMARKS}" PARENT_SCOPE)
endfunction()

# libmemcached, whose ring ours has to agree with.
find_library(NAPKIN_LIBMEMCACHED NAMES memcached DOC "The memcached client that ketama is compared with")
mark_as_advanced(NAPKIN_LIBMEMCACHED)

file(GLOB sources CONFIGURE_DEPENDS "*_bench.cpp")
if(NOT NAPKIN_LIBMEMCACHED)
  message(STATUS "libmemcached is not here: the benchmarks go without it")
  list(FILTER sources EXCLUDE REGEX "/ketama_bench\\.cpp$")
endif()
foreach(source ${sources})
  cmake_path(GET source STEM name)
  napkin_add_bench(${name} ${source} "${PROJECT_SOURCE_DIR}/tests/heap.cpp")
  target_link_libraries(${name} PRIVATE napkin_algorithms napkin_sim yaml-cpp::yaml-cpp Boost::headers)
endforeach()
if(TARGET ketama_bench)
  target_link_libraries(ketama_bench PRIVATE ${NAPKIN_LIBMEMCACHED})
endif()

file(GLOB sources CONFIGURE_DEPENDS "kernel/*.cpp")
napkin_add_bench(kernel_bench ${sources})
target_link_libraries(kernel_bench PRIVATE napkin_sim yaml-cpp::yaml-cpp)

# ns-3, a peer. Its headers are not ours to warn about.
find_library(NAPKIN_NS3_CORE NAMES ns3-core DOC "The core of ns-3, a simulator to compare with")
mark_as_advanced(NAPKIN_NS3_CORE)
if(NAPKIN_NS3_CORE)
  file(GLOB sources CONFIGURE_DEPENDS "peers/*.cpp")
  napkin_add_bench(ns3_bench ${sources})
  target_link_libraries(ns3_bench PRIVATE napkin_sim yaml-cpp::yaml-cpp ${NAPKIN_NS3_CORE})
else()
  message(STATUS "ns-3 is not here: the benchmarks go without it")
endif()

# Scenarios as programs that can do nothing else.
foreach(name IN ITEMS three_tier queues)
  add_executable(${name}_floor floors/${name}.cpp)
  set_target_properties(${name}_floor PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(${name}_floor PRIVATE napkin_options fmt::fmt)
endforeach()

add_custom_target(benchmarks DEPENDS ${NAPKIN_BENCHMARKS})
