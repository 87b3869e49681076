# Searches, estimates and the bill.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
add_library(napkin_planning OBJECT ${sources})
napkin_precompile(napkin_planning commands)
napkin_compile_together(napkin_planning WHOLE_FOLDERS)
set_target_properties(napkin_planning PROPERTIES CXX_EXTENSIONS OFF)
target_link_libraries(napkin_planning PUBLIC napkin_options fmt::fmt)
