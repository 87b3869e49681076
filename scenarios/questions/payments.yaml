napkin: 1
extends: common/rounds.yaml
name: Payments
about: Charge each buyer once, and credit each seller once.

story: |
  Buyers make 50M payments a day. A bank charges their cards in about 100 ms, and declines some. Most buyers repeat a payment that gets no reply, but some never return. A confirmed payment is charged exactly once, and a declined one is not confirmed.
  10,000 equally busy sellers read their balances 100M times a day. A balance is the number of the seller's payments. It shows a confirmed payment after 2 s, or after 10 s if a server fails. If the bank has charged a card, the seller gets the payment in that time even if the buyer has left. 99% of the payments take less than 500 ms, and 99% of the balances less than 50 ms.
  The books keep 200 bytes of each payment for a year. The archive of older payments is not your task.

estimates:
  - {ask: "How many payments arrive in a second?", value: "{50M / 1d}", because: "The load is small; the faults are the problem."}
  - {ask: "One reply in 10,000 is lost. How many buyers a day would a simple retry charge twice?", value: "{50M / 10k}",
     because: "The bank has charged them, and the shop does not know it."}
  - {ask: "How much space do the books need?", value: "{50M * 200B * 365}", because: "10 GB a day, for 365 days."}

operations:
  pay:
    about: The key is the seller, user is the buyer, and the value is the number of the payment. The reply is ok, or conflict for a declined card.
    terms: {key: seller, user: buyer, value: number of the payment}
    work: {exponential: 3ms}
  balance:
    about: The key is a seller. The reply is the number of the seller's payments.
    terms: {key: seller}
    work: {exponential: 1ms}

offers:
  bank.charge: >-
    Charges the card of user for the payment in value, or replies conflict. A key that was charged before gets ok, and
    no further charge.

# A ledger has no shards, so the books of the story fit on one disk.
real: {bytes: 200B, keys: 10k, zipf: 0, data: {of: pay, items: 18.25G, keys: 10k}}

kinds:
  # A replica must apply all bookings on one core, and a design may send each twice: at once, and from its queue.
  ledger: {sets: {work: {exponential: 100us}}}

params:
  within: 2s
  seller: {uniform: {low: 1, high: 101}}
  fast: [p99(pay) < 500ms, p99(balance) < 50ms]
  right: [wrong_answers(charged_once) == 0, wrong_answers(balances_right) == 0, wrong_answers(none_declined) == 0]
  recovered: ["error_rate(pay, after {back}) < 5%", "failed(balance, after {back}) == 0"]
  times: 10
  early_buyers: 1
  forgetful: 0
  buyer_ids: 1G
  leaving: 0                                        # 1: some buyers try only once
  last_try: 3400ms                                  # so that no later payment hides a lost one
  booked: [wrong_answers(charges_booked) == 0]

regions: {outside: {}, mobile: {}}
links: [{between: [city, outside], latency: 5ms}, {between: [city, mobile], latency: 20ms}]

