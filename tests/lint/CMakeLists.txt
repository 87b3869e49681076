# Checks the house rules. Links none of our libraries, so it builds and runs in seconds.
file(GLOB sources CONFIGURE_DEPENDS "*.cpp")
add_executable(lint_tests ${sources})
napkin_compile_tests(lint_tests computing)
gtest_discover_tests(lint_tests DISCOVERY_MODE PRE_TEST PROPERTIES TIMEOUT 300)

napkin_add_test_with(clang-tidy-22 Linters.FailOnAPlantedFault
  bash ${CMAKE_CURRENT_SOURCE_DIR}/linters.sh ${PROJECT_SOURCE_DIR})
napkin_set_tier(gate Linters.FailOnAPlantedFault)
napkin_add_test_with(clang++-22 Sources.ThatNeedTheirNeighboursAreFound
  bash ${CMAKE_CURRENT_SOURCE_DIR}/alone.sh ${PROJECT_SOURCE_DIR})
add_test(NAME Checks.RunSomewhere COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/checks_run.py
  ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/tests/programs.txt)
