file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
list(FILTER sources EXCLUDE REGEX "/mpi/")
if(sources)
  # The program carries the shipped scenarios: examples of the help, and what `init` starts from.
  file(GLOB_RECURSE shipped CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/*.yaml" "${PROJECT_SOURCE_DIR}/scenarios/*/*.csv"
    "${PROJECT_SOURCE_DIR}/scenarios/lessons/*.md")
  set(embedded "${CMAKE_CURRENT_BINARY_DIR}/shipped_scenarios.cpp")
  set(embed "${PROJECT_SOURCE_DIR}/scripts/cmake/embed_scenarios.cmake")
  add_custom_command(OUTPUT "${embedded}"
    COMMAND ${CMAKE_COMMAND} -D "scenarios=${PROJECT_SOURCE_DIR}/scenarios" -D "output=${embedded}" -P "${embed}"
    DEPENDS ${shipped} "${embed}" VERBATIM)

  # A library of its own: as a part of the program it would make every file here wait for all other libraries.
  add_library(napkin_shipped_scenarios OBJECT "${embedded}")
  napkin_precompile(napkin_shipped_scenarios text)
  set_target_properties(napkin_shipped_scenarios PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(napkin_shipped_scenarios PRIVATE napkin_options fmt::fmt)

  if(NAPKIN_BROWSER)
    return()
  endif()

  add_executable(napkin ${sources})
  napkin_precompile(napkin commands)
  napkin_compile_together(napkin WHOLE_FOLDERS)
  set_target_properties(napkin PROPERTIES CXX_EXTENSIONS OFF RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
  target_link_libraries(napkin PRIVATE napkin_shipped_scenarios napkin_sim $<TARGET_NAME_IF_EXISTS:napkin_models>
    napkin_reports CLI11::CLI11 nlohmann_json::nlohmann_json
    yaml-cpp::yaml-cpp ZLIB::ZLIB OpenSSL::Crypto)

  # The same program for sweeps on several machines, if Open MPI is installed.
  set(MPI_CXX_SKIP_MPICXX ON)
  find_package(MPI QUIET COMPONENTS CXX)
  if(MPI_CXX_FOUND)
    file(GLOB mpi_sources CONFIGURE_DEPENDS "mpi/*.cpp")
    add_executable(napkin-mpi ${mpi_sources}
      $<FILTER:$<TARGET_OBJECTS:napkin>,EXCLUDE,/main\\.cpp\\.> $<TARGET_OBJECTS:napkin_shipped_scenarios>)
    set_target_properties(napkin-mpi PROPERTIES CXX_EXTENSIONS OFF RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
    target_link_libraries(napkin-mpi PRIVATE napkin_sim $<TARGET_NAME_IF_EXISTS:napkin_models> napkin_reports MPI::MPI_CXX
      yaml-cpp::yaml-cpp ZLIB::ZLIB OpenSSL::Crypto)
  endif()

  # The manual page and the completions come from the program itself, so that they are never old.
  set(made "${PROJECT_BINARY_DIR}/share")
  add_custom_command(TARGET napkin POST_BUILD
    BYPRODUCTS "${made}/napkin.1" "${made}/napkin.bash" "${made}/_napkin" "${made}/napkin.fish"
    COMMAND ${CMAKE_COMMAND} -E make_directory "${made}"
    COMMAND napkin manual > "${made}/napkin.1"
    COMMAND napkin completion bash > "${made}/napkin.bash"
    COMMAND napkin completion zsh > "${made}/_napkin"
    COMMAND napkin completion fish > "${made}/napkin.fish")
endif()
