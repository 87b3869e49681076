# How tests are built and registered. tests/CMakeLists.txt includes this file, and lists the tests.
include(GoogleTest)

add_library(napkin_test_support STATIC heap.cpp scratch_folder.cpp source_folder.cpp)
set_target_properties(napkin_test_support PROPERTIES CXX_EXTENSIONS OFF)
target_link_libraries(napkin_test_support PUBLIC
  napkin_options GTest::gmock GTest::gtest_main rapidcheck rapidcheck_gtest fmt::fmt)
target_compile_definitions(napkin_test_support PRIVATE NAPKIN_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# A test runs once and is compiled often. So in a release build, tests that compute much themselves have the options of
# cold sources, and the others are not optimised. The libraries under test keep their own options.
# The headers that nearly all tests include are precompiled once for each of the two sorts.
set(napkin_computing_options "${napkin_cold_options}")
set(napkin_plain_options $<$<CONFIG:Release>:-O0>)
file(CONFIGURE OUTPUT precompiled.cpp CONTENT "// Carries the precompiled headers of the tests.\n")
foreach(sort computing plain)
  set(carrier napkin_precompiled_${sort}_tests)
  add_library(${carrier} OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/precompiled.cpp")
  set_target_properties(${carrier} PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(${carrier} PRIVATE napkin_test_support)
  target_compile_options(${carrier} PRIVATE "${napkin_${sort}_options}")
  target_precompile_headers(${carrier} PRIVATE <gmock/gmock.h> <gtest/gtest.h> ${napkin_standard_headers})
endforeach()
if(NAPKIN_TOGETHER)
  target_precompile_headers(napkin_precompiled_plain_tests PRIVATE ${napkin_text_headers} scenario_run.h)
endif()

# napkin_compile_tests(NAME SORT): the sort is `computing` or `plain`.
function(napkin_compile_tests name sort)
  set_target_properties(${name} PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(${name} PRIVATE napkin_test_support)
  target_compile_options(${name} PRIVATE "${napkin_${sort}_options}")
  target_precompile_headers(${name} REUSE_FROM napkin_precompiled_${sort}_tests)
  napkin_compile_together(${name})
endfunction()

# programs.txt tells `scripts/test --quick` the executable of each folder.
file(WRITE "${CMAKE_CURRENT_BINARY_DIR}/programs.txt" "")
function(napkin_list_tests name folders)
  foreach(folder IN LISTS folders)
    file(APPEND "${CMAKE_CURRENT_BINARY_DIR}/programs.txt" "${folder} ${name}\n")
  endforeach()
endfunction()

# napkin_add_tests(NAME SORT folders [libraries...]): one executable for all *_test.cpp below these folders of tests.
# The patterns in slow_NAME have the tier `gate`, except those in unlisted_NAME, which the caller registers itself.
function(napkin_add_tests name sort folders)
  napkin_list_tests(${name} "${folders}")
  list(TRANSFORM folders REPLACE "(.+)"
    "${CMAKE_CURRENT_SOURCE_DIR}/\\1/*_test.cpp;${CMAKE_CURRENT_SOURCE_DIR}/\\1/*_support.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
  add_executable(${name} ${sources})
  napkin_compile_tests(${name} ${sort})
  target_link_libraries(${name} PRIVATE ${ARGN})
  # Property tests draw the same cases every time; the executable run by itself draws others.
  set(properties TIMEOUT 300 ENVIRONMENT "RC_PARAMS=seed=20261121")
  list(JOIN slow_${name} ":" slow)
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST TEST_FILTER "*-${slow}" PROPERTIES ${properties})
  if(slow)
    list(JOIN unlisted_${name} ":" unlisted)
    gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST TEST_FILTER "${slow}-${unlisted}"
      PROPERTIES ${properties} LABELS gate)
  endif()
endfunction()

# napkin_set_tier(TIER tests...): moves tests out of the usual ones. .ci/run adds the tier `gate`, and scripts/nightly
# runs the tier `long`. The limit of time only ends a test that hangs.
function(napkin_set_tier tier)
  if(NOT tier MATCHES "^(gate|long)$")
    message(FATAL_ERROR "expected the tier gate or long, found ${tier}")
  endif()
  set_tests_properties(${ARGN} PROPERTIES LABELS ${tier} TIMEOUT 2400)
endfunction()

# napkin_add_test_with(TOOL NAME command...): a test that is skipped without an optional tool; see tests/with_tool.sh.
function(napkin_add_test_with tool name)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E env NAPKIN_PYTHON=${NAPKIN_PYTHON}
    bash ${PROJECT_SOURCE_DIR}/tests/with_tool.sh ${tool} ${ARGN})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300)
endfunction()
