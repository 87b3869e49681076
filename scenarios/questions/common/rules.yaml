# The rules of all questions. Each question is merged over this file, so it can change or remove any key.
#
# The CPU times are assumptions. They are the same for each design, and they make a cache cheaper than a store.
napkin: 1

regions: {city: {zones: 3}}

kinds:
  service: {}
  balancer: {sets: {cost: 50us}}
  cache: {role: cache, sets: {get: 50us, put: 50us}}
  queue: {sets: {publish: 200us, deliver: 100us, disk: flash}}
  sql:
    role: store
    keeps: [write, transaction]
    sets: {read: {exponential: 1ms}, write: {exponential: 2ms}, apply: {exponential: 500us}, disk: flash}
    defaults: {tables: {rows: {}}}                  # so that rows have values
  key_value:
    role: store
    keeps: [put]
    sets: {read: {exponential: 500us}, write: {exponential: 1ms}, disk: flash, rows: 0, values: true}
  codes: {role: store, sets: &speed {work: {exponential: 500us}, disk: flash}, keeps: [shorten]}
  columns: {role: store, sets: *speed, keeps: [put]}
  counters: &structure {role: store, sets: *speed}
  idempotency_keys: *structure
  journal: {role: store, sets: *speed, keeps: [add]}
  ledger: {role: store, sets: *speed, keeps: [post]}
  limits: *structure
  lists: {role: store, sets: *speed, keeps: [add]}
  members: *structure
  snowflake: *structure
  sorted_sets: {role: store, sets: *speed, keeps: [add]}
  tickets: *structure

other_work: 200us

# These keys would give a design free hardware, another disk, data that no user wrote, or a place that no fault reaches.
reserved: [belongs_to, machine, region, regions, cores_max, on_demand, bandwidth, flush, persist, rows, of, warm]

# A simulated server is never slow by accident, so nothing else would punish a hasty failover.
at_least: {fail_over_after: 1s, heartbeat_every: 50ms, heartbeat: 100ms, lag_max: 1s}

run: {seed: 1, budget: {events: 10M}}
