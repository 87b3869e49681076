napkin: 1
extends: common/own_rounds.yaml
name: From one server to millions of users
about: Begin with one server, and keep a site fast while it grows.

story: |
  On your site, each user has ten pages of 10 kB. In the busiest hour, 100,000 users view 230 pages a second, and save 23. One small server can do that. Then the site grows to ten million users, and the load grows with them. The nth most popular page gets an nth of the views of the first.
  A view shows a saved page after 4 s at the latest, and no saved page is ever lost. 99% of the views take less than 100 ms, and 99% of the saves less than 200 ms.
  Win the rounds from the top. Each one needs one further idea.

estimates:
  - {ask: "How many pages do ten million users view in a second?", value: "{100 * 230/s}",
     because: "They are a hundred times as many as 100,000."}
  - {ask: "A view needs 2 ms of CPU time. How many cores do these views keep busy?", value: "{100 * 230/s * 2ms}",
     because: "The rate times the CPU time. The largest machine has 16 cores."}
  - {ask: "How much space do their pages need?", value: "{10M * 10 * 10kB}", because: "There are 100M pages."}

operations:
  view: {about: "The key is a page. The reply is its text, or not_found.", terms: {key: page}, work: {exponential: 2ms}}
  save: {about: "The key is a page, and the value is its new text.", terms: {key: page, value: text}, work: {exponential: 4ms}}

real: {bytes: 10kB, keys: 100M, zipf: 1, data: {of: save, items: 100M, keys: 100M}}

params:
  pages: 1M             # that authors change
  retry: {retries: 3, base: 50ms}
  fast: [p99(view) < 100ms, p99(save) < 200ms]
  right: [wrong_answers(pages_kept) == 0]
  recovered: ["error_rate(view, after {back}) < 1%", "error_rate(save, after {back}) < 5%", "failed(audit, after {back}) == 0"]

run: {duration: 9s}

