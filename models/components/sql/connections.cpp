// The limit of a database on its connections.
#include "models/common/calls/connection_table.h"
#include "models/components/sql/sql.h"

namespace napkin::components {

void declare_connections(Declaration<SqlOptions>& keys) {
  keys.duration("statement_timeout", &SqlOptions::statement_timeout)
      .more_than("0s")
      .help("a server ends a query that has waited and worked for this long; default: never")
      .setting()
      .add("1s", "timeouts", "slow queries fail")
      .less("timeouts", "slow queries fail")
      .more("timeouts")
      .usual("10ms", "1h");
  keys.count("max_connections", &SqlOptions::max_connections)
      .at_least(1)
      .at_most("1M")
      .help(
          "open connections of each server, also idle ones of pools; a call without a pool has one "
          "while it is served; further ones are refused as overloaded; default: no limit")
      .setting()
      .more("failures", "each connection takes memory of the database")
      .less("", "connections are refused sooner")
      .lumps(Lumping::kSteady);
}

void declare_connections(Measures<Sql>& measures) {
  const auto read = [](std::int64_t (ConnectionTable::*count)() const) {
    return [count](const Sql& sql) {
      std::int64_t sum = 0;
      for (Host* const host : sql.hosts()) {
        const ConnectionTable* const table = ConnectionTable::of(*host);
        sum += table == nullptr ? 0 : (table->*count)();
      }
      return Reading(sum);
    };
  };
  measures.level("open_connections", "connections", read(&ConnectionTable::connections))
      .of_run(0)
      .help("with max_connections: connections of all servers, also idle ones");
  measures.total("refused_connections", "connections", read(&ConnectionTable::refused))
      .of_run(0)
      .direction(Direction::kLowerIsBetter)
      .help("connections beyond max_connections");
}

}  // namespace napkin::components
