# docs/reference/shared_keys.md, overflow: "when the queue is full: reject the new request, or drop the oldest".
# queue: "tasks that may wait for a core". CHANGELOG.md: "With `like: rabbitmq`, `overflow: drop_oldest` is no longer ignored."
# The first message has the core for 300 ms, and the second one waits. So the third one pushes out the second.
napkin: 1
name: A busy broker drops the oldest task
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: api.send, timeout: 5s}
  api:
    kind: service
    on:
      send:
        - parallel:
            - {call: jobs.publish}
            - steps: [{wait: 100ms}, {call: jobs.publish, otherwise: [{call: second_lost.note}]}]
            - steps: [{wait: 200ms}, {call: jobs.publish, otherwise: [{call: third_lost.note}]}]
  jobs: {kind: queue, like: rabbitmq, brokers: 1, replicas: 1, cores: 1, queue: 1, overflow: drop_oldest, publish: 300ms}
  second_lost: {kind: service, on: {note: [{work: 1ms}]}}
  third_lost: {kind: service, on: {note: [{work: 1ms}]}}
run: {duration: 10s}
expect:
  - completed(second_lost, 0s..10s) >= 8
  - completed(third_lost, 0s..10s) == 0
