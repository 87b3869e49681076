# The libFuzzer target: any text is refused with a place, or runs. See scripts/fuzz.
add_executable(scenario_fuzzer scenario_fuzzer.cpp)
set_target_properties(scenario_fuzzer PROPERTIES CXX_EXTENSIONS OFF)
target_link_libraries(scenario_fuzzer PRIVATE
  napkin_options napkin_sim napkin_models yaml-cpp::yaml-cpp OpenSSL::Crypto)
target_link_options(scenario_fuzzer PRIVATE -fsanitize=fuzzer)
