napkin: 1
name: x
regions: {here: {same_zone: {latency: 0s}}}
components:
  users: {kind: clients, population: 10, think_time: 0s, calls: a.get}
  a: {kind: service, cores: 4, bandwidth: 100000Gbps, on: {get: [{work: 0s}]}}
run: {duration: 60s, budget: {instant: 20k, pending: 20k, events: 3M, memory: 1GiB}}
