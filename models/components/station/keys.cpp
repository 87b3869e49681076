#include "models/algorithms/balancing/least_loaded.h"
#include "models/components/station/station.h"

namespace napkin::components {

namespace {

using Options = Stations::Options;

void declare_servers(Declaration<Options>& keys) {
  keys.count("stations", &Options::stations)
      .at_least(1)
      .at_most(10000)
      .otherwise("1")
      .help("number of stations, each with its own waiting line")
      .design();
  keys.count("servers", &Options::servers)
      .at_least(1)
      .at_most(1000000)
      .otherwise("1")
      .help("servers per station; 1M is practically no limit")
      .capacity("busy");
  keys.law("service", &Options::service).required().help("service time of a request").given();
  keys.choice<Discipline>("discipline",
                          &Options::discipline,
                          {{"fifo", Discipline::kFifo},
                           {"lifo", Discipline::kLifo},
                           {"lifo_preemptive", Discipline::kLifoPreemptive},
                           {"priority", Discipline::kPriority},
                           {"priority_preemptive", Discipline::kPriorityPreemptive},
                           {"shortest_first", Discipline::kShortestFirst},
                           {"shortest_remaining", Discipline::kShortestRemaining},
                           {"shared", Discipline::kShared}})
      .otherwise("fifo")
      .help(
          "which request is served next; preemptive ones interrupt others, shared serves all at "
          "once")
      .setting();
  keys.map_of("classes", &Options::classes, values::object<ClassKeys>())
      .at_least(1)
      .help("kinds of requests, each an operation; default: a single operation, serve");
}

void declare_line(Declaration<Options>& keys) {
  keys.count("queue", &Options::queue)
      .help("requests that may wait at a station; further ones are rejected; default: no limit")
      .setting()
      .more("failures", "requests may wait longer")
      .less("timeouts", "bursts are rejected sooner");
  keys.choice<bool>("when_full", &Options::drops_oldest, {{"reject", false}, {"drop_oldest", true}})
      .otherwise("reject")
      .help("when the queue is full: reject the new request, or drop the oldest")
      .design();
  keys.law("patience", &Options::patience)
      .help("how long a request waits before it gives up; default: forever")
      .given()
      .more();
  keys.count("requests_max", &Options::admit)
      .at_least(1)
      .help("requests in progress at once; the others wait outside; default: no limit")
      .setting()
      .more("", "more requests share the server")
      .less("", "requests wait outside sooner");
}

void declare_choice(Declaration<Options>& keys) {
  keys.choice<std::string>("choose",
                           &Options::choose,
                           {{"power_of_choices", "power_of_choices"},
                            {"random", "random"},
                            {"round_robin", "round_robin"},
                            {"shortest", "least_connections"}})
      .otherwise("random")
      .acts_unless("stations", {"1"})
      .help("how a station is chosen")
      .setting();
  keys.count("choices", &Options::choices)
      .at_least(1)
      .at_most(static_cast<std::int64_t>(algorithms::PowerOfChoices::kChoicesMax))
      .otherwise("2")
      .acts_with("choose", {"power_of_choices"})
      .help("with power_of_choices: number of stations that are compared")
      .design();
  keys.count("copies", &Options::copies)
      .at_least(1)
      .otherwise("1")
      .help("number of stations, chosen at random, that get a copy of each request")
      .design();
  keys.count("need", &Options::need)
      .at_least(1)
      .acts_unless("copies", {"1"})
      .help("copies that must be served before the reply; default: all")
      .design();
  keys.boolean("cancel", &Options::cancel)
      .otherwise("true")
      .acts_unless("copies", {"1"})
      .help("cancel the remaining copies when enough of them are served")
      .design();
}

void declare_rest(Declaration<Options>& keys) {
  keys.law("vacation", &Options::vacation)
      .help(
          "how long the servers go away when the station is empty; they go again if it is still "
          "empty")
      .given();
  keys.law("up", &Options::up)
      .role(KeyRole::kPeriod)
      .help("time between a repair and the next failure of a station")
      .given()
      .more();
  keys.law("repair", &Options::repair).help("repair time of a failed station").given();
  keys.text("record_wait_as", &Options::wait_as)
      .help("record the waiting time of requests as an operation with this name");
  keys.count("occupancy_levels", &Options::levels)
      .at_most(10000)
      .otherwise("0")
      .help(
          "report the share of time with exactly 0, 1, 2 ... requests inside, for this many "
          "numbers")
      .design();
}

void check(const Options& options, const KeyPlaces& places) {
  if (options.copies > options.stations) {
    places.error(
        "copies", "copies is more than stations", "write stations: at least as many as copies");
  }
  if (options.need.value_or(1) > options.copies) {
    places.error("need", "need is more than copies");
  }
  if (options.up.has_value() != options.repair.has_value()) {
    places.error("up", "a station with failures needs a repair time", "give both up and repair");
  }
  if (options.vacation && options.vacation->mean() < 1) {
    places.error("vacation", "expected a vacation of at least 1ns on average");
  }
  if (options.up && options.repair && options.up->mean() + options.repair->mean() < 1) {
    places.error("up", "expected up and repair to take at least 1ns on average");
  }
  const bool is_line = options.discipline == Discipline::kFifo ||
                       options.discipline == Discipline::kLifo ||
                       options.discipline == Discipline::kPriority ||
                       options.discipline == Discipline::kShortestFirst;
  if (options.drops_oldest && !is_line) {
    places.error(
        "when_full", "drop_oldest has no effect with this discipline", "write when_full: reject");
  }
}

}  // namespace

void declare(Declaration<ClassKeys>& keys) {
  keys.about("A kind of request at a station");
  keys.integer("priority", &ClassKeys::priority)
      .at_least(-1000000)
      .at_most(1000000)
      .otherwise("0")
      .help("larger is more urgent; used by the priority disciplines")
      .design();
  keys.law("service", &ClassKeys::service)
      .help("service time; default: that of the station")
      .given();
}

void declare(Declaration<Options>& keys) {
  keys.about(
      "A queue as in queueing theory: one or more stations, each with servers and a waiting line");
  declare_servers(keys);
  declare_line(keys);
  declare_choice(keys);
  declare_rest(keys);
  keys.check(check);
}

void declare(Measures<Stations>& measures) {
  measures
      .ratio("inside",
             [](const Stations& stations) {
               const InsideBook::Integrals sum = stations.inside();
               return Reading(static_cast<double>(sum.inside), static_cast<double>(sum.passed_ns));
             })
      .unit(QuantityKind::kNumber, "requests")
      .of_run()
      .help("mean number of requests at a station, waiting or served");
  measures
      .final_value("inside_variance",
                   "",
                   [](const Stations& stations) {
                     const InsideBook::Integrals sum = stations.inside();
                     const auto passed = static_cast<double>(sum.passed_ns);
                     const double mean = passed == 0 ? 0 : static_cast<double>(sum.inside) / passed;
                     const double square =
                         passed == 0 ? 0 : static_cast<double>(sum.inside_squared) / passed;
                     return Reading(square - mean * mean);
                   })
      .unit(QuantityKind::kNumber)
      .of_run()
      .help("variance of that number");
  measures.ratio("delayed", [](const Stations& one) { return Reading(one.delayed_, one.served_); })
      .of_run()
      .help("served requests that had to wait, as a share");
  measures.ratio("refused", [](const Stations& one) { return Reading(one.refused_, one.ended()); })
      .of_run()
      .help("refused requests, as a share of all");
  measures.ratio("gave_up", [](const Stations& one) { return Reading(one.gave_up_, one.ended()); })
      .of_run()
      .help("requests that left the queue before they were served, as a share");
  measures
      .ratio("standstill",
             [](const Stations& stations) {
               double standstill = 0;
               for (const auto& line : stations.lines_) {
                 standstill += line->standstill();
               }
               const bool may_stop = stations.options_.vacation || stations.options_.up;
               return Reading(standstill,
                              may_stop ? static_cast<double>(stations.lines_.size()) : 0);
             })
      .of_run()
      .help("share of the time in which the servers do not work although a request may wait");
  measures
      .ratio("busy_period",
             [](const Stations& stations) {
               Reading sum(0.0, 0.0);
               for (const auto& line : stations.lines_) {
                 sum.amount += static_cast<double>(line->book().busy_ns());
                 sum.size += static_cast<double>(line->book().busy_periods());
               }
               return sum;
             })
      .unit(QuantityKind::kDuration)
      .of_run()
      .help("mean time from one idle moment of a station to the next");
}

}  // namespace napkin::components
