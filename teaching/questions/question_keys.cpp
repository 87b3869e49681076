// The keys of a question.
#include <algorithm>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/yaml/files.h"
#include "teaching/questions/outage_round.h"
#include "teaching/questions/question.h"

namespace napkin::questions {

namespace {

Value<Quantity> positive_quantity() {
  return {{.type = ValueType::kText},
          [](const Node& node, const ValueInfo&, const ReadContext& context) {
            Parsed<Quantity> quantity = parse_any_quantity(node.text());
            if (!quantity || quantity->value <= 0) {
              context.diagnostics.error(
                  node, "expected a quantity above 0", "for example, write 1200/s, 36TB or 7");
            }
            return quantity;
          }};
}

Value<std::filesystem::path> file_beside() {
  return {{.type = ValueType::kText},
          [](const Node& node, const ValueInfo&, const ReadContext& context) {
            const std::optional<std::string> name = read_text(node, context);
            Parsed<std::filesystem::path> file;
            if (name) {
              file = locate(*node.mark().source, *name);
            }
            if (name && !file) {
              context.diagnostics.error(node, file.mistake);
            }
            return file;
          }};
}

/// A map of any keys.
Value<Node> any_map() {
  return {values::map_of(values::node()).info,
          [](const Node& node, const ValueInfo& info, const ReadContext& context) {
            return check_map(node, info, context) ? std::optional(node) : std::nullopt;
          }};
}

void check_rounds(const Question& question, const KeyPlaces& places) {
  const auto operations = collected(question.operations, &Named<OperationKeys>::value_type::first);
  if (const auto& real = question.real;
      real && real->data && find_in(operations, real->data->of) == nullptr) {
    places.error("real",
                 "the question has no operation " + quote(real->data->of),
                 suggestion(real->data->of, operations));
  }
  std::vector<std::string> parts{std::string(kAnyPart)};
  for (const auto& [kind, rules] : question.kinds) {
    add_once(parts, rules.role.empty() ? kind : rules.role);
    add_once(parts, kind);
  }
  for (const auto& [name, round] : question.rounds) {
    if (name == kBudgetRound) {
      places.error("rounds", "the last round has the name budget", "choose another name");
    }
    if ((round.times || round.is_after_years) && !question.real) {
      places.error("rounds", "the round " + name + " needs the size of the story", "write real:");
    }
    if (round.is_follow_up && &round == &question.rounds.front().second) {
      places.error("rounds", "the first round cannot be a follow-up", "begin with an ordinary day");
    }
    if (!round.lose) {
      continue;
    }
    const FaultRole& role = round.lose->role;
    if (&round == &question.rounds.front().second) {
      places.error_at(role.node,
                      "the first round shows which parts are busy, so it cannot lose one",
                      "begin with an ordinary day");
    } else if (!role.parts.empty() && find_in(parts, role.parts) == nullptr) {
      places.error_at(role.node,
                      "there is no role or kind " + quote(role.parts),
                      suggestion(role.parts, parts));
    }
  }
}

void declare_rules(Declaration<Question>& keys) {
  keys.map_of("kinds", &Question::kinds, values::object<KindRules>())
      .help("the kinds of component that a design may use");
  keys.list_of("reserved", &Question::reserved, values::text())
      .help("keys that no component of a design may have");
  keys.map_of("at_least", &Question::at_least, values::duration())
      .help("the shortest times that a design may give to these keys");
  keys.node("other_work", &Question::other_work)
      .help("the least CPU time of each further operation of a service");
  keys.money("budget", &Question::budget)
      .required()
      .at_least("$0")
      .help("the price of the machines in a month");
  keys.money("par", &Question::par).at_least("$0").help("the price of a good design");
  keys.object("real", &Question::real)
      .help("the size of the story; answers then state the real fleet");
  keys.key("edition_2", &Question::unused, any_map())
      .optional()
      .help("keys that are merged over the question");
  keys.key("prices", &Question::prices, file_beside()).optional().help("a table of prices (CSV)");
}

}  // namespace

void declare(Declaration<OperationKeys::Terms>& keys) {
  keys.about("The names of the parts of a request in the drawing");
  keys.text("key", &OperationKeys::Terms::key).optional().help("a noun, such as long URL");
  keys.text("value", &OperationKeys::Terms::value).optional().help("a noun, such as message");
  keys.text("user", &OperationKeys::Terms::user).optional().help("a noun, such as buyer");
}

void declare(Declaration<OperationKeys>& keys) {
  keys.about("An operation that the design must serve");
  keys.text("about", &OperationKeys::about).required().help("its request and its reply");
  keys.object("terms", &OperationKeys::terms).help("nouns for key, value and user in the drawing");
  keys.node("work", &OperationKeys::work).help("CPU time at the first service on its way");
}

void declare(Declaration<KindRules>& keys) {
  keys.about("A kind of component that the design may use");
  keys.text("role", &KindRules::role).optional().help("a word for faults, such as store");
  keys.key("sets", &KindRules::sets, any_map()).optional().help("keys that the question owns");
  keys.key("defaults", &KindRules::defaults, any_map())
      .optional()
      .help("keys that a design may replace");
  keys.list_of("keeps", &KindRules::keeps, values::text()).help("operations that store a record");
}

void declare(Declaration<RecordKeys>& keys) {
  keys.about("The records that a design must keep");
  keys.text("of", &RecordKeys::of).required().help("the operation that makes one");
  keys.number("items", &RecordKeys::items)
      .required()
      .at_least(1)
      .help("their number after all years");
  keys.number("keys", &RecordKeys::keys)
      .required()
      .at_least(1)
      .help("number of their keys, such as users");
}

void declare(Declaration<RealKeys>& keys) {
  keys.about("The size of the story");
  keys.object("data", &RealKeys::data).help("the records that a design must keep");
  keys.number("keys", &RealKeys::keys)
      .required()
      .at_least(1)
      .help("number of keys that users read");
  keys.number("zipf", &RealKeys::zipf)
      .otherwise("1")
      .at_least(0)
      .at_most(3)
      .help("exponent of their popularity; 0: all are equal");
  keys.number("online", &RealKeys::online)
      .otherwise("0")
      .at_least(0)
      .help("number of users who hold a connection to a push_service at once");
  keys.bytes("bytes", &RealKeys::bytes).required().at_least("1B").help("size of a record");
  keys.bytes("disk", &RealKeys::disk)
      .otherwise("4TB")
      .at_least("1B")
      .help("the largest disk of a server");
  keys.count("cores", &RealKeys::cores)
      .otherwise("16")
      .at_least(1)
      .help("the most cores of a server");
  keys.ratio("busy", &RealKeys::busy)
      .otherwise("80%")
      .more_than("0%")
      .help("the highest utilisation at the real size");
}

void declare(Declaration<EstimateKeys>& keys) {
  keys.about("A number that the candidate estimates");
  keys.text("ask", &EstimateKeys::ask).required().help("the question");
  keys.key("value", &EstimateKeys::value, positive_quantity()).required().help("the answer");
  keys.text("because", &EstimateKeys::because).required().help("the calculation");
  keys.boolean("exact", &EstimateKeys::is_exact)
      .otherwise("false")
      .help("only this value is right; otherwise any within a factor of two");
}

void declare(Declaration<LossKeys>& keys) {
  keys.about("The fault of a round");
  keys.key("of", &LossKeys::role, fault_role_value()).required().help("the servers, by their role");
  keys.duration("at", &LossKeys::at).required().help("time of the fault");
  keys.duration("lag", &LossKeys::lag)
      .otherwise("0s")
      .help("time before the fault in which the servers reach only their callers");
  keys.duration("for", &LossKeys::length)
      .more_than("0s")
      .help("the network or the servers return after this time; default: never");
  keys.check([](const LossKeys& loss, const KeyPlaces& places) {
    if (loss.role.target == FaultRole::Target::kZoneNetwork && places.given("lag")) {
      places.error("lag", "a lost network has no lag", "remove lag");
    } else if (loss.role.target == FaultRole::Target::kDependency &&
               (places.given("lag") || loss.length <= kCutPatience + kSilentEnd)) {
      places.error(places.given("lag") ? "lag" : "of",
                   "a dependency stays away for more than " +
                       format_quantity(kCutPatience + kSilentEnd) + ", without a lag",
                   "write for: 7s, and no lag");
    } else if (loss.lag > loss.at) {
      places.error("lag", "the lag would begin before the run", "write a later time for at");
    }
  });
}

void declare(Declaration<CheckKeys>& keys) {
  keys.about("A flaw that some objectives show");
  keys.list_of("of", &CheckKeys::of, values::text())
      .required()
      .help("their measures without windows, such as failed(ids_grow)");
  keys.list_of("rounds", &CheckKeys::rounds, values::text())
      .help("the rounds that show it first; default: any");
  keys.list_of("with", &CheckKeys::with, values::text())
      .help("kinds and calls that a design with this flaw has");
  keys.list_of("teaches", &CheckKeys::teaches, values::text())
      .help("kinds and calls of which such a design lacks at least one");
  keys.text("says", &CheckKeys::says).required().help("what went wrong, in one plain sentence");
  keys.list_of("hints", &CheckKeys::hints, values::text())
      .help("from the vague to the plain ones; default: those of the round");
}

void declare(Declaration<Round>& keys) {
  keys.about("A round of a question");
  keys.text("title", &Round::title).required().help("a few words");
  keys.text("about", &Round::about).optional().help("the events of the round in a sentence");
  keys.key("params", &Round::params, any_map()).optional().help("parameters that differ");
  keys.key("run", &Round::run, any_map()).optional().help("keys of run that differ");
  keys.node("timeline", &Round::timeline).help("events at the components of the question");
  keys.object("lose", &Round::lose).help("a fault of the design");
  keys.node("expect", &Round::expect).help("objectives; an item may be a list of them");
  keys.list_of("hints", &Round::hints, values::text()).help("from the vague to the plain ones");
  keys.list_of("teaches", &Round::teaches, values::text())
      .help("kinds and calls that the hints lead to; a design with all of them does not get these");
  keys.number("times", &Round::times)
      .at_least(1)
      .help("the real fleet must carry this multiple of the simulated load");
  keys.boolean("hot", &Round::is_hot)
      .otherwise("false")
      .help("with times: the busiest server counts, and caches hit as in the run");
  keys.boolean("years", &Round::is_after_years)
      .otherwise("false")
      .help("the timers of the design end early, and its disks must hold all records");
  keys.number("ids", &Round::ids)
      .at_least(1)
      .help("with years: the ids of all years; random ones then repeat as they would among these");
  keys.boolean("follow_up", &Round::is_follow_up).otherwise("false").help("only --round judges it");
  keys.check([](const Round& round, const KeyPlaces& places) {
    if (round.times && (round.lose || round.is_after_years)) {
      places.error("times", "a round with times cannot have lose or years", "write two rounds");
    } else if (round.ids && !round.is_after_years) {
      places.error("ids", "ids has no effect without years", "write years: true");
    } else if (round.is_hot && !round.times) {
      places.error("hot", "hot has no effect without times", "write times");
    }
    const auto is_empty = [](const Node& item) { return item.is_list() && item.items().empty(); };
    if (std::ranges::all_of(round.expect.items(), is_empty)) {
      places.error("expect", "a round needs a list of objectives", "write expect: [...]");
    }
  });
}

void declare(Declaration<Question>& keys) {
  keys.about("A question that judges designs");
  keys.count("napkin", &Question::version)
      .required()
      .at_least(1)
      .at_most(1)
      .help("version of the scenario language");
  keys.text("name", &Question::name).required().help("short title");
  keys.text("about", &Question::about).optional().help("the task in one sentence");
  keys.text("story", &Question::story).required().help("the task with its numbers");
  keys.text("scale", &Question::scale).optional().help("how the rounds are smaller than the story");
  keys.list_of("estimates", &Question::estimates, values::object<EstimateKeys>())
      .help("numbers that the candidate estimates in an interview");
  keys.map_of("operations", &Question::operations, values::object<OperationKeys>())
      .required()
      .at_least(1)
      .help("operations that the clients call as design.NAME");
  keys.map_of("offers", &Question::offers, values::text())
      .help("operations of the question that a design may call, with their descriptions");
  declare_rules(keys);
  for (const char* const key : {"params", "regions", "run"}) {
    keys.key(key, &Question::unused, any_map()).optional().help("as in a scenario");
  }
  keys.key("components", &Question::unused, any_map()).required().help("clients and checkers");
  keys.node("links", &Question::unused).help("as in a scenario");
  keys.map_of("rounds", &Question::rounds, values::object<Round>())
      .required()
      .at_least(1)
      .at_most(21)
      .help("the rounds, by their names");
  keys.map_of("checks", &Question::checks, values::object<CheckKeys>())
      .help("flaws with their hints; the first one that fits a lost round explains it");
  keys.list_of("wrap_up", &Question::wrap_up, values::text())
      .help("last questions of an interview");
  keys.key("start", &Question::start, file_beside()).optional().help("an answer to start from");
  keys.key("reference", &Question::reference, file_beside())
      .optional()
      .help("an answer that passes");
  keys.check(&check_rounds);
}

}  // namespace napkin::questions
