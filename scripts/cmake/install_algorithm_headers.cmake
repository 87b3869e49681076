# Installs the headers of the algorithms as <napkin/algorithms/...>. Their includes of each other become relative, so
# they work with any include path.
#   source: the root of the repository   scratch: a folder for the generated files   include: where headers go
file(REMOVE_RECURSE "${scratch}")
file(GLOB_RECURSE headers RELATIVE "${source}/models/algorithms" "${source}/models/algorithms/*.h")
foreach(header IN LISTS headers)
  get_filename_component(folder "${header}" DIRECTORY)
  string(REGEX REPLACE "[^/]+" ".." up "${folder}")
  file(READ "${source}/models/algorithms/${header}" text)
  string(REPLACE "#include \"models/algorithms/" "#include \"${up}/" text "${text}")
  file(WRITE "${scratch}/napkin/algorithms/${header}" "${text}")
endforeach()
file(INSTALL DESTINATION "${CMAKE_INSTALL_PREFIX}/${include}" TYPE DIRECTORY FILES "${scratch}/napkin")
