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

file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
napkin_add_part(napkin_reports SOURCES ${sources} TEXTS "${page_texts}"
  PRIVATE nlohmann_json::nlohmann_json ZLIB::ZLIB OpenSSL::Crypto)
