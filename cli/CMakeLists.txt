napkin_embed_text(cli/help/brief.txt cli/help/main_things.h napkin::cli::kBriefHelp)
napkin_embed_text(docs/systems.md cli/help/known_systems.h napkin::cli::kSystemsPage)
napkin_embed_text(docs/terms.md cli/help/printed_terms.h napkin::cli::kTermsPage)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
list(FILTER sources EXCLUDE REGEX "/cli/(main\\.cpp|mpi/[^/]+)$")
if(NAPKIN_BROWSER)
  # WebAssembly starts no other process and has no signal handlers. browser/process.cpp measures its memory.
  list(FILTER sources EXCLUDE REGEX "/cli/(commands/trust|process/(crash|machine))\\.cpp$")
endif()
napkin_add_part(napkin_cli SOURCES ${sources} TEXTS ${texts}
  PRIVATE $<TARGET_NAME_IF_EXISTS:CLI11::CLI11> nlohmann_json::nlohmann_json yaml-cpp::yaml-cpp ZLIB::ZLIB OpenSSL::Crypto)
if(NAPKIN_BROWSER)
  return()
endif()

add_executable(napkin main.cpp)
set_target_properties(napkin PROPERTIES CXX_EXTENSIONS OFF RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
target_link_libraries(napkin PRIVATE ${napkin_parts} napkin_cli)

# napkin_add_policies(SOURCE...): a project that fetches napkin adds its own files to the program.
function(napkin_add_policies)
  foreach(source IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH source)
    target_sources(napkin PRIVATE "${source}")
    set_source_files_properties("${source}" TARGET_DIRECTORY napkin PROPERTIES COMPILE_OPTIONS -Wno-error)
  endforeach()
  target_link_libraries(napkin PRIVATE napkin::algorithms)
endfunction()

# The same program for sweeps on several machines, if Open MPI is installed.
set(MPI_CXX_SKIP_MPICXX ON)
find_package(MPI QUIET COMPONENTS CXX)
if(MPI_CXX_FOUND)
  file(GLOB mpi_sources CONFIGURE_DEPENDS "mpi/*.cpp")
  add_executable(napkin-mpi ${mpi_sources})
  set_target_properties(napkin-mpi PROPERTIES CXX_EXTENSIONS OFF RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
  target_link_libraries(napkin-mpi PRIVATE ${napkin_parts} napkin_cli MPI::MPI_CXX)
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
