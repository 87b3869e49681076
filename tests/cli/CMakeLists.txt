# The program as its users see it: what it prints, how it ends, what it leaves behind.
if(NOT TARGET napkin)
  return()
endif()

# napkin_add_cli_test(NAME script arguments...): runs the script with the program, the source tree and these.
function(napkin_add_cli_test name script)
  add_test(NAME ${name}
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/${script} $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} ${ARGN})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 ENVIRONMENT NAPKIN_PYTHON=${NAPKIN_PYTHON})
endfunction()

set(is_current ${CMAKE_COMMAND} -E env NAPKIN=$<TARGET_FILE:napkin> NAPKIN_PYTHON=${NAPKIN_PYTHON}
  ${PROJECT_SOURCE_DIR}/scripts/renew --check)

napkin_add_cli_test(Determinism.ResultIsTheSameInEveryEnvironment commands/same_in_every_environment.sh)
napkin_add_cli_test(CommandLine.RefusesWithTheReasonAndTheWayOut commands/refusals.sh)
napkin_add_cli_test(CommandLine.InterruptLeavesPartialResults commands/interrupted.sh)
napkin_add_cli_test(CommandLine.WritesThroughPipesAndLinks commands/output_paths.sh)
napkin_add_cli_test(CommandLine.EndsHonestly commands/honest_endings.sh)
napkin_add_cli_test(CommandLine.HelpsANewcomer commands/commands.sh)
napkin_add_test_with(man CommandLine.ManualPageHasNoWarning
  bash ${CMAKE_CURRENT_SOURCE_DIR}/commands/manual_page.sh $<TARGET_FILE:napkin>)
