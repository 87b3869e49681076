# Searches, estimates and the bill.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
napkin_add_part(napkin_planning SOURCES ${sources})
