# Installs bin/napkin with its manual page and completions, share/napkin/scenarios, and the algorithms as a library:
#   find_package(napkin)   target_link_libraries(mine PRIVATE napkin::algorithms)
#   #include <napkin/algorithms/hash/murmur3.h>
# Components: `napkin` (the program and the scenarios) and `algorithms` (the library).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

if(TARGET napkin)
  install(TARGETS napkin COMPONENT napkin)
  set(made "${PROJECT_BINARY_DIR}/share")
  install(FILES "${made}/napkin.1" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT napkin)
  install(FILES "${made}/napkin.bash" RENAME napkin COMPONENT napkin
    DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions")
  install(FILES "${made}/_napkin" COMPONENT napkin
    DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/site-functions")
  install(FILES "${made}/napkin.fish" COMPONENT napkin
    DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")
endif()
if(TARGET napkin)
  install(DIRECTORY scenarios DESTINATION "${CMAKE_INSTALL_DATADIR}/napkin" COMPONENT napkin)
  # The manual, if scripts/site has built it.
  install(DIRECTORY build/site/ DESTINATION "${CMAKE_INSTALL_DATADIR}/doc/napkin" OPTIONAL COMPONENT napkin)
endif()

if(TARGET napkin_algorithms)
  set(package_dir "${CMAKE_INSTALL_LIBDIR}/cmake/napkin")
  if(TARGET napkin)
    # scripts/run builds only the program. The following rules then do not apply.
    install(CODE "if(NOT CMAKE_INSTALL_COMPONENT AND NOT EXISTS \"$<TARGET_FILE:napkin_algorithms>\")
      message(STATUS \"The library is left out: the target napkin_algorithms was not built\")
      set(CMAKE_INSTALL_COMPONENT napkin)
    endif()" COMPONENT algorithms)
  endif()
  install(TARGETS napkin_algorithms EXPORT napkin
    ARCHIVE COMPONENT algorithms
    INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
  install(CODE "set(source \"${PROJECT_SOURCE_DIR}\")
    set(scratch \"${PROJECT_BINARY_DIR}/algorithm_headers\")
    set(include \"${CMAKE_INSTALL_INCLUDEDIR}\")" COMPONENT algorithms)
  install(SCRIPT "${CMAKE_CURRENT_LIST_DIR}/install_algorithm_headers.cmake" COMPONENT algorithms)
  install(EXPORT napkin NAMESPACE napkin:: FILE napkin-targets.cmake
    DESTINATION "${package_dir}" COMPONENT algorithms)
  configure_package_config_file("${CMAKE_CURRENT_LIST_DIR}/napkin-config.cmake.in"
    "${PROJECT_BINARY_DIR}/napkin-config.cmake" INSTALL_DESTINATION "${package_dir}")
  # The interface may change with the minor version.
  write_basic_package_version_file("${PROJECT_BINARY_DIR}/napkin-config-version.cmake"
    COMPATIBILITY SameMinorVersion)
  install(FILES "${PROJECT_BINARY_DIR}/napkin-config.cmake"
    "${PROJECT_BINARY_DIR}/napkin-config-version.cmake"
    DESTINATION "${package_dir}" COMPONENT algorithms)
endif()
