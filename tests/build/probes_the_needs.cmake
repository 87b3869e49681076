# scripts/probe finds all that this build has found, and names each hidden package as scripts/needs.txt does.
function(probe)
  execute_process(
    COMMAND ${CMAKE_COMMAND} -S ${source}/scripts/probe -B ${scratch} -G ${generator} -D CMAKE_CXX_COMPILER=${compiler}
      "-DCMAKE_PREFIX_PATH=${prefixes}" -D "groups=build test" ${ARGN}
    OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
  file(STRINGS "${scratch}/missing.txt" missing)
  string(REPLACE " " ";" missing "${missing}")
  list(SORT missing)
  set(missing "${missing}" PARENT_SCOPE)
endfunction()

file(REMOVE_RECURSE "${scratch}")
probe()
if(missing)
  message(FATAL_ERROR "the probe does not find ${missing}")
endif()

file(STRINGS "${source}/scripts/needs.txt" libraries REGEX "^(build|test) ")
list(TRANSFORM libraries REPLACE "^[a-z]+ +([^ ]+) .*" "\\1")
list(REMOVE_ITEM libraries compiler CMake Ninja Python PyYAML git)
list(SORT libraries)
list(TRANSFORM libraries REPLACE ".+" "-DCMAKE_DISABLE_FIND_PACKAGE_\\0=ON" OUTPUT_VARIABLE hidden)
probe(${hidden})
if(NOT missing STREQUAL libraries)
  message(FATAL_ERROR "expected the missing libraries ${libraries}, found ${missing}")
endif()
