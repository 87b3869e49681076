# An object library: output formats register themselves.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
if(sources)
  # The HTML pages carry their style and script.
  set(page_texts "${CMAKE_CURRENT_BINARY_DIR}/page_texts.cpp")
  set(embed "${PROJECT_SOURCE_DIR}/scripts/cmake/embed_texts.cmake")
  set(browser "${PROJECT_SOURCE_DIR}/browser")
  file(GLOB front_end CONFIGURE_DEPENDS "${browser}/report/*.ts" "${browser}/report/*.css")
  add_custom_command(OUTPUT "${page_texts}"
    COMMAND ${CMAKE_COMMAND} -D "source=${PROJECT_SOURCE_DIR}" -D "packages=${PROJECT_BINARY_DIR}/node"
      -D "output=${page_texts}" -P "${embed}"
    DEPENDS html/colours.css html/picture.css html/style.css ${front_end} "${browser}/bundle.mjs"
      "${browser}/package-lock.json" "${PROJECT_SOURCE_DIR}/scenarios/napkin.schema.json" "${embed}"
    VERBATIM)
  napkin_compile_alone("${page_texts}")

  add_library(napkin_reports OBJECT ${sources} "${page_texts}")
  napkin_precompile(napkin_reports text)
  napkin_compile_together(napkin_reports WHOLE_FOLDERS)
  set_target_properties(napkin_reports PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(napkin_reports
    PUBLIC napkin_options fmt::fmt PRIVATE nlohmann_json::nlohmann_json ZLIB::ZLIB OpenSSL::Crypto)
endif()
