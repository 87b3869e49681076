# How the sources become objects in little time: precompiled headers, groups of sources, and less optimisation for the
# code that runs before or after a simulation.

option(NAPKIN_TOGETHER "Compile several sources at a time" ON)

# The compiler needs up to 2 GiB for a group.
cmake_host_system_information(RESULT napkin_memory QUERY TOTAL_PHYSICAL_MEMORY)
math(EXPR napkin_compilers "${napkin_memory} / 2048")
if(NAPKIN_TOGETHER AND PROJECT_IS_TOP_LEVEL AND napkin_compilers GREATER 0)
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS napkin_compilers=${napkin_compilers})
  set(CMAKE_JOB_POOL_COMPILE napkin_compilers)
endif()

# Cold sources run before or after a simulation. g++ inlines only their smallest calls, and leaves out its dearest passes.
# The loader and the model are not among them, because their time grows with the size of a scenario.
set(napkin_cold_sources
  "(cli|planning|reports|teaching)/"
  "import/(calibration|comparison|configs|writing)/"
  "sim/(measure|run/(calendar|causes|later|lumps)|swarm|timeline)/"
  "models/(common|components)/.*(keys|profile|trials)\\.cpp$")
list(JOIN napkin_cold_sources "|" napkin_cold_sources)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(napkin_cold_options -Oz)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  set(napkin_cold_options -O1 --param=max-inline-insns-single=8 -fno-inline-functions-called-once
    -fno-tree-dominator-opts -fno-thread-jumps -fno-tree-pta -fno-ivopts -fno-dse -fno-forward-propagate
    -fno-tree-loop-optimize -fno-tree-bit-ccp -fno-ipa-modref)
endif()
set(napkin_cold_options "$<$<CONFIG:Release>:${napkin_cold_options}>")

# napkin_precompile(TARGET KIND): TARGET uses the precompiled headers of KIND.
#   standard: the most common headers of the standard library
#   text:     the same, more of them, and fmt
#   models, commands: with NAPKIN_TOGETHER, also the headers of the simulator that nearly all of these sources include
#   cold:     as commands, for cold sources; g++ takes its limits on inlining from the precompiled header
# Files must still include all headers that they use.
set(napkin_standard_headers <algorithm> <array> <chrono> <cstddef> <cstdint> <functional> <limits> <map> <memory>
  <optional> <span> <string> <string_view> <utility> <vector>)
set(napkin_text_headers <charconv> <cmath> <deque> <filesystem> <numeric> <ranges> <set> <unordered_map>
  <variant> <fmt/format.h> <fmt/ranges.h>)
set(napkin_models_headers sim/component/component_kind.h sim/component/directory.h sim/net/call.h sim/net/gather.h
  sim/component/trials.h models/structures/structure_kind.h)
set(napkin_commands_headers sim/compile/load_request.h)
list(TRANSFORM napkin_models_headers PREPEND "${PROJECT_SOURCE_DIR}/")
list(TRANSFORM napkin_commands_headers PREPEND "${PROJECT_SOURCE_DIR}/")
set(napkin_cold_headers ${napkin_commands_headers})
function(napkin_precompile target kind)
  if(NOT NAPKIN_TOGETHER AND NOT kind STREQUAL standard)
    set(kind text)  # so a changed header rebuilds only its users
  endif()
  set(carrier "napkin_precompiled_${kind}")
  if(NOT TARGET ${carrier})
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/${carrier}.cpp" CONTENT "// Carries the precompiled headers.\n")
    add_library(${carrier} OBJECT EXCLUDE_FROM_ALL "${PROJECT_BINARY_DIR}/${carrier}.cpp")
    # A precompiled header and its users need the same setting. Only the algorithms use `standard`.
    string(COMPARE EQUAL "${kind}" standard is_independent)
    set_target_properties(${carrier} PROPERTIES CXX_EXTENSIONS OFF POSITION_INDEPENDENT_CODE ${is_independent})
    target_link_libraries(${carrier} PRIVATE napkin_options)
    target_precompile_headers(${carrier} PRIVATE ${napkin_standard_headers})
    if(NOT kind STREQUAL standard)
      target_link_libraries(${carrier} PRIVATE fmt::fmt)
      target_precompile_headers(${carrier} PRIVATE ${napkin_text_headers} ${napkin_${kind}_headers})
    endif()
    if(kind STREQUAL "cold")
      target_compile_options(${carrier} PRIVATE "${napkin_cold_options}")
    endif()
  endif()
  target_precompile_headers(${target} REUSE_FROM ${carrier})
  if(kind STREQUAL "cold")
    target_compile_options(${target} PRIVATE "${napkin_cold_options}")
  endif()