napkin_add_cli_test(CommandLine.NeedsNoSourceTree commands/shipped_names.sh)
napkin_add_cli_test(CommandLine.JudgesValidatesAndExplains verdicts/judging.sh)
napkin_add_cli_test(Verdicts.DoNotDependOnLuck verdicts/luck.sh)
napkin_add_cli_test(CommandLine.ComparesResultsAndVariants verdicts/comparing.sh)
napkin_add_cli_test(CommandLine.ChecksEachRowOfATable verdicts/cases.sh)
add_test(NAME Verdicts.AreTrueForKnownSystems
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/true_verdicts.py $<TARGET_FILE:napkin>)
add_test(NAME Verdicts.CoverFaultsRangesAndStops
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/fault_answers.py $<TARGET_FILE:napkin>)
add_test(NAME CommandLine.JudgesPullRequests
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/pull_requests.py $<TARGET_FILE:napkin>)
add_test(NAME Checker.FindsWrongAnswers
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/teaching/checked_answers.py $<TARGET_FILE:napkin>)
add_test(NAME Judge.ProtectsItsQuestionAndExplainsItsVerdict
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/teaching/judge_command.py $<TARGET_FILE:napkin>)
set(designs ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/teaching/judged_designs.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
file(GLOB questions CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/teaching/designs/*.yaml")
foreach(question IN LISTS questions)
  cmake_path(GET question STEM question)
  add_test(NAME Judge.KnowsGoodAndWrongDesigns/${question} COMMAND ${designs} all ${question})
  add_test(NAME Judge.DoesNotDependOnTheSeed/${question} COMMAND ${designs} seeds ${question})
  napkin_set_tier(gate Judge.KnowsGoodAndWrongDesigns/${question})
  napkin_set_tier(long Judge.DoesNotDependOnTheSeed/${question})
endforeach()
add_test(NAME Judge.CalculatesTheRealSize
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/teaching/real_size.py $<TARGET_FILE:napkin>)
file(GLOB questions CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/teaching/real_size/*.yaml")
set(designs ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/teaching/real_designs.py $<TARGET_FILE:napkin>)
foreach(question IN LISTS questions)
  cmake_path(GET question STEM question)
  if(question MATCHES "^(millions|ids|autocomplete|crawler)$")
    add_test(NAME Judge.PassesTheReference/${question} COMMAND ${designs} reference ${question} 1)
    add_test(NAME Judge.NeedsEachMainIdea/${question} COMMAND ${designs} all ${question} 1)
    napkin_set_tier(gate Judge.PassesTheReference/${question})
    napkin_set_tier(long Judge.NeedsEachMainIdea/${question})
  else()
    add_test(NAME Judge.NeedsEachMainIdea/${question} COMMAND ${designs} ideas ${question} 1)
    napkin_set_tier(gate Judge.NeedsEachMainIdea/${question})
  endif()
  add_test(NAME Judge.MendsWrongDesigns/${question} COMMAND ${designs} hints ${question} 1)
  napkin_set_tier(long Judge.MendsWrongDesigns/${question})
  add_test(NAME Judge.NeedsEachMainIdeaWithOtherSeeds/${question} COMMAND ${designs} all ${question} 2 3)
  napkin_set_tier(long Judge.NeedsEachMainIdeaWithOtherSeeds/${question})
endforeach()
add_test(NAME CommandLine.ReportsAMistakeWhereItWasWritten
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/mistake_places.py $<TARGET_FILE:napkin>)
add_test(NAME CommandLine.ExplainsWhatNullRemovesFromAProduct
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/explained_products.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Products.SetOrKeepEachDefault
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/defaults.py $<TARGET_FILE:napkin>)
add_test(NAME Trust.FirstPredictionsStay
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/blind_drills.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Products.WarnOfTheirGaps
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/gaps.py $<TARGET_FILE:napkin>)
add_test(NAME CommandLine.WhyFindsTheWeakness
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/weaknesses.py $<TARGET_FILE:napkin> 1 2 3)
add_test(NAME CommandLine.MovesAreForecastAndPlanned
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/moves.py $<TARGET_FILE:napkin>)
add_test(NAME Products.TakeTheirOwnSettings
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/own_settings.py $<TARGET_FILE:napkin>)
add_test(NAME Kinds.HaveTheUsualProtections
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/protections.py $<TARGET_FILE:napkin>)
add_test(NAME Kinds.WarnOfTheirGaps
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/kind_gaps.py $<TARGET_FILE:napkin>)
add_test(NAME Products.HaveTheirLimits
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/limits.py $<TARGET_FILE:napkin>)
add_test(NAME Products.AgreeWithDrillsAndManuals
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/products/behaviour.py $<TARGET_FILE:napkin>)
napkin_add_cli_test(CommandLine.PlansCapacityAndFailures planning/planning.sh)
napkin_add_cli_test(CommandLine.PlansAreRightOrUndecided planning/honest_plans.sh)
add_test(NAME CommandLine.PlansWaitForTheSystem
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/patient_trials.py $<TARGET_FILE:napkin>)
add_test(NAME Kinds.NeedEventsInProportionToLoadAndFleet
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/linear_events.py $<TARGET_FILE:napkin>)
napkin_add_cli_test(CommandLine.PlansWithUncertainInputs planning/planning_ranges.sh)
napkin_add_test_with(python:pandas CommandLine.PlansGrowthAndBills
  ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/whole_plan.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR}
          check_the_plan check_pandas check_the_bill)
add_test(NAME CommandLine.PlansWithConditionsAndDeadEnds
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/whole_plan.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR}
          check_impossible_plans check_combined_questions)
add_test(NAME CommandLine.BillsFixesAndPlansAgreeWithArithmetic
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/one_search.py $<TARGET_FILE:napkin>)
napkin_set_tier(gate CommandLine.BillsFixesAndPlansAgreeWithArithmetic)
add_test(NAME Availability.SumIsThatOfARunInFiveSystems
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/planning/monthly_faults.py $<TARGET_FILE:napkin>)
napkin_set_tier(gate Availability.SumIsThatOfARunInFiveSystems CommandLine.PlansWithConditionsAndDeadEnds
  CommandLine.PlansWithUncertainInputs)
napkin_add_cli_test(CommandLine.SweepIsTheSameInPartsAndAfterAKill verdicts/sweeping.sh)
set(napkin_mpi napkin-mpi)  # a missing program, unless CMake has found MPI
if(TARGET napkin-mpi)
  set(napkin_mpi $<TARGET_FILE:napkin-mpi>)
endif()
napkin_add_test_with(mpirun CommandLine.SweepIsTheSameOnSeveralRanks bash ${PROJECT_SOURCE_DIR}/tests/with_tool.sh ${napkin_mpi}
  bash ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/mpi.sh $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} ${napkin_mpi})
napkin_set_tier(gate CommandLine.SweepIsTheSameOnSeveralRanks)
napkin_add_cli_test(CommandLine.DrawsASystemAndItsWeakPoints planning/graph.sh)
napkin_add_cli_test(CommandLine.TeachesInTwelveLessons teaching/lessons.sh)
napkin_add_cli_test(CommandLine.ProtectsTheTasksOfLessons teaching/lesson_tasks.sh)
napkin_add_cli_test(CommandLine.EstimatesWithFormulas planning/estimate.sh)
napkin_add_cli_test(CommandLine.ShowsHostileTextAsText commands/hostile_text.sh)
napkin_add_cli_test(CommandLine.SurvivesHostileScenarios commands/hostile_runs.sh)
napkin_add_cli_test(CommandLine.TutorialOfTheReadmeRuns manual/tutorial.sh)
napkin_add_cli_test(CommandLine.ReadmeShowsWhatItsScenarioPrints manual/readme_sample.sh)
add_test(NAME CommandLine.SchemaIsCurrent COMMAND ${is_current} schema)
add_test(NAME Trust.DrillsAreCurrent COMMAND ${is_current} drills)
napkin_add_cli_test(Renew.RewritesOnlyStaleRecords manual/renewal.sh)
napkin_add_cli_test(Trust.RowsAreMetAndDocumented scenarios/trust.sh)
napkin_set_tier(gate Trust.RowsAreMetAndDocumented)

napkin_add_test_with(python:jsonschema CommandLine.SchemaKnowsWhatTheParserKnows
  ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/schema.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.KnowsTheWordsOfTheField
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/vocabulary.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.TellsWhyAndTestsTheCause
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/why.py $<TARGET_FILE:napkin>)
add_test(NAME Instances.StartStopAndMeetTheirLimits
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/instances.py $<TARGET_FILE:napkin>)
add_test(NAME CommandLine.HistoryIsReadableForCheckers
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/results/history.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.JobOfTheReadmeJudgesAScenario
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts/ci_job.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.ManualIsCurrentAndItsLinksWork
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/manual/manual.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.CommandsOfTheManualRun
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/manual/manual_commands.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.SlowCommandsOfTheManualRunToTheEnd
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/manual/manual_commands.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} --long)
add_test(NAME CommandLine.TranscriptsAreCurrent COMMAND ${is_current} transcripts)
napkin_set_tier(long CommandLine.SlowCommandsOfTheManualRunToTheEnd CommandLine.TranscriptsAreCurrent)
add_test(NAME CommandLine.EveryFieldOfAResultHasAValue
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/results/filled_fields.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Cache.HasTheExactHitsOfItsPolicyOnATrace
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/eviction.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Reports.ShowTheSameNumbers/some
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/results/one_definition.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR}
    first/three_tier.yaml first/failover.yaml regions/two_regions.yaml resilience/retry.yaml)
add_test(NAME Reports.ShowTheSameNumbers/all
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/results/one_definition.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Keys.ActOrAreReported/some
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/every_key.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} limiter)
add_test(NAME Keys.ActOrAreReported/all
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/language/every_key.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
napkin_set_tier(gate Keys.ActOrAreReported/all)
napkin_set_tier(long Reports.ShowTheSameNumbers/all)
add_test(NAME CommandLine.MakesAScenarioFromTraces
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import/traced.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.ImportsTracesFactsAndLoadTests
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import/imported.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME CommandLine.FindsTheCapacityOfTracedStacks
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import/imported.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} --long)
add_test(NAME CommandLine.SearchesTheCapacityOfTracedStacks
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import/imported.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR} --search)
napkin_set_tier(gate CommandLine.FindsTheCapacityOfTracedStacks)
napkin_set_tier(long CommandLine.SearchesTheCapacityOfTracedStacks)
set(import ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import)
add_test(NAME Import.FollowsTheConventionsOfSpans COMMAND ${import}/conventions.py $<TARGET_FILE:napkin>)
add_test(NAME Import.ReadsEachLogAlike COMMAND ${import}/records.py $<TARGET_FILE:napkin>)
add_test(NAME Import.FindsEachFactOrAsks COMMAND ${import}/facts.py $<TARGET_FILE:napkin>)
add_test(NAME Import.AnswersToItsEvidence COMMAND ${import}/evidence.py $<TARGET_FILE:napkin>)
add_test(NAME Import.FindsCachesAndChangesOfTheCode COMMAND ${import}/recordings.py $<TARGET_FILE:napkin>)
napkin_set_tier(gate Import.FindsEachFactOrAsks Import.AnswersToItsEvidence Import.FindsCachesAndChangesOfTheCode)
add_test(NAME CommandLine.ReadsAndWritesTheFilesOfOtherPrograms
  COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/import/users_files.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
set_tests_properties(CommandLine.SchemaKnowsWhatTheParserKnows CommandLine.JobOfTheReadmeJudgesAScenario
  CommandLine.EveryFieldOfAResultHasAValue PROPERTIES TIMEOUT 300)
add_test(NAME Scenario.TableOfTheLadderIsTrue COMMAND ${is_current} ladder)
napkin_set_tier(gate Scenario.TableOfTheLadderIsTrue)
napkin_add_cli_test(CommandLine.BudgetLeavesPartialResults commands/budgets.sh)

# napkin_add_generator(NAME script TIER EVENTS [TIER EVENTS]...): the script with a budget for each tier.
function(napkin_add_generator name script)
  while(ARGN)
    list(POP_FRONT ARGN tier events)
    add_test(NAME ${name}/${tier}
      COMMAND ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script} $<TARGET_FILE:napkin> ${events})
    if(NOT tier STREQUAL usual)
      napkin_set_tier(${tier} ${name}/${tier})
    endif()
  endwhile()
endfunction()

# scripts/generated tries all combinations, and more ordinary scenarios.
napkin_add_generator(Generated.FeaturesWorkTogether generators/combinations.py gate 6M)
napkin_add_generator(Generated.EveryCommandAnswers generators/ordinary_scenarios.py usual 10k gate 75k)
# Its budget counts systems.
napkin_add_generator(Generated.SystemsRecover generators/recovery.py usual 50 gate 300)
napkin_add_generator(Generated.ThreadsChangeNoResult generators/shared_regions.py gate 8 long 150)
napkin_add_generator(Generated.SystemsOutliveEachZoneAndRegion generators/losses.py gate 20)
napkin_add_generator(Generated.PlantedCausesAreNamed generators/planted_causes.py gate 200 long 2000)
napkin_add_generator(Generated.IntervalsAndOutagesAreTrue generators/true_statements.py gate 8 long 30)
napkin_add_generator(Generated.FaultsGetTheirTrueVerdict generators/fault_samples.py gate 8 long 40)
napkin_add_generator(Generated.LargerSystemsSurviveToo generators/scaled_survival.py gate 2 long 24)
napkin_add_generator(Generated.PlannedMovesAgreeWithWholeRuns generators/whole_moves.py gate 10 long 60)
napkin_add_generator(Generated.PlansAgreeWithSweeps generators/plans_and_sweeps.py gate 1 long 10)
napkin_add_generator(Generated.ImportedSystemsKeepTheirCapacity import/planted.py gate 3 long 20)
napkin_add_generator(Generated.RecordingsShowTheirRegressions import/regressions.py gate 1 long 20)
napkin_add_generator(Generated.EstimatesAgreeWithMeteredBills planning/metered_bills.py usual 6 long 60)
# Its budget counts seeds.
napkin_add_generator(Campaign.VerdictsKeepTheirErrorRate generators/error_rates.py gate 30 long 400)
napkin_add_generator(Campaign.CompareNeitherFlakesNorSleeps generators/gate_campaign.py usual 30k gate 800k long 6500k)
napkin_add_cli_test(Swarm.RaisesNoFalseAlarm/help swarm/swarm_everywhere.sh help 20)
napkin_add_cli_test(Swarm.RaisesNoFalseAlarm/applications swarm/swarm_everywhere.sh applications 4)
napkin_set_tier(long Swarm.RaisesNoFalseAlarm/help Swarm.RaisesNoFalseAlarm/applications)

# Random faults: 100 seeds for each store. scripts/faults tries more.
napkin_add_cli_test(CommandLine.SwarmFindsASmallFailure swarm/swarm.sh)
foreach(store sql tables accounts resharding splitting key_value key_value_regions queue payments structures
    balancer)
  napkin_add_cli_test(Swarm.KeepsPromises/${store} swarm/keeps_promises.sh ${store}.yaml 100)
  napkin_set_tier(gate Swarm.KeepsPromises/${store})
endforeach()

set(variations ${NAPKIN_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/variations.py $<TARGET_FILE:napkin> ${PROJECT_SOURCE_DIR})
add_test(NAME Scenario.VariationsAreValid COMMAND ${variations} valid)
add_test(NAME Scenario.FailsWithoutItsMechanisms/some COMMAND ${variations} fails help/questions.yaml)
add_test(NAME Scenario.AnswersItsQuestions/some COMMAND ${is_current} shows ${PROJECT_SOURCE_DIR}/scenarios/help)
add_test(NAME Scenario.EndsWithTheReportedFix/some COMMAND ${is_current} examples)

file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS RELATIVE "${PROJECT_SOURCE_DIR}/scenarios"
  "${PROJECT_SOURCE_DIR}/scenarios/*.yaml")
list(FILTER scenarios EXCLUDE REGEX "^(parts|whole/tiers)/")  # other scenarios import them
list(FILTER scenarios EXCLUDE REGEX "^questions/")  # the tests Judge.* have them
foreach(scenario IN LISTS scenarios)
  # The tables in `field` also have values that napkin misses, see `napkin trust`. The learner solves the lessons.
  # whole/slice.yaml stands for whole/chat.yaml.
  if(NOT scenario MATCHES "^(field/|theory/tables/|lessons/|whole/chat)")
    napkin_add_cli_test(Scenario.RunsAsPromised/${scenario} scenarios/runs_as_promised.sh ${scenario})
  endif()
  if(scenario MATCHES "^(applications/|data/|edge/|incidents/|whole/slice)")
    add_test(NAME Scenario.AnswersItsQuestions/${scenario}
      COMMAND ${is_current} shows ${PROJECT_SOURCE_DIR}/scenarios/${scenario})
    add_test(NAME Scenario.FailsWithoutItsMechanisms/${scenario} COMMAND ${variations} fails ${scenario})
    napkin_set_tier(gate Scenario.FailsWithoutItsMechanisms/${scenario})
    napkin_set_tier(long Scenario.AnswersItsQuestions/${scenario})
  endif()
  if(NOT scenario MATCHES "^(theory|lessons)/")  # they are made of few parts
    napkin_add_cli_test(Scenario.IsExplained/${scenario} language/explained.sh ${scenario})
    if(NOT scenario MATCHES "^(first|language)/")
      napkin_set_tier(gate Scenario.IsExplained/${scenario})
    endif()
  endif()
endforeach()
# Each of these takes 3 s or more.
foreach(scenario
    applications/autocomplete applications/broker applications/crawler applications/ids applications/like_counter
    applications/drive_sync applications/shortener_hash applications/unread_counts data/anti_entropy data/backup
    data/engines data/placement data/quorum data/quorum_promise data/resharding data/ring_changes data/stores
    edge/ladder/09_queue edge/ladder/10_sharding edge/tied_requests
    data/membership data/region_lost data/replica_lag edge/availability method/luck
    data/cascade data/log_in data/two_tables edge/autoscaling edge/canary edge/configuration whole/slice)
  napkin_set_tier(gate Scenario.RunsAsPromised/${scenario}.yaml)
endforeach()
napkin_add_cli_test(Scenario.RunsAsPromisedAtFullSize/chat/peak.yaml scenarios/runs_as_promised.sh chat/peak.yaml brief)
napkin_add_cli_test(Scenario.RunsAsPromisedAtFullLength/chat/peak.yaml scenarios/runs_as_promised.sh chat/peak.yaml whole)
napkin_set_tier(long Scenario.RunsAsPromisedAtFullLength/chat/peak.yaml)
napkin_set_tier(gate Scenario.RunsAsPromisedAtFullSize/chat/peak.yaml Verdicts.DoNotDependOnLuck
  CommandLine.SurvivesHostileScenarios)
foreach(scenario chat_scale crawler feed unread_counts)
  set(test Scenario.RunsAsPromisedAtFullSize/applications/${scenario}.yaml)
  napkin_add_cli_test(${test} scenarios/runs_as_promised.sh applications/${scenario}.yaml whole)
  napkin_set_tier(long ${test})
endforeach()

# Each of these takes 4 s or more.
napkin_set_tier(gate
  CommandLine.BudgetLeavesPartialResults
  CommandLine.CommandsOfTheManualRun
  CommandLine.EndsHonestly
  CommandLine.ExplainsWhatNullRemovesFromAProduct
  CommandLine.ImportsTracesFactsAndLoadTests
  CommandLine.JobOfTheReadmeJudgesAScenario
  CommandLine.JudgesPullRequests
  CommandLine.PlansCapacityAndFailures
  CommandLine.PlansGrowthAndBills
  CommandLine.SchemaKnowsWhatTheParserKnows
  CommandLine.TeachesInTwelveLessons
  Scenario.VariationsAreValid
  Verdicts.AreTrueForKnownSystems
  Verdicts.CoverFaultsRangesAndStops)
# The longest tests start first, so that no core is idle at the end.
set_tests_properties(Keys.ActOrAreReported/all Scenario.RunsAsPromisedAtFullSize/chat/peak.yaml
  Scenario.FailsWithoutItsMechanisms/whole/slice.yaml PROPERTIES COST 1000)
