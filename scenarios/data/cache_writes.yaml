# yaml-language-server: $schema=../napkin.schema.json
# Players of a game save their scores: 1,000 times a second. The scores are in a database, and in a cache. In which order
# do they get there?
#
#   aside     the web server writes the database, and deletes the entry of the cache
#   through   the web server writes the cache, which writes the database before it replies (write-through)
#   back      the cache replies at once, and writes the newest score after a second (write-back)
#
# Popular players save often. With write-back, the database gets only their last score of each second. But at 20 s
# one of the four cache servers dies, and the scores that it has not written are gone.
#
# Source: rule of thumb.
napkin: 1
name: Writes through a cache
about: A cache that writes later is fast and spares the database, but loses data when it dies.

params: {later: 1s}

components:
  players:
    kind: clients
    arrivals: {poisson: 3k/s}                       # a third of them for each design
    key: {zipf: {n: 1k}}
    requests:
      - {call: web.save, as: aside, share: 33.3%}
      - {call: through.put, as: through, share: 33.3%}
      - {call: back.put, as: back, share: 33.4%}
  web: {kind: service, on: {save: [{call: aside_rows.write}, {call: aside.delete}]}}
  aside: {kind: cache, replicas: 4, behind: {call: aside_rows.read}}
  through: {kind: cache, replicas: 4, behind: {call: through_rows.read, write: through_rows.write}}
  back:
    kind: cache
    replicas: 4
    behind: {call: back_rows.read, write: back_rows.write, write_back: "{later}"}
  aside_rows: {kind: sql, cores: 8, write: {exponential: 4ms}, locks: none}
  through_rows: {kind: sql, cores: 8, write: {exponential: 4ms}, locks: none}
  back_rows: {kind: sql, cores: 8, write: {exponential: 4ms}, locks: none}

run: {seed: 1, duration: 30s}

timeline:
  - {at: 20s, kill: "back[2]", for: 1s}

expect:
  - p99(through) < 30ms
  - p99(back) < 1ms
  - utilisation(through_rows) < 60%
  - utilisation(back_rows) < 20%
  - lost(back) < 100                                # the scores of a second, on one of four servers
  - utilisation(through_rows) > 45%                 # the database has each score
  - rate(back_rows.write) > 200/s

claims:
  - {says: a store in memory takes heavy writes from the database, from: "rule of thumb; our limit: half of the writes",
     measure: rate(back_rows.write), is: at_most, value: 500/s}

fails_without:
  the delay of the writes: [params.later=0s]
  writing through: ['components.players.requests[1].call=aside.put']

questions:
  - ask: What if the cache writes after ten seconds?
    answer: The database has even less to do, but more scores are lost.
    runs:
      - set: [params.later=10s]
        shows: {rate(back_rows.write): 50.7/s, lost(back): 209}
  - ask: The database is down for five seconds. Who notices?
    answer: All who write through the cache.
    runs:
      - set:
          - 'timeline=[{at: 20s, kill: through_rows, for: 5s}]'
          - expect=["error_rate(through, 20s..25s) < 1%"]
        shows: {"error_rate(through, 20s..25s)": 99.98%}
  - ask: And with write-back?
    answer: No player does. The cache writes the scores when the database is back.
    runs:
      - set:
          - 'timeline=[{at: 20s, kill: back_rows, for: 5s}]'
          - expect=["error_rate(back) < 1%", "lost(back) == 0"]
        shows: {error_rate(back): 0%, lost(back): 0}
