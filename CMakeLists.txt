cmake_minimum_required(VERSION 4.4)
file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/sim/base/version.h" version REGEX kNapkinVersion)
string(REGEX MATCH "[0-9]+\\.[0-9]+\\.[0-9]+" version "${version}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS sim/base/version.h)
project(napkin VERSION ${version} LANGUAGES CXX
  DESCRIPTION "Rehearses a system design before anyone builds it")

option(NAPKIN_PROGRAM "Build the program, and not only the library of algorithms" ${PROJECT_IS_TOP_LEVEL})
if(PROJECT_IS_TOP_LEVEL)
  option(BUILD_TESTING "Build the tests, which need more libraries" OFF)
  if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Type of the build" FORCE)
    set(CMAKE_CXX_FLAGS_RELEASE -O2 CACHE STRING "Flags of a release build" FORCE)
  endif()
endif()
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # napkin has no modules

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/scripts/cmake")
include(NapkinOptions)       # napkin_options: language level, warnings, floating-point rules, sanitizers
include(NapkinParts)         # precompiled headers, groups of sources, hot and cold code
if(NAPKIN_BROWSER)
  include(browser/dependencies.cmake)
else()
  include(NapkinDependencies)  # the packages, each with one owner
endif()

add_subdirectory(models/algorithms)
if(NOT NAPKIN_PROGRAM)
  include(NapkinInstall)
  return()
endif()
add_subdirectory(sim)
add_subdirectory(planning)
add_subdirectory(teaching)
add_subdirectory(models)
add_subdirectory(reports)
add_subdirectory(import)
# The object libraries of the program. The linker gets the objects only of those that a target names itself.
# It keeps the first copy of an inline function, so the hot parts come first.
set(napkin_parts napkin_sim napkin_models napkin_import napkin_planning napkin_teaching napkin_reports)
add_subdirectory(cli)

if(NAPKIN_BROWSER)
  add_subdirectory(browser)
  return()
endif()

include(NapkinInstall)       # install(), and find_package(napkin) for others
include(NapkinStatic)        # the program of the packages

if(PROJECT_IS_TOP_LEVEL AND BUILD_TESTING)
  include(CTest)
  add_subdirectory(tests)
endif()

if(NAPKIN_FUZZ)
  add_subdirectory(tests/fuzz)
endif()

option(NAPKIN_BENCH "Build the benchmarks" OFF)
if(NAPKIN_BENCH)
  add_subdirectory(tests/bench)
endif()
