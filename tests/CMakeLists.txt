# Tests mirror the tree: tests/<folder>/**/x_test.cpp becomes part of the executable that lists that folder, and so
# does x_support.cpp, which several tests share. There are few executables, because each one costs time to build.
include(NapkinTestDependencies)
include(NapkinTests)
set(same_cases RC_PARAMS=seed=20261121)  # for property tests

# The slow tests of each executable, as patterns of --gtest_filter. They have the tier `gate`.
set(slow_algorithms_tests RaftMembership.HoldsWhileServersComeAndGoUnderFaults)
set(slow_numerics_tests Coverage.*)
set(slow_sim_tests Hostile.EveryFileEndsSoonAndWithinBounds)
set(slow_tools_tests PlanCampaign.* PlantedLimit.* SpoiledKeys.*Spoiled* MetricsText.CarriesAnyText
  Flaws/MuseumDeathTest.* Recovery.CountedTimeoutsMakeItRedundantAgainstSilence)

# napkin_add_long_cases(PROGRAM cases...): these slow cases have the tier `long` instead.
function(napkin_add_long_cases program)
  set(unlisted_${program} ${unlisted_${program}} ${ARGN} PARENT_SCOPE)
  foreach(case IN LISTS ARGN)
    add_test(NAME ${case} COMMAND ${program} --gtest_filter=${case})
  endforeach()
  set_tests_properties(${ARGN} PROPERTIES ENVIRONMENT ${same_cases} FAIL_REGULAR_EXPRESSION "Running 0 tests")
  napkin_set_tier(long ${ARGN})
endfunction()

# These need many seeds.
napkin_add_long_cases(tools_tests
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/CountsHints
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/ForgetsDeletions
  Flaws/MuseumDeathTest.TheSwarmFindsTheFlaw/ReplacesNewerVersions)
napkin_add_long_cases(numerics_tests
  Coverage.RunsLongEnoughForTheirMeanAreNotCalledTooShort
  Coverage.ALongRunShowsItsTail)

option(NAPKIN_LIBRARY_TESTS "Build and run the tests of models/algorithms" ON)
if(NAPKIN_LIBRARY_TESTS)
  napkin_add_tests(algorithms_tests computing models/algorithms napkin_algorithms)
else()
  napkin_list_tests(algorithms_tests models/algorithms)
endif()
add_subdirectory(coverage)
napkin_add_tests(numerics_tests computing "sim/kernel;sim/random;sim/station;sim/stats;coverage"
  napkin_coverage_experiment napkin_sim)
# g++ continues a coroutine without growing the stack only with this part of -O2, which the program's processes have.
target_compile_options(numerics_tests PRIVATE $<$<CXX_COMPILER_ID:GNU>:-foptimize-sibling-calls>)
napkin_add_tests(sim_tests plain "sim/base;sim/table;sim/net;sim/yaml;sim/schema;sim/scenario" napkin_sim ZLIB::ZLIB)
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
list(APPEND unlisted_tools_tests ${plan_campaigns} ${planted_limits} SpoiledKeys.*)  # the campaigns below have them
napkin_add_tests(tools_tests plain "sim/swarm;planning;reports;import" ${napkin_parts}
  nlohmann_json::nlohmann_json ZLIB::ZLIB OpenSSL::Crypto)
# The tests on generated systems run in the slower tiers, with these budgets of events.
set(events_of_gate 0)  # each test has a least number of systems
set(events_of_long 500000000)
foreach(test IN LISTS plan_campaigns planted_limits)
  foreach(tier IN ITEMS gate long)
    add_test(NAME Campaign.${test}/${tier} COMMAND tools_tests --gtest_filter=${test})
    set_tests_properties(Campaign.${test}/${tier} PROPERTIES ENVIRONMENT NAPKIN_EVENTS=${events_of_${tier}}
      FAIL_REGULAR_EXPRESSION "Running 0 tests")
    napkin_set_tier(${tier} Campaign.${test}/${tier})
  endforeach()
endforeach()
set(spoiled_of_gate 3)
set(spoiled_of_long 100)
foreach(tier IN ITEMS gate long)
  add_test(NAME Campaign.SpoiledKeys/${tier} COMMAND tools_tests --gtest_filter=SpoiledKeys.*Spoiled*)
  set_tests_properties(Campaign.SpoiledKeys/${tier} PROPERTIES ENVIRONMENT NAPKIN_SPOILED=${spoiled_of_${tier}}
    FAIL_REGULAR_EXPRESSION "Running 0 tests")
  napkin_set_tier(${tier} Campaign.SpoiledKeys/${tier})
endforeach()
# These tests run whole systems. They are all registered below.
set(slow_components_tests *)
set(unlisted_components_tests *)
set(folders sim/measure sim/component sim/history sim/spec sim/timeline sim/model sim/compile sim/run
  models/policies models/structures models/common models/components)
napkin_add_tests(components_tests plain "${folders}" napkin_sim napkin_models)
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

add_subdirectory(compatibility)
add_subdirectory(cli)
add_subdirectory(lint)
add_subdirectory(build)
add_subdirectory(mutants)
