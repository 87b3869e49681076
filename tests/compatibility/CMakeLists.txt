# Each folder in `releases` has the data that a release stored, and never changes. `last_release` has the examples of the
# last release's manual, its JSON documents and their inputs. record.py writes both, see docs/stability.md.
if(NOT TARGET napkin)
  return()
endif()

function(napkin_add_compatibility_test name script)
  add_test(NAME Compatibility.${name}
    COMMAND ${NAPKIN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} $<TARGET_FILE:napkin> ${ARGN})
  set_tests_properties(Compatibility.${name} PROPERTIES TIMEOUT 300)
endfunction()

napkin_add_compatibility_test(OldResultsOpen releases.py Results)
napkin_add_compatibility_test(OldSweepsOpen releases.py Sweeps)
napkin_add_compatibility_test(OldAcceptedChangesHold releases.py AcceptedChanges)
napkin_add_test_with(node Compatibility.PageOpensOldWorkAndLinks
  node ${CMAKE_CURRENT_SOURCE_DIR}/page.mjs ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/node)

napkin_add_compatibility_test(ExamplesOfTheLastManualWork manual_examples.py ${PROJECT_SOURCE_DIR})
napkin_add_compatibility_test(ExamplesOfTheLastManualWork/all manual_examples.py ${PROJECT_SOURCE_DIR} --all)
napkin_add_compatibility_test(DocumentsKeepTheirMeaning documents.py Documents)
napkin_add_compatibility_test(OldInputsOpen documents.py Inputs)
napkin_set_tier(gate Compatibility.DocumentsKeepTheirMeaning)
napkin_set_tier(long Compatibility.ExamplesOfTheLastManualWork/all)
