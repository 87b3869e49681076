# Tests mirror the tree: tests/<folder>/**/x_test.cpp becomes part of the executable of that folder, and so
# does x_support.cpp, which several tests share.
include(NapkinTestDependencies)
include(NapkinTests)
set(same_cases RC_PARAMS=seed=20261121)  # for property tests

# The slow tests of each executable, as patterns of --gtest_filter. They have the tier `gate`.
set(slow_algorithms_tests RaftMembership.HoldsWhileServersComeAndGoUnderFaults)
set(slow_coverage_tests *)
set(slow_planning_tests PlanCampaign.* PlantedLimit.* SpoiledKeys.*Spoiled*)
set(slow_reports_tests MetricsText.CarriesAnyText)
set(slow_scenario_tests Hostile.EveryFileEndsSoonAndWithinBounds)
set(slow_swarm_tests Flaws/MuseumDeathTest.* Recovery.CountedTimeoutsMakeItRedundantAgainstSilence)

# napkin_add_long_cases(PROGRAM cases...): these slow cases have the tier `long` instead.
function(napkin_add_long_cases program)
  set(unlisted_${program} ${ARGN} PARENT_SCOPE)
  foreach(case IN LISTS ARGN)
    add_test(NAME ${case} COMMAND ${program} --gtest_filter=${case})
  endforeach()
  set_tests_properties(${ARGN} PROPERTIES ENVIRONMENT ${same_cases} FAIL_REGULAR_EXPRESSION "Running 0 tests")
  napkin_set_tier(long ${ARGN})
endfunction()

# These need many seeds.
napkin_add_long_cases(swarm_tests
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/CountsHints
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/ForgetsDeletions
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/ReplacesNewerVersions)
napkin_add_long_cases(coverage_tests
  Coverage.RunsLongEnoughForTheirMeanAreNotCalledTooShort
  Coverage.ALongRunShowsItsTail)

option(NAPKIN_LIBRARY_TESTS "Build and run the tests of models/algorithms" ON)
if(NAPKIN_LIBRARY_TESTS)
  napkin_add_tests(algorithms_tests models/algorithms napkin_algorithms)
else()
  napkin_list_tests(algorithms_tests models/algorithms)
endif()
foreach(part base table kernel random station net stats)
  napkin_add_tests(${part}_tests sim/${part} napkin_sim yaml-cpp::yaml-cpp)
endforeach()
target_link_libraries(table_tests PRIVATE ZLIB::ZLIB)
napkin_add_tests(scenario_tests "sim/yaml;sim/schema;sim/scenario" napkin_sim yaml-cpp::yaml-cpp)
foreach(part measure swarm)
  napkin_add_tests(${part}_tests sim/${part} napkin_sim napkin_models yaml-cpp::yaml-cpp)
endforeach()
set(plan_campaigns
  PlanCampaign.TheLargestLoadIsSustainedAndFifteenPercentMoreIsNot
  PlanCampaign.TheCheapestFleetIsThatOfAFullSweep
  PlanCampaign.SurvivalIsThatOfALongRunWithoutEachInstance
  PlanCampaign.EachFixEndsThePlantedOverload)
set(planted_limits
  PlantedLimit.OfConnectionsShardsOrBatchesIsNamedWithItsSizeAndEndedByTheAdvice
  PlantedLimit.IsNamedWithItsSizeAndEndedByTheAdvice
  PlantedLimit.OfAContainerIsNamedWithItsSizeAndEndedByTheAdvice
  PlantedLimit.BreaksFirstInAPlan
  PlantedLimit.OfConnectionsShardsOrBatchesBreaksFirstInAPlan
  PlantedLimit.OfAContainerBreaksFirstInAPlan)
