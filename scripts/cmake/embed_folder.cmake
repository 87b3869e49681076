# Writes the YAML files of a folder to a C++ source, so that the program contains them:
#   cmake -D folder=FOLDER -D subject=product -D output=FILE.cpp -P embed_folder.cmake
file(GLOB files "${folder}/*.yaml")
list(SORT files)
set(rows "")
foreach(path IN LISTS files)
  file(READ "${path}" text)
  cmake_path(GET path STEM name)
  string(APPEND rows "{\"${name}\", R\"yaml(${text})yaml\"},\n")
endforeach()
file(WRITE "${output}" "// Made by embed_folder.cmake.
#include \"sim/scenario/${subject}.h\"

std::vector<napkin::EmbeddedFile> napkin::${subject}_files() {
  return {
${rows}  };
}
")