endfunction()

# napkin_compile_alone(SOURCE...): keeps sources out of the groups, because they have a name in common with another one.
macro(napkin_compile_alone)
  set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endmacro()

# napkin_compile_together(TARGET): with NAPKIN_TOGETHER, the compiler reads the sources of TARGET in groups. It repeats
# several seconds of work on common templates for each group, and can inline calls within one. A group has as many whole
# folders as fit into 56 sources, so a new file seldom regroups others.
function(napkin_compile_together target)
  if(NOT NAPKIN_TOGETHER)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  list(TRANSFORM sources REPLACE "/[^/]+$" "" OUTPUT_VARIABLE folders)
  set(folder_of_each ${folders})
  list(REMOVE_DUPLICATES folders)
  list(SORT folders)
  set(size 0)
  foreach(folder IN LISTS folders)
    set(members "")
    foreach(source its_folder IN ZIP_LISTS sources folder_of_each)
      if(its_folder STREQUAL folder)
        list(APPEND members "${source}")
      endif()
    endforeach()
    list(LENGTH members count)
    math(EXPR size "${size} + ${count}")
    if(size EQUAL count OR size GREATER 56)
      cmake_path(RELATIVE_PATH folder BASE_DIRECTORY "${PROJECT_SOURCE_DIR}" OUTPUT_VARIABLE group)
      string(MAKE_C_IDENTIFIER "${group}" group)
      set(size ${count})
    endif()
    set_source_files_properties(${members} PROPERTIES UNITY_GROUP ${group})
  endforeach()
  # Each source that registers something has a constant `registration`; CMake gives it another name in each file.
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP UNITY_BUILD_UNIQUE_ID registration)
endfunction()

# napkin_add_part(NAME SOURCES ... [TEXTS ...] [HEADERS KIND] [PUBLIC ...] [PRIVATE ...]): a part of the program, with the
# libraries that it links. It is an object library, because the linker must not drop what registers itself. HEADERS is for
# its hot sources. If it has cold ones too, they are in NAME_cold, whose objects reach each target that links NAME.
# TEXTS are generated sources that only hold the text of files.
function(napkin_add_part name)
  cmake_parse_arguments(PARSE_ARGV 1 part "" HEADERS "SOURCES;TEXTS;PUBLIC;PRIVATE")
  set(hot "")
  set(cold "")
  foreach(source IN LISTS part_SOURCES)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${PROJECT_SOURCE_DIR}" OUTPUT_VARIABLE path)
    if(path MATCHES "^(${napkin_cold_sources})")
      list(APPEND cold "${source}")
    else()
      list(APPEND hot "${source}")
    endif()
  endforeach()
  if(hot)
    napkin_add_objects(${name} ${part_HEADERS} ${hot})
    napkin_add_objects(${name}_cold cold ${cold})
    add_dependencies(${name} ${name}_cold)
    target_link_libraries(${name} INTERFACE $<TARGET_OBJECTS:${name}_cold>)  # linked after the hot objects
  else()
    napkin_add_objects(${name} cold ${cold})
  endif()
  if(part_TEXTS)
    target_sources(${name} PRIVATE ${part_TEXTS})
    set_source_files_properties(${part_TEXTS} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

function(napkin_add_objects name headers)
  add_library(${name} OBJECT ${ARGN})
  set_target_properties(${name} PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(${name} PUBLIC napkin_options fmt::fmt ${part_PUBLIC} PRIVATE ${part_PRIVATE})
  napkin_precompile(${name} ${headers})
  napkin_compile_together(${name})
endfunction()
