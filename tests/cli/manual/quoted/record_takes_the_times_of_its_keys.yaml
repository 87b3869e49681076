# napkin help record, read: "CPU time of a read". write: "CPU time of a write, accepted or not".
# So ten reads of 10 ms and ten writes of 20 ms a second keep the core 30% busy.
napkin: 1
name: A read and a write
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.update}
  api: {kind: service, on: {update: [{call: row.read}, {call: row.write}]}}
  row: {kind: record, cores: 1, read: 10ms, write: 20ms}
run: {duration: 10s}
expect: [utilisation(row) >= 29%, utilisation(row) <= 31%, min(row.read) < 11ms, min(row.write) >= 20ms]
