--- # one service that also sends, with retries of its own: passes
components:
  senders: null
  api:
    cores: 2
    on: {send: [{call: provider.send, retry: {retries: 20, cap: 500ms}}]}
  outbox: {brokers: 2, replicas: 2, lag_max: 2s, consumers: [{call: api.send, workers: 1k, in_order: false, timeout: 3s, attempts: 20}]}
--- # stores nothing: loses answers: but not shown
components: {api: {on: {notify: []}}}
--- # one server: loses parts: Loss of outbox
components: {outbox: {brokers: 1, replicas: 1}}
--- # loses acknowledged writes: loses parts: Loss of outbox.* but not shown
components: {outbox: {acknowledge: leader}}
--- # too expensive: loses budget: largest item is outbox
components: {outbox: {cores: 4}}
--- # calls the provider while the shop waits: loses day: p99.notify.* provider
components: {api: {on: {notify: [{call: provider.send, retry: {retries: 3}}]}}}
--- # keeps the notifications in the memory of its servers: loses parts: Loss of api.* but not shown
components: {api: {on: {notify: [{respond: ok}, {call: provider.send, retry: {retries: 50, cap: 500ms}}]}}}
--- # gives up during the outage: loses outage: but not shown
components: {outbox: {consumers: [{call: senders.send, workers: 300, in_order: false, attempts: 8, retry_delay: 200ms}]}}
--- # has too few workers: loses peak: but not shown|overloaded
components: {outbox: {consumers: [{call: senders.send, workers: 18, in_order: false, attempts: 30, retry_delay: 500ms}]}}
--- # flushes its queue once a second: loses power: but not shown
components: {outbox: {flush_every: 1s}}