components:
  buyers:
    kind: clients
    region: mobile
    users: "{buyer_ids}"
    key: "{seller}"
    arrivals: {poisson: "{58/s * writes}"}
    calls: design.pay
    retry: &retry {retries: 5, base: 50ms}
  early:                                            # their sellers get no later payment that could hide a lost one
    kind: clients
    region: mobile
    users: 1G
    key: {uniform: {low: 101, high: 111}}
    calls: design.pay
    retry: *retry
    arrivals: {poisson: "{40/s * early_buyers}", spikes: [{at: 3s, for: 1min, times: 0}]}
  fans: {kind: clients, users: 1G, key: 1, arrivals: {poisson: "{30/s * hot}"}, calls: design.pay}
  debtor:                                           # its user is no number that a buyer can have
    kind: clients
    users: 1
    key: "{seller}"
    arrivals: {constant: 5/s}
    requests: [{call: debtor.try_card, as: declined}]
    on: {try_card: [{call: design.pay, user: 1G, on: {conflict: [{return: conflict}]}}]}
  sellers:
    {kind: clients, key: {uniform: {low: 1, high: 111}}, arrivals: {poisson: "{120/s * reads}"}, calls: design.balance,
     retry: *retry}
  bank:
    kind: service
    belongs_to: test
    region: outside
    holds: {known: {kind: members}}
    on:
      charge:
        - {wait: {p50: 80ms, p99: 200ms}}
        - branch: [{when: user == 1G, steps: [{return: conflict}]}, {steps: []}]
        - {call: known.add, as: is_new}
        - branch:
            - {when: "is_new + {forgetful} == 0", steps: []}
            - {when: user >= 2G, steps: [{call: cards.owe, key: user - 2G}]}
            - steps: [{call: cards.show}]
  cards: {kind: clients, region: outside, users: 1G, on: {show: [{return: ok, value: value}], owe: [{return: ok}]}}
  charged_once:
    {kind: checker, promise: once, stale_for: 1ms, accepts_all: true, writes: [buyers.pay, early.pay, fans.pay],
     write_key: user, reads: [cards.show], read_key: user}
  balances_right:
    {kind: checker, promise: count, stale_for: "{within}", writes: [buyers.pay, early.pay, fans.pay, debtor.declined],
     reads: [sellers.balance]}
  none_declined: {kind: checker, promise: stock, start: 0, write_key: none, writes: [debtor.declined]}
  leavers:                                          # their sellers are 200 to 219, and the bank reads the seller from user
    kind: clients
    belongs_to: test
    region: mobile
    key: {uniform: {low: 200, high: 220}}
    arrivals: {poisson: "{100/s * leaving}", spikes: [{at: "{last_try}", for: 1min, times: 0}]}
    calls: leavers.pay_once
    on: {pay_once: [{call: design.pay, user: 2G + key, value: {uniform: {low: 1T, high: 2T}}}]}
  auditors:
    kind: clients
    belongs_to: test
    key: {uniform: {low: 200, high: 220}}
    arrivals: {poisson: "{40/s * leaving}", spikes: [{at: 0s, for: 14s, times: 0}]}
    requests: [{call: design.balance, as: audit}]
    retry: *retry
  charges_booked: {kind: checker, promise: count, stale_for: "{within}", writes: [cards.owe], reads: [auditors.audit]}

# Each promise of the story, the round that can break it, and a design of tests/cli/teaching that fails there:
#   50M payments a day                                | peak        | Two cores for all requests
#   A confirmed payment is charged                    | away        | flawed/assume_paid.yaml
#   It is charged once, although its buyer repeats it | bad_network | With a new key for each attempt, the bank charges twice
#   A declined payment is not confirmed               | answers     | Confirms a declined card
#   A balance is the number of the seller's payments  | bad_network | A counter credits a repeated payment twice
#   It has no payment without a charge                | away        | Credits a payment whose buyer has left, without asking the bank
#   It shows a payment after 2 s                      | answers     | Books each payment three seconds later
#   Or after 10 s if a server fails                   | parts       | With asynchronous copies
#   Even if the buyer has left                        | no_return   | Charges and books, without a record before the charge
#   Even then after a long outage                     | away        | The reminder of an unfinished payment gives up
#   Payments and balances are fast                    | day         | A balance adds up 20 accounts, one after another
#   The books keep each payment for a year            | years       | Without books, the balance is the length of a list
rounds:
  answers:
    about: Each confirmed payment is charged and credited once, and no declined one.
    hints:
      - The bank charges once for each key. A seller gets many payments, and a buyer makes several, so neither can be that key.
      - "Call the bank with key: value, and credit the seller only after its ok."
    params: {buyer_ids: 1000}                       # so that some buyers pay a second time
  hot_key:
    about: One seller gets 300 further payments a second.
    hints: [One shard has this seller., Its servers and the services need more cores.]
    params: {early_buyers: 0}
  parts: {params: &patient {within: 10s}}
  zone: {params: *patient}
  split: {params: *patient}
  power: {params: *patient}
  bad_network:
    title: A bad network
    about: The lines to the buyers and to the bank lose 5% of their messages.
    run: {duration: 12s}
    timeline: [{at: 1s, degrade: [city, mobile], loss: 5%}, {at: 1s, degrade: [city, outside], loss: 5%}]
    expect: ["error_rate(pay) < 2%", "{right}"]
    hints:
      - A buyer whose reply is lost sends the same payment again. Each step of your design then runs twice.
      - The number of the payment is the same in each attempt. Use it as the key for the bank and for the books.
      - The kind ledger ignores a transaction with a known key. A counter does not.
  years:
    title: After a year
    about: All timers have ended, and the balances are read. The disks must hold the payments of a year.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints:
      - A counter or a list of the newest payments is no record of each payment.
      - The kind ledger keeps each transaction, and the balance of each account.
  peak: {params: {early_buyers: 0}}                 # they are no part of the story's load
  growth:
    params: {early_buyers: 0}
    hints: [The cores of the services and of the books must grow with the rate.]
  no_return:
    title: Buyers who never return
    about: >-
      All servers stop for a second, while the bank charges some cards. These buyers do not try again. In the end, their
      sellers have as many payments as the bank has charged.
    params: {within: 10s, leaving: 1}
    run: {duration: 17s}
    lose: {of: everything, at: 3400ms, for: 1s}
    expect: [failed(audit) == 0, "{booked}"]
  new_bank:
    title: A bank without keys
    about: A new bank ignores the key, and charges for each call. The line to the buyers loses 5% of its messages.
    follow_up: true
    params: {forgetful: 1}
    run: {duration: 12s}
    timeline: [{at: 1s, degrade: [city, mobile], loss: 5%}]
    expect: ["error_rate(pay) < 2%", "{right}"]
    hints:
      - Your design must recognise a repeated payment before it calls the bank.
      - The kind idempotency_keys has begin, complete and abandon. Use the number of the payment as the key.
  away:
    params: {within: 2s, leaving: 1, last_try: 6s}    # so that payments are due during the outage
    expect: ["{right}", "{booked}"]

