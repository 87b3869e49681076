# The real algorithms: plain C++, nothing of the simulator; installed as napkin::algorithms.
#
# The program links only those that its includes reach, so that `napkin` is built sooner. A script finds them; it runs
# again when a source changes, and CMake when its list does.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
set(list "${CMAKE_CURRENT_BINARY_DIR}/program_algorithms.txt")
set(script "${PROJECT_SOURCE_DIR}/scripts/cmake/program_algorithms.cmake")
set(find_algorithms ${CMAKE_COMMAND} -D "source=${PROJECT_SOURCE_DIR}" -D "output=${list}" -P "${script}")
execute_process(COMMAND ${find_algorithms} COMMAND_ERROR_IS_FATAL ANY)
add_custom_command(OUTPUT "${list}" COMMAND ${find_algorithms} DEPENDS "${script}" DEPFILE "${list}.d" VERBATIM)
add_custom_target(napkin_program_algorithms_list DEPENDS "${list}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${list}")
file(STRINGS "${list}" program_sources)
list(REMOVE_ITEM sources ${program_sources})

# napkin_add_algorithms(NAME sources...): position-independent, as the library may become part of a plug-in.
function(napkin_add_algorithms name)
  add_library(${name} STATIC ${ARGN})
  set_target_properties(${name} PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ON)
  target_compile_features(${name} PUBLIC cxx_std_20)
  napkin_precompile(${name} standard)
  target_link_libraries(${name} PRIVATE
    $<BUILD_INTERFACE:OpenSSL::Crypto> $<INSTALL_INTERFACE:$<TARGET_NAME_IF_EXISTS:OpenSSL::Crypto>>
    $<BUILD_INTERFACE:napkin_options> $<BUILD_INTERFACE:Boost::headers>)
endfunction()

# A project that uses no digest needs no OpenSSL.
napkin_compile_alone(hash/digest.cpp)
napkin_compile_alone(cache/two_queue.cpp hash/xxh3.cpp identifiers/uuid.cpp resilience/retry_budget.cpp storage/sstable.cpp)
napkin_add_algorithms(napkin_program_algorithms ${program_sources})
napkin_compile_together(napkin_program_algorithms)
napkin_add_algorithms(napkin_algorithms ${sources} $<TARGET_OBJECTS:napkin_program_algorithms>)
napkin_compile_together(napkin_algorithms)
add_library(napkin::algorithms ALIAS napkin_algorithms)
set_target_properties(napkin_algorithms PROPERTIES EXPORT_NAME algorithms)
target_include_directories(napkin_algorithms PUBLIC "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>")

# A project that has napkin as a subproject includes <napkin/algorithms/...>, as after an installation.
if(NOT PROJECT_IS_TOP_LEVEL)
  set(public "${CMAKE_CURRENT_BINARY_DIR}/include")
  file(GLOB_RECURSE headers CONFIGURE_DEPENDS "*.h")
  foreach(header IN LISTS headers)
    cmake_path(RELATIVE_PATH header)
    file(CONFIGURE OUTPUT "${public}/napkin/algorithms/${header}" CONTENT "#include \"models/algorithms/${header}\"\n")
  endforeach()
  target_include_directories(napkin_algorithms INTERFACE "$<BUILD_INTERFACE:${public}>")
endif()
