# An object library: what registers itself must not be dropped by the linker.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp")
if(sources)
  set(prices "${PROJECT_SOURCE_DIR}/scenarios/prices.csv")
  set(embedded "${CMAKE_CURRENT_BINARY_DIR}/price_table.cpp")
  set(embed "${PROJECT_SOURCE_DIR}/scripts/cmake/embed_prices.cmake")
  add_custom_command(OUTPUT "${embedded}"
    COMMAND ${CMAKE_COMMAND} -D "prices=${prices}" -D "output=${embedded}" -P "${embed}"
    DEPENDS "${prices}" "${embed}" VERBATIM)

  set(folder "${PROJECT_SOURCE_DIR}/models/products")
  file(GLOB products CONFIGURE_DEPENDS "${folder}/*.yaml")
  set(product_files "${CMAKE_CURRENT_BINARY_DIR}/product_files.cpp")
  set(embed "${PROJECT_SOURCE_DIR}/scripts/cmake/embed_products.cmake")
  add_custom_command(OUTPUT "${product_files}"
    COMMAND ${CMAKE_COMMAND} -D "products=${folder}" -D "output=${product_files}" -P "${embed}"
    DEPENDS ${products} "${embed}" VERBATIM)

  add_library(napkin_sim OBJECT ${sources} "${embedded}" "${product_files}")
  napkin_compile_alone("${product_files}")
  napkin_precompile(napkin_sim commands)
  napkin_compile_together(napkin_sim WHOLE_FOLDERS)
  set_target_properties(napkin_sim PROPERTIES CXX_EXTENSIONS OFF)
  target_link_libraries(napkin_sim PUBLIC napkin_options fmt::fmt $<TARGET_NAME_IF_EXISTS:Threads::Threads>
    PRIVATE yaml-cpp::yaml-cpp Boost::headers Eigen3::Eigen nlohmann_json::nlohmann_json ZLIB::ZLIB)
endif()