checks:
  lost_write:
    of: [missing_answers(balances_right)]
    rounds: [parts, zone]
    says: A confirmed payment was missing from a balance.
    hints: "{copy_first}"
  new_key:
    of: [repeated_answers(charged_once)]
    rounds: &with_retries [parts, zone, split, power, bad_network]
    says: &twice A buyer was charged twice for one payment.
    hints:
      - A buyer whose reply is lost pays again. The bank recognises the repeat only if it has the same key.
      - "The number of the payment is the same in each attempt. Call the bank with key: value."
  charged_twice: {of: [repeated_answers(charged_once)], says: *twice}
  not_charged: {of: [wrong_answers(charged_once)], says: A payment was not charged to its buyer.}
  credited_twice:
    of: [false_answers(balances_right)]
    rounds: *with_retries
    says: A seller was credited twice for one payment.
    hints:
      - A buyer whose reply is lost pays again. The books must recognise the repeat, and a counter does not.
      - The kind ledger ignores a transaction with a known key. Use the number of the payment as that key.
  not_booked:
    of: [wrong_answers(balances_right)]
    rounds: [answers]
    says: &wrong_balance A balance was not the number of the seller's payments.
    hints:
      - Credit the seller once for each payment, after the ok of the bank and within 2 s. All servers must share these books.
      - The kind ledger keeps each transaction, and the balance of each account.
  wrong_balance: {of: [wrong_answers(balances_right)], says: *wrong_balance}
  forgotten_charge:
    of: [missing_answers(charges_booked)]
    says: The bank charged a buyer who then left, and the seller never got the payment.
    hints:
      - >-
        A payment can fail between the bank and the books. To finish it without its buyer, you need a record from before
        the charge, and a worker that comes back to this record. A row that nobody reads again is not enough.
      - Put the payment into a queue before you call the bank. Its consumer must go on trying for as long as an outage lasts.
      - The consumer calls the bank with the same key, so nobody is charged twice. After an ok, it credits the seller.
  uncovered_payment:
    of: [wrong_answers(charges_booked)]
    says: A seller kept a payment that the bank never charged.
    hints: [Credit the seller only after the ok of the bank.]
  declined:
    of: [wrong_answers(none_declined)]
    says: A payment was confirmed although the bank declines its card.
    hints: ["Wait for the bank, and pass its conflict on to the buyer."]

budget: $4200
par: $1900

wrap_up:
  - Each night, the bank sends a list of its charges. What do you do about one that your books lack?
  - Why does each booking in a ledger have two sides?

start: payments/start.yaml
reference: payments/real.yaml
