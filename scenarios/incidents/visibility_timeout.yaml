# yaml-language-server: $schema=../napkin.schema.json
# After the indexing service of Storacha, 2025: https://github.com/storacha/indexing-service/pull/167
# A function had up to 300 s for a batch from Amazon SQS, but the visibility timeout was shorter. Other workers
# received the messages of a batch while its first worker still had them. The fix: a timeout of 300 s.
# From the report: the 300 s. Invented: the load, the burst, the workers, the batch, the old timeout and the 5 s.
napkin: 1
name: The timeout of a batch runs from its fetch
about: After a burst, full batches expire, and a part of their work is done twice (Storacha, 2025).

components:
  users: {kind: clients, arrivals: {poisson: 1.2/s}, calls: jobs.publish}
  jobs:
    kind: queue
    partitions: 1
    consumers:
      - {call: functions.cache, workers: 10, in_order: false, batch: 10, timeout: 30s, attempts: 100}
  functions: {kind: service, on: {cache: [{wait: 5s}]}}   # ten workers can do 2/s

run: {seed: 1, duration: 40min}

timeline:
  - {at: 5min, set: users.rate, to: 6/s, for: 1min}

expect:
  - duplicated(jobs, 0s..5min) < 5        # short batches are in time; a long one is rare
  - duplicated(jobs, 5min..20min) > 200   # up to four messages of each full batch
  - lag(jobs, 15min..20min) > 1min        # without duplicates, the backlog is gone after 11min

questions:
  - ask: What happens with a timeout of 300 s?
    answer: No message is handled twice, and the workers catch up sooner.
    runs:
      - set: ["jobs.consumers[0].timeout=300s"]
        shows: {"duplicated(jobs, 5min..20min)": 0, "lag(jobs, 15min..20min)": 21.5s}
