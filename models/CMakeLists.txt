file(GLOB_RECURSE sources CONFIGURE_DEPENDS "policies/*.cpp" "structures/*.cpp" "common/*.cpp" "components/*.cpp")
napkin_add_part(napkin_models SOURCES ${sources} HEADERS models PUBLIC napkin_program_algorithms PRIVATE ZLIB::ZLIB)
