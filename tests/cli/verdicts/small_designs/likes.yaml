# It loses no like in a failover. With asynchronous replication, it loses the round `crash`.
napkin: 1
answers: likes_question.yaml
name: likes
entry: web
components:
  web:
    kind: service
    cores: 1
    on:
      like: [{call: likes.add}]
      count: [{call: likes.read, as: n}, {return: ok, value: n}]
  likes: {kind: counters, cores: 1, replicas: 2, replication: semi_sync, fail_over_after: 1s}
