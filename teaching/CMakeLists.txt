# The program carries the shipped scenarios: examples of the help, and what `init` starts from.
file(GLOB_RECURSE shipped CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/scenarios/*.yaml" "${PROJECT_SOURCE_DIR}/scenarios/*/*.csv"
  "${PROJECT_SOURCE_DIR}/scenarios/*/*.lua" "${PROJECT_SOURCE_DIR}/scenarios/lessons/*.md")
set(embedded "${CMAKE_CURRENT_BINARY_DIR}/shipped_scenarios.cpp")
set(embed "${PROJECT_SOURCE_DIR}/scripts/cmake/embed_scenarios.cmake")
add_custom_command(OUTPUT "${embedded}"
  COMMAND ${CMAKE_COMMAND} -D "scenarios=${PROJECT_SOURCE_DIR}/scenarios" -D "output=${embedded}" -P "${embed}"
  DEPENDS ${shipped} "${embed}" VERBATIM)

# Questions, the judge and the lessons.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
napkin_add_part(napkin_teaching SOURCES ${sources} TEXTS "${embedded}")
