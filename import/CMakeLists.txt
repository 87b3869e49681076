# From the files of a running system to a scenario.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
napkin_add_part(napkin_import SOURCES ${sources} HEADERS commands)
