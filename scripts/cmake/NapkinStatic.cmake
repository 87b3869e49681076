# The program of the packages, which scripts/package builds. It is linked statically, so it needs nothing of its system.
#   napkin_training  counts how often each branch of the hot sources runs; scripts/train turns the counts into a profile
#   napkin_static    has the hot sources optimised with the profile NAPKIN_PROFILE, and across files (ThinLTO)
# Both link the other objects of the normal program, so only the hot sources are compiled again.
set(NAPKIN_PROFILE "" CACHE STRING "The profile for napkin_static. Another profile needs another file name.")
if(NOT NAPKIN_LLD OR NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  return()
endif()

# Sets `hot_units` to the files that the compiler reads for the hot sources of PART: single sources, and groups of them.
function(napkin_find_hot_units part)
  get_target_property(sources ${part} SOURCES)
  get_target_property(build_folder ${part} BINARY_DIR)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set(units "")
  foreach(source IN LISTS sources)
    get_source_file_property(group "${source}" TARGET_DIRECTORY ${part} UNITY_GROUP)
    get_source_file_property(is_alone "${source}" TARGET_DIRECTORY ${part} SKIP_UNITY_BUILD_INCLUSION)
    if(group AND NOT is_alone)
      set(source "${build_folder}/CMakeFiles/${part}.dir/Unity/unity_${group}_cxx.cxx")
      set_source_files_properties("${source}" PROPERTIES GENERATED ON)
    endif()
    list(APPEND units "${source}")
  endforeach()
  list(REMOVE_DUPLICATES units)
  set(hot_units "${units}" PARENT_SCOPE)
endfunction()

# A C++ library that was built for a glibc before 2.34, such as that of conda-forge, refers to these functions weakly.
# A static link would leave them null.
set(napkin_thread_functions __pthread_key_create pthread_cond_broadcast pthread_cond_destroy pthread_cond_signal
  pthread_cond_wait pthread_create pthread_detach pthread_getspecific pthread_join pthread_key_create
  pthread_key_delete pthread_mutex_lock pthread_mutex_unlock pthread_once pthread_rwlock_rdlock pthread_rwlock_unlock
  pthread_rwlock_wrlock pthread_setspecific)
list(TRANSFORM napkin_thread_functions PREPEND "LINKER:--undefined=" OUTPUT_VARIABLE napkin_with_threads)

# napkin_add_static_program(NAME OPTION...): the options are for the hot sources and for the linker.
function(napkin_add_static_program name)
  add_executable(${name} EXCLUDE_FROM_ALL)
  foreach(part IN ITEMS napkin_sim napkin_models napkin_program_algorithms)
    napkin_find_hot_units(${part})
    set(hot ${name}_${part})
    add_library(${hot} OBJECT EXCLUDE_FROM_ALL ${hot_units})
    add_dependencies(${hot} ${part})  # which generates some of the sources
    foreach(property IN ITEMS COMPILE_DEFINITIONS COMPILE_OPTIONS CXX_EXTENSIONS LINK_LIBRARIES POSITION_INDEPENDENT_CODE)
      get_property(value TARGET ${part} PROPERTY ${property})
      set_property(TARGET ${hot} PROPERTY ${property} ${value})
    endforeach()
    get_target_property(headers ${part} PRECOMPILE_HEADERS_REUSE_FROM)
    if(headers)
      target_precompile_headers(${hot} REUSE_FROM ${headers})
    endif()
    set_target_properties(${hot} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_compile_options(${hot} PRIVATE ${ARGN})
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:${hot}>)
  endforeach()
  # The linker keeps the first copy of an inline function, so the copies that are optimised for size come last.
  foreach(part IN ITEMS import sim_cold models_cold import_cold planning teaching reports cli)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:napkin_${part}>)
  endforeach()
  target_sources(${name} PRIVATE $<TARGET_OBJECTS:napkin> "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/fmt_functions.cpp")
  set_target_properties(${name} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
  target_link_libraries(${name} PRIVATE napkin_options -lyaml-cpp -llua5.4 -lz -lcrypto)
  target_link_options(${name} PRIVATE -static ${napkin_with_threads} ${ARGN})
endfunction()

napkin_add_static_program(napkin_training -fprofile-generate)
if(NAPKIN_PROFILE)
  napkin_add_static_program(napkin_static "-fprofile-use=${NAPKIN_PROFILE}" -flto=thin)
  target_link_options(napkin_static PRIVATE -s "LINKER:--thinlto-cache-dir=${PROJECT_BINARY_DIR}/link_cache")
endif()
