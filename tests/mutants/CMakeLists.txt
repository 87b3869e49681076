# scripts/mutants for source files.
napkin_add_test_with(python:clang.cindex Mutants.BreaksOneRuleOfASourceAtATime
  ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/changes_test.py ${CMAKE_CXX_COMPILER} ${PROJECT_SOURCE_DIR})
