napkin: 1
extends: common/years.yaml
name: Flash sale
about: Sell each article once, while all buyers come at the same moment.

story: |
  A shop sells 20 equally popular articles, with 1,000 pieces of each. At the start of the sale, 100,000 buyers come within 2 s. No piece is sold twice, and no buyer hears "sold out" while pieces are left. Each buyer can look up a confirmed order after 3 s, or after 10 s if a server fails. There are 1,500 look-ups a second.
  If a request fails, its piece may count as sold. Returning such pieces to the stock is not your task.
  While nothing fails, each buyer and each look-up gets a reply within 150 ms. An order needs 2 ms of a database, and a counter needs 50 us.
scale: >-
  State the real fleet for this story. The peak and the growth simulate the whole sale on it. The other rounds sell one
  article to fewer buyers, on a part of the fleet. In each round, the stock of an article must start at 1,000.

estimates:
  - {ask: "How many buyers arrive in a second of the peak?", value: "{100k / 2s}", because: "Most of them get nothing."}
  - {ask: "How many cores would store all orders in the 0.4 s in which they arrive?", value: "{20k * 2ms / 400ms}",
     because: "A queue lets far fewer cores do it later."}

operations:
  buy:
    about: >-
      The key is a new order, user is the article (0 to 19), and the value is the address. The reply is ok, or conflict
      for "sold out".
    terms: {key: new order, value: address, user: article}
    work: {exponential: 1ms}
  look_up:
    about: The key is an order. The reply is its address.
    terms: {key: order}
    work: {exponential: 1ms}

real: {bytes: 200B, keys: 20k, zipf: 0}

kinds:
  counters: {sets: {work: 50us}}
  key_value: {sets: {write: {exponential: 2ms}}}  # an order costs the same in each kind of database
  codes: &database {sets: {work: {exponential: 2ms}}}
  columns: *database
  journal: *database
  ledger: *database
  lists: *database
  sorted_sets: *database

params:
  rush: 12                                          # times the load before and after it
  rush_at: 2s
  within: 3s
  # One rush is too short to bound a percentile.
  fast: [max(buy) < 150ms, max(look_up) < 150ms, failed(buy) == 0, failed(look_up) == 0]
  right: [wrong_answers(stock_kept) == 0, wrong_answers(orders_kept) == 0]
  recovered: ["error_rate(buy, after {back}) < 2%", "failed(look_up, after {back}) == 0"]
  articles: 1
  times: 1                                          # a rush is no steady load, so a small one cannot be multiplied

components:
  buyers:
    kind: clients
    arrivals: {poisson: 50/s, spikes: [{at: "{rush_at}", for: 2s, times: "{rush}"}]}
    key: {uniform: {low: 0, high: 1T}}
    calls: design.buy
    users: "{articles}"
  customers: {kind: clients, arrivals: {poisson: "{150/s * reads}"}, calls: design.look_up, retry: {retries: 3, base: 50ms}}
  stock_kept: {kind: checker, promise: stock, start: 1000, write_key: user, writes: [buyers.buy]}
  orders_kept:
    {kind: checker, promise: latest, pick: written, stale_for: "{within}", writes: [buyers.buy], reads: [customers.look_up]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   100,000 buyers come within 2 s                | peak    | With the whole stock on one core
#   No piece is sold twice                        | answers | With a stock in each server
#   Not after the loss of a server                | parts   | With an asynchronous copy of the stock
#   Nobody hears "sold out" while pieces are left | answers | Takes a piece to reserve it, and another to sell it
#   Not during an outage                          | away    | flawed/error_is_sold_out.yaml
#   An order can be looked up after 3 s           | peak    | Too few workers store the orders
#   Each reply comes within 150 ms                | peak    | Without its queue, and with the largest database of the budget
rounds:
  answers:
    about: Exactly the stock is sold, and each order can be looked up.
    hints:
      - All servers must share the stock of an article, and change it in one step. A read and a later write are a race.
      - "The kind counters has the operation take, which fails with conflict at 0. Call it with key: user."
      - Store the value of a sold piece under its key.
  peak:
    title: The whole sale
    about: All buyers come within 2 s.
    params: {rush: 1000, reads: 10, articles: 20}
    hints:
      - "This round sells all articles, and each has its own stock. Take a piece with key: user."
      - Each buyer needs a service and the stock. Only the first 20,000 need the store of the orders, but within 0.4 s.
      - Decide with a counter, and put the order into a queue. The store then has 3 s for the orders.
      - Too few workers of the queue are late. Too many leave the store no time for the look-ups.
    hot: true
  hot_key: null
  parts:
    params: &late {rush_at: 12s, within: 10s}
  zone: {params: *late}
  split: {params: *late}
  power: {params: *late}
  growth:
    about: The whole sale again, with three times the look-ups.
    params: {rush: 1000, reads: 30, articles: 20}
    hints:
      - The orders of the burst and the look-ups wait for the same cores.
      - Fewer workers of the queue leave the store time for the look-ups.
    hot: true
  years: {about: "All timers have ended, and old orders are looked up."}
  at_once:
    title: The order shows at once
    about: In the whole sale, each buyer can look up the order as soon as it is confirmed.
    follow_up: true
    times: 1
    hot: true
    params: {articles: 20, rush: 1000, reads: 10, within: 0s}
    expect: ["{fast}", "{right}"]
    hints:
      - An order that waits in a queue is not yet in the store.
      - Put it into a cache before the reply, and let the look-up ask the cache first.
  away: {params: {within: 3s}}                      # so that orders are due during the outage

checks:
  lost_write:
    of: [false_answers(stock_kept), missing_answers(orders_kept)]
    rounds: [parts, zone]
    says: A confirmed sale was forgotten.
    hints: "{copy_first}"
  no_buffer:
    of: &in_time [max(buy), max(look_up), failed(buy), failed(look_up)]
    rounds: [peak]
    teaches: [queue]
    says: &too_slow The design did not keep up with the rush.
    hints:
      - Each buyer needs a service and the stock. Without a queue, the store must also take all orders within 0.4 s.
      - Decide with a counter, and put the order into a queue. The store then has 3 s for the orders.
  full_part:
    of: *in_time
    rounds: [peak]
    says: *too_slow
    hints:
      - Each buyer needs a service and the stock, so both need cores for the whole rush. Shards share the articles.
      - &workers Too few workers of the queue are late. Too many leave the store no time for the look-ups.
  oversold: {of: [false_answers(stock_kept)], says: More pieces were sold than the shop had.}
  leaked_pieces:
    of: [missing_answers(stock_kept)]
    rounds: [answers]
    says: &undersold A buyer heard "sold out" while pieces were left.
    hints:
      - Each piece must reach a buyer. All servers share a stock that starts at 1,000, and each sale takes one piece from it.
      - "The kind counters has the operation take, which fails with conflict at 0. Call it with key: user."
  undersold: {of: [wrong_answers(stock_kept)], says: *undersold}
  order_not_stored:
    of: &orders [wrong_answers(orders_kept)]
    rounds: [answers]
    says: &no_order A look-up did not show a confirmed order in time.
    hints: ["Store the value of a sold piece under its key, where each server finds it."]
  late_order: {of: *orders, rounds: [peak, growth], says: *no_order, hints: [*workers]}
  wrong_order: {of: *orders, says: *no_order}

budget: $6000
par: $4600

wrap_up:
  - A server dies after it took a piece and before it stored the order. How does the piece return to the stock?
  - How could most of the late buyers be refused before they reach your servers?

start: flash_sale/start.yaml
reference: flash_sale/real.yaml