components:
  authors:
    {kind: clients, arrivals: {poisson: "{23/s * writes}"}, key: {uniform: {low: 0, high: "{pages}"}}, calls: design.save,
     retry: "{retry}"}
  readers:                                          # few pages, so that a cache is warm; `real` gives its hit ratio
    {kind: clients, arrivals: {poisson: "{230/s * reads}"}, key: {uniform: {low: 0, high: 50}}, calls: design.view,
     retry: "{retry}"}
  fans: {kind: clients, arrivals: {poisson: "{800/s * hot}"}, key: 0, calls: design.view, retry: "{retry}"}
  auditors:
    {kind: clients, arrivals: {poisson: "{50/s * audit}"}, requests: [{call: design.view, as: audit}], retry: "{retry}"}
  pages_kept:
    {kind: checker, promise: latest, stale_for: 4s, pick: written, accepts_all: true, writes: [authors.save],
     reads: [readers.view, fans.view, auditors.audit]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   One small server carries the first users, but not all | three_million | But not three million
#   The site grows to ten million users                   | peak          | One large database
#   Some pages are far more popular than others           | hot_key       | Without its cache, one shard gets all views of the famous page
#   A view shows a saved page                             | answers       | Each web server keeps its own pages
#   It does so after 4 s at the latest                    | answers       | A cache that never forgets a text
#   No saved page is lost with a server                   | parts         | The replica gets a page after the reply
#   None is lost in a power cut                           | power         | Only caches have the pages
#   Views and saves are fast                              | day           | A view reads its page in 40 pieces, one after another
rounds:
  day:
    title: 100,000 users
    about: 100,000 users. One server is enough.
    expect: "{fast}"
    hints:
      - A request is slow if it waits for a free core, or for too many timers and calls in a row.
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
  answers:
    title: Right answers
    about: Authors change 50 pages again and again. No view may show a text that was replaced more than 4 s ago.
    params: {pages: 50}
    expect: "{right}"
    hints:
      - Each server must find each page, also if another server has saved it.
      - A cache keeps the old text of a page. Give it a ttl below 4 s, or delete the page from it after each save.
  million:
    title: A million users
    about: Ten times the load.
    times: 10
    expect: &healthy ["{fast}", "{right}"]
    hints:
      - Multiply the rate of each operation by its CPU time. The product is the number of busy cores.
      - The simplest step is a larger machine. Give the server more cores.
  three_million:
    title: Three million users
    about: 30 times the load, which is too much for the largest machine.
    params: {reads: 2, writes: 2}
    times: 15
    expect: *healthy
    hints:
      - No machine has more than 16 cores. The service needs several replicas, with a balancer in front of them.
      - A request may then reach any replica, so none of them can keep the pages. Move them to a database, such as sql.
    teaches: [balancer, store]
  peak:
    title: Ten million users
    about: A hundred times the load.
    params: &all_users {reads: 4, writes: 4}
    times: 25
    expect: *healthy
    hints:
      - Each tier needs cores of its own. A database needs 1 ms for each read, and 2 ms for each write.
      - Most views go to few pages, so a cache takes many reads off the database.
      - A cache takes no writes off it, and each replica applies all of them on one core. Shards share the writes.
  hot_key:
    title: A famous page
    about: At a quiet time with 2.5M users, one page gets 20,000 further views a second.
    params: {hot: 1}
    run: {duration: 6s}
    times: 25
    hot: true
    expect: *healthy
    hints:
      - More shards do not help, because one shard has the page.
      - A cache can answer these views. So can several copies of the shard, if the reads go to all of them.
      - "Let the views call get of this part: {{kind: cache, ttl: 3s, behind: {{call: pages.read}}}}."
    teaches: [cache]
  parts:
    title: The loss of each part
    about: In each of several runs, one server falls behind, and then dies with its disk. Service returns within 8 s.
    params: &audited {audit: 1, writes: 2}
    run: &long {duration: 16s}
    lose: {of: a server of each part, at: 3s, lag: 500ms}
    expect: &after_loss ["{recovered}", "{right}"]
    hints:
      - Each part needs a second server that can do its job, and so does the balancer.
      - A database that confirms a save before a second server has it can lose that save.
      - "A store needs replicas: 2 and replication: semi_sync, or a quorum."
  zone:
    title: The loss of a zone
    about: The same for each of the three zones, which are data centres in one city. A dead zone is silent.
    params: *audited
    run: *long
    lose: {of: each zone, at: 3s, lag: 500ms}
    expect: *after_loss
    hints:
      - "A dead zone is silent, so callers wait for its servers. Give each balancer, service and cache health checks:
         client: {{check: {{every: 1s, failures: 2}}}}."
      - The servers of a part go to the zones in turn. A zone takes servers of several parts at once.
      - The other zones must have a copy of all data.
  power:
    title: A power cut
    about: All servers lose their power for a second, and return with their disks.
    params: *audited
    run: *long
    lose: {of: everything, at: 3400ms, lag: 500ms, for: 1s}
    expect: *after_loss
    hints: [Copies in memory do not help if all servers stop. A cache begins empty.]
  years:
    title: All pages
    about: All timers have ended, and old pages are viewed. The disks must hold the pages of all users.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints: ["In this round, each ttl ends within a second. A database must keep each page."]
  away: {}

checks:
  lost_write:
    of: [missing_answers(pages_kept)]
    rounds: [parts, zone]
    says: A saved page was lost.
    hints: "{copy_first}"
  foreign_text:
    of: [false_answers(pages_kept)]
    says: A view showed a text that nobody had saved on its page.
    hints:
      - A view must reply with the text that it has read for its key.
      - "Name the reply of the read with as: text, and end with {{return: ok, value: text}}."
  page_not_found:
    of: [missing_answers(pages_kept)]
    rounds: [answers]
    says: A view did not find a saved page.
    hints:
      - Each server must find each page, also if another server has saved it.
      - Keep the pages in a database that all servers share, such as sql.
  old_text:
    of: [stale_answers(pages_kept)]
    rounds: [answers]
    says: A view showed a text that was replaced too long ago.
    hints:
      - A cache keeps the old text of a page until something removes it.
      - Give it a ttl below 4 s, or delete the page from it after each save.
  wrong_page: {of: [wrong_answers(pages_kept)], says: A view did not show the saved page.}

budget: $6500
par: $4800

wrap_up:
  - The pages get pictures of 2 MB. Which of your servers should they pass through, and what would a CDN change?
  - Users log in. Where do you keep their sessions, so that any web server can die?
  - Half of the users live on another continent. What do you copy there, and where do their saves go?

start: millions/start.yaml
reference: millions/real.yaml
