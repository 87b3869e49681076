# Writes a text file to a C++ source, as the constant that a header declares:
#   cmake -D input=FILE -D header=sim/x.h -D name=napkin::kText -D output=FILE.cpp -P embed_text.cmake
file(READ "${input}" text)
file(WRITE "${output}" "// Made by embed_text.cmake.
#include \"${header}\"

const std::string_view ${name} = R\"text(${text})text\";
")
