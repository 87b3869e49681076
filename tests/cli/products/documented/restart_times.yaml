napkin: 1
name: The processes of Kafka and RDS crash
about: Each needs seconds to start and to recover.
components:
  producers: {kind: clients, arrivals: {constant: 10/s}, calls: log.publish}
  writers: {kind: clients, arrivals: {constant: 10/s}, calls: rows.write}
  log: {kind: queue, like: kafka}
  rows: {kind: sql, like: rds_multi_az}
run: {seed: 1, duration: 60s}
timeline: [{at: 5s, crash: "log[0]"}, {at: 5s, crash: "rows.shard[0].primary"}]
expect: [max(publish) > 5s, failed(publish) == 0, failed(write) > 100, "failed(write, after 50s) == 0"]
