# yaml-language-server: $schema=../../napkin.schema.json
# One name leads to the balancers and to the push servers of the nearest region that is alive.
#
# The name server belongs to no region. It notices a dead one after three failed checks, and each
# resolver asks again within 5 s. So users lose a region for 8 s at most.
napkin: 1
name: DNS and balancers

params: {servers: 1}

components:
  names: {kind: dns, to: [front, push.sockets], ttl: 5s, check: {every: 1s}, resolvers: "{100 * servers}"}
  front:
    kind: balancer
    regions: {east: "{2 * servers}", west: "{2 * servers}", south: "{2 * servers}"}
    cores: 1
    cost: 200us                                     # mostly encryption
    to: [web.api.send, web.api.send_photo, web.api.inbox, web.api.text]
    balance: power_of_two_choices
