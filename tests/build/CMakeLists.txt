# The build itself under test: which compilers it refuses, and that an installation can be used.
find_program(NAPKIN_GXX_12 g++-12 DOC "A compiler that has to be refused")
mark_as_advanced(NAPKIN_GXX_12)
add_test(NAME Build.RefusesGcc12WithTheReason
  COMMAND ${CMAKE_COMMAND}
    -D source=${PROJECT_SOURCE_DIR} -D scratch=${CMAKE_CURRENT_BINARY_DIR}/gcc_12
    -D generator=${CMAKE_GENERATOR} -D compiler=${NAPKIN_GXX_12} -P ${CMAKE_CURRENT_SOURCE_DIR}/refuses_gcc_12.cmake)
set_tests_properties(Build.RefusesGcc12WithTheReason PROPERTIES
  SKIP_REGULAR_EXPRESSION "skipped for lack of" TIMEOUT 120)

add_test(NAME Build.ScriptsInstallOnlyWhatIsMissing
  COMMAND ${NAPKIN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/first_start.py ${PROJECT_SOURCE_DIR})
add_test(NAME Build.ProbeNamesEachMissingLibrary
  COMMAND ${CMAKE_COMMAND}
    -D source=${PROJECT_SOURCE_DIR} -D scratch=${CMAKE_CURRENT_BINARY_DIR}/probe
    -D generator=${CMAKE_GENERATOR} -D compiler=${CMAKE_CXX_COMPILER} "-Dprefixes=${CMAKE_PREFIX_PATH}"
    -P ${CMAKE_CURRENT_SOURCE_DIR}/probes_the_needs.cmake)

if(TARGET napkin_algorithms)
  set(sanitizer_flags "")
  if(NAPKIN_SANITIZE)  # its comma would end the argument of a generator expression
    set(sanitizer_flags "-fsanitize=${NAPKIN_SANITIZE}")
  endif()
  add_test(NAME Build.InstalledAlgorithmsServeAnotherProject
    COMMAND ${CMAKE_COMMAND}
      -D build=${PROJECT_BINARY_DIR} -D scratch=${CMAKE_CURRENT_BINARY_DIR}/consumer
      -D consumer=${CMAKE_CURRENT_SOURCE_DIR}/consumer -D config=$<CONFIG>
      -D generator=${CMAKE_GENERATOR} -D compiler=${CMAKE_CXX_COMPILER}
      "-Dflags=${sanitizer_flags}"
      -P ${CMAKE_CURRENT_SOURCE_DIR}/installs_the_algorithms.cmake)
  add_test(NAME Build.LibraryIsASubproject
    COMMAND ${CMAKE_COMMAND}
      -D source=${PROJECT_SOURCE_DIR} -D scratch=${CMAKE_CURRENT_BINARY_DIR}/subproject
      -D generator=${CMAKE_GENERATOR} -D compiler=${CMAKE_CXX_COMPILER} -P ${CMAKE_CURRENT_SOURCE_DIR}/is_a_subproject.cmake)
  napkin_set_tier(gate Build.InstalledAlgorithmsServeAnotherProject)
  napkin_set_tier(long Build.LibraryIsASubproject)  # compiles the library again
endif()

if(TARGET napkin)
  add_test(NAME Build.InstalledProgramHasItsManualAndScenarios
    COMMAND ${CMAKE_COMMAND}
      -D build=${PROJECT_BINARY_DIR} -D scratch=${CMAKE_CURRENT_BINARY_DIR}/program -D config=$<CONFIG>
      -P ${CMAKE_CURRENT_SOURCE_DIR}/installs_the_program.cmake)
  set_tests_properties(Build.InstalledProgramHasItsManualAndScenarios PROPERTIES
    SKIP_REGULAR_EXPRESSION "skipped: the manual page is not built" TIMEOUT 120)
endif()

# A header without a .cpp file is compiled alone, to show that it includes what it uses. Each other header is the first
# include of its .cpp file; tests/lint checks that, and the standard headers, which are precompiled here.
# scripts/alone compiles these files.
set(sources "")
set(patterns sim planning teaching models reports import cli)
list(TRANSFORM patterns REPLACE "(.+)" "${PROJECT_SOURCE_DIR}/\\1/*.h")
file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}" ${patterns})
foreach(header IN LISTS headers)
  cmake_path(REPLACE_EXTENSION header LAST_ONLY cpp OUTPUT_VARIABLE source)
  if(NOT EXISTS "${PROJECT_SOURCE_DIR}/${source}")
    file(CONFIGURE OUTPUT "headers/${source}" CONTENT "#include \"${header}\"\n")
    list(APPEND sources "${CMAKE_CURRENT_BINARY_DIR}/headers/${source}")
  endif()
endforeach()
add_library(napkin_headers_alone OBJECT ${sources})
napkin_precompile(napkin_headers_alone text)
set_target_properties(napkin_headers_alone PROPERTIES CXX_EXTENSIONS OFF)
if(NAPKIN_TOGETHER)
  set_target_properties(napkin_headers_alone PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
target_link_libraries(napkin_headers_alone PRIVATE napkin_options fmt::fmt)
