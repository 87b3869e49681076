# From the files of a running system to a scenario.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
add_library(napkin_import OBJECT ${sources})
napkin_precompile(napkin_import commands)
napkin_compile_together(napkin_import WHOLE_FOLDERS)
set_target_properties(napkin_import PROPERTIES CXX_EXTENSIONS OFF)
target_link_libraries(napkin_import PUBLIC napkin_options fmt::fmt)
