# yaml-language-server: $schema=../napkin.schema.json
# A price changes. The web server writes it to the database and deletes the old one from the cache. In which order?
#
#   before   delete the entry, then write the database
#   after    write the database, then delete the entry
#
# With before, somebody may read the price between the two steps. The cache has none, so the reader gets the old
# price from the database and puts it into the cache. There it stays until the next change, or for the time to live.
#
# With after, this is rare: a reader would have to get the old price before the write, and to store it
# after the deletion. But from 10 s to 15 s the network of its cache loses messages. A deletion that is lost leaves
# an old price in the cache, too.
#
# In this run, a read that returns an old price counts as failed.
#
# Source: rules of thumb. One deletes first; another says that the order must not be swapped.
napkin: 1
name: Order of writes
about: If the cache entry is deleted before the database is written, readers bring the old value back.

params: {ttl: 10s}

components:
  readers:                                          # half of the requests are for each order
    kind: clients
    arrivals: {poisson: 2k/s}
    key: {zipf: {n: 1k}}
    requests: [{call: web.read_before, share: 50%}, {call: web.read_after, share: 50%}]
  writers:
    kind: clients
    arrivals: {poisson: 40/s}
    key: {zipf: {n: 1k}}
    requests: [{call: web.write_before, share: 50%}, {call: web.write_after, share: 50%}]

  web:
    kind: service
    replicas: 2
    on:
      write_before: [{call: before.delete}, {call: before_rows.add}]
      write_after: [{call: after_rows.add}, {call: after.delete}]
      read_before:
        - {call: before_rows.read, as: newest}      # only to find out whether the answer is old
        - call: before.get
          as: price
          not_found: [{call: before_rows.read, as: price}, {call: before.put, value: price}]
        - branch: [{when: price < newest, steps: [{return: unavailable}]}, {steps: []}]
      read_after:
        - {call: after_rows.read, as: newest}
        - call: after.get
          as: price
          not_found: [{call: after_rows.read, as: price}, {call: after.put, value: price}]
        - branch: [{when: price < newest, steps: [{return: unavailable}]}, {steps: []}]

  before: {kind: cache, ttl: "{ttl}"}
  after: {kind: cache, ttl: "{ttl}"}
  before_rows: {kind: counters, cores: 16, work: {exponential: 4ms}}      # prices only rise
  after_rows: {kind: counters, cores: 16, work: {exponential: 4ms}}

run: {seed: 1, duration: 30s}

timeline:
  - {at: 10s, degrade: [after], loss: 20%, for: 5s}

expect:
  - "error_rate(read_after, 26s..30s) < 1%"         # the old prices have expired

claims:
  - {says: "if the entry is deleted first, old values come back", from: "rule of thumb; our limit",
     measure: "error_rate(read_before, 0s..10s)", is: at_least, value: 1%}
  - {says: "write the database first, then delete the entry", from: "rule of thumb; our limit",
     measure: "error_rate(read_after, 0s..10s)", is: at_most, value: 1%}

fails_without:
  the deletion: ['components.web.on.write_after=[{call: after_rows.add}]']
  the order: ['components.web.on.write_after=[{call: after.delete}, {call: after_rows.add}]']

questions:
  - ask: Does it help to delete the entry a second time, after the database was written?
    answer: >-
      Not at once: some readers still have the old price, and store it a moment later. Wait for 20 ms before
      the second deletion, and 0.2% remain.
    runs:
      - set:
          - 'components.web.on.write_before=[{call: before.delete}, {call: before_rows.add}, {call: before.delete}]'
        shows: {"error_rate(read_before, 0s..10s)": 3.44%}
  - ask: How can the web server be sure that the entry is gone?
    answer: >-
      It repeats the deletion until the cache confirms it. The timeout must be short, because the server stops
      when the user has given up, after a second.
    runs:
      - set:
          - components.web.on.write_after[1].timeout=50ms
          - 'components.web.on.write_after[1].retry={retries: 20}'
          - expect=["error_rate(read_after, 16s..20s) < 1%"]
        shows: {"error_rate(read_after, 16s..20s)": 0%}
  - ask: Why delete at all, if entries expire after ten seconds?
    answer: Popular prices would be old for over a third of the time.
    runs:
      - set: ['components.web.on.write_before=[{call: before_rows.add}]']
        shows: {"error_rate(read_before, 0s..10s)": 38.2%}
