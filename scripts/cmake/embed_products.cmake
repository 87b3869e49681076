# Writes the files of the products to a C++ source, so that the program contains them:
#   cmake -D products=FOLDER -D output=FILE.cpp -P embed_products.cmake
file(GLOB files "${products}/*.yaml")
list(SORT files)
set(rows "")
foreach(path IN LISTS files)
  file(READ "${path}" text)
  cmake_path(GET path STEM name)
  string(APPEND rows "{\"${name}\", R\"yaml(${text})yaml\"},\n")
endforeach()
file(WRITE "${output}" "// Made by embed_products.cmake from models/products.
#include \"sim/scenario/product.h\"

std::vector<napkin::ProductFile> napkin::product_files() {
  return {
${rows}  };
}
")
