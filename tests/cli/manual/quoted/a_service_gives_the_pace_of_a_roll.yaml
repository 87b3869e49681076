# napkin help service, surge: "for each roll that has no surge of its own"; unavailable: "for each roll that has no unavailable of its own".
# napkin help timeline, roll: surge is the "further replicas that may exist", and unavailable the "replicas that may be missing".
# So two of the four replicas start from 5 s to 15 s, and the other two from 15 s to 25 s.
napkin: 1
name: A deployment in two halves
components:
  users: {kind: clients, arrivals: {constant: 2/s}, calls: web.get}
  web: {kind: service, replicas: 4, surge: 0, unavailable: 2, start_up: 10s, on: {get: [{work: 1ms}]}}
run: {duration: 35s}
timeline:
  - {at: 5s, do: web.roll}
expect:
  - instances(web, 10s..12s) == 2
  - instances(web, 20s..22s) == 2
  - instances(web, 30s..32s) == 4