set(unlisted_planning_tests ${plan_campaigns} ${planted_limits} SpoiledKeys.*)  # the campaigns below have them
napkin_add_tests(planning_tests planning napkin_sim napkin_planning napkin_models yaml-cpp::yaml-cpp)
# The tests on generated systems run in the slower tiers, with these budgets of events.
set(events_of_gate 0)  # each test has a least number of systems
set(events_of_long 500000000)
foreach(test IN LISTS plan_campaigns planted_limits)
  foreach(tier IN ITEMS gate long)
    add_test(NAME Campaign.${test}/${tier} COMMAND planning_tests --gtest_filter=${test})
    set_tests_properties(Campaign.${test}/${tier} PROPERTIES ENVIRONMENT NAPKIN_EVENTS=${events_of_${tier}}
      FAIL_REGULAR_EXPRESSION "Running 0 tests")
    napkin_set_tier(${tier} Campaign.${test}/${tier})
  endforeach()
endforeach()
set(spoiled_of_gate 3)
set(spoiled_of_long 100)
foreach(tier IN ITEMS gate long)
  add_test(NAME Campaign.SpoiledKeys/${tier} COMMAND planning_tests --gtest_filter=SpoiledKeys.*Spoiled*)
  set_tests_properties(Campaign.SpoiledKeys/${tier} PROPERTIES ENVIRONMENT NAPKIN_SPOILED=${spoiled_of_${tier}}
    FAIL_REGULAR_EXPRESSION "Running 0 tests")
  napkin_set_tier(${tier} Campaign.SpoiledKeys/${tier})
endforeach()
napkin_add_tests(structures_tests models/structures napkin_sim napkin_models yaml-cpp::yaml-cpp)
# These tests run whole systems. They are all registered below.
set(slow_components_tests *)
set(unlisted_components_tests *)
napkin_add_tests(components_tests
  "sim/component;sim/history;sim/spec;sim/timeline;sim/model;sim/compile;sim/run;models/policies;models/common;models/components"
  napkin_sim napkin_models yaml-cpp::yaml-cpp)
if(TARGET components_tests)
  # The walk-through of the manual is compiled into a library that uses what is in the executable.
  set_target_properties(components_tests PROPERTIES ENABLE_EXPORTS ON)
  target_compile_definitions(components_tests PRIVATE NAPKIN_COMPILER="${CMAKE_CXX_COMPILER}")
endif()
# The start of this program takes longer than most of its cases. So scripts/test runs the label `batch`, unless it has
# arguments that may select cases by name. Then it runs the label `single`, which has the same cases.
set(slow_cases Mutants.AreRefusedWithKeyAndLineOrValid:Contributing.*)
gtest_discover_tests(components_tests DISCOVERY_MODE PRE_TEST TEST_FILTER "${slow_cases}"
  PROPERTIES TIMEOUT 300 ENVIRONMENT NAPKIN_SAMPLE=1 LABELS gate)
add_test(NAME Mutants.AreRefusedWithKeyAndLineOrValid/all COMMAND components_tests --gtest_filter=Mutants.AreRefused*)
napkin_set_tier(long Mutants.AreRefusedWithKeyAndLineOrValid/all)
gtest_discover_tests(components_tests DISCOVERY_MODE PRE_TEST TEST_FILTER "*-${slow_cases}"
  PROPERTIES TIMEOUT 300 ENVIRONMENT ${same_cases} LABELS single)
foreach(batch RANGE 15)
  add_test(NAME Components.Batch/${batch} COMMAND components_tests "--gtest_filter=*-${slow_cases}")
  set_tests_properties(Components.Batch/${batch} PROPERTIES TIMEOUT 600 LABELS batch
    ENVIRONMENT "${same_cases};GTEST_TOTAL_SHARDS=16;GTEST_SHARD_INDEX=${batch}")
endforeach()
napkin_add_tests(reports_tests reports ${napkin_parts}
  yaml-cpp::yaml-cpp nlohmann_json::nlohmann_json ZLIB::ZLIB OpenSSL::Crypto)
napkin_add_tests(import_tests import ${napkin_parts}
  yaml-cpp::yaml-cpp ZLIB::ZLIB OpenSSL::Crypto)

add_subdirectory(coverage)
napkin_add_tests(coverage_tests coverage napkin_coverage_experiment napkin_sim yaml-cpp::yaml-cpp)

add_subdirectory(compatibility)

add_subdirectory(cli)
add_subdirectory(lint)
add_subdirectory(build)
add_subdirectory(mutants)
