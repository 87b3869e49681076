# yaml-language-server: $schema=../../napkin.schema.json
# Each phone that is online keeps a connection to a push server, which it opens through the name. A
# push for a user of another region is passed on to that region.
#
# When a region dies, its users connect again, spread over 10 s so that they do not all come at once.
# Each phone then asks for the messages that it has missed.
napkin: 1
name: Push servers

params: {servers: 1, online: 100k}

components:
  sockets:
    kind: push_service
    regions: {east: "{2 * servers}", west: "{2 * servers}", south: "{2 * servers}"}
    cores: 1
    users: "{online}"
    connected: "{online}"
    deliver: users.phones.wake
    on_connect: users.phones.wake
    reconnect_after: {uniform: {low: 3s, high: 13s}}
    client: {check: {every: 1s}}                    # heartbeats: a silent server is noticed after three
