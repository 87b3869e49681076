napkin: 1
answers: shortener
entry: web
components:
  web:
    kind: service
    replicas: 12
    cores: 8
    on:
      create:
        - {set: {code: 0}}
        - {repeat: 5, steps: [{set: {c: {uniform: {low: 0, high: 61}}}}, {set: {code: code * 62 + c}}]}
        - {call: db.write, key: code, value: key}
        - {return: ok, value: code}
      open:
        - {call: hot.get, otherwise: [{call: db.read, as: row}], as: row, not_found: [{return: not_found}]}
        - {return: ok, value: row}
  db: {kind: sql, shards: 16, replicas: 3, cores: 2, replication: raft}
  hot: {kind: cache, replicas: 9, cores: 4, memory: 12GiB, behind: {call: db.read}}
