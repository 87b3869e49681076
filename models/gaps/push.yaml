# Warnings for the limitations in docs/models/push.md. docs/reference/product_files.md has the format.
gaps:
  - what: >-
      Finding the server of a user is free, and also works during a partition. A real system needs a directory, which
      has a load and can fail; write it as a call to a cache or a store.
    kinds: [push_service]
    when: [rate > 100k/s]
    hides_limit: true
    worsens: [capacity]
    effect: "a real system must look up each user's server, and this run needs {value} of such lookups"
    depends_on: the design of the directory
  - what: An open connection needs no CPU time for heartbeats, and a server has no limit on their number.
    kinds: [push_service]
    when: [connections > 1M]
    hides_limit: true
    worsens: [capacity]
    effect: "a real server may not hold the {value} connections that one has in this run"
    depends_on: the limits of the real server
  - what: >-
      The send buffer of a connection has no limit here. A real server must block, drop messages or close the connection
      when a device reads too slowly: write `send_buffer`, and stall devices with `stalled_devices`.
    kinds: [push_service]
    when: [slow_device and without send_buffer, callee_hung]
    worsens: [dropped, connections]
    effect: a real server must block, drop messages or disconnect a device that reads too slowly
    name: send_buffer
    remedy: write send_buffer
  - what: >-
      Devices know the list of servers and their numbers of connections, as if an ideal balancer stood in front. A real
      one may send them to a hung server for longer: name it in `through`.
    kinds: [push_service]
    when: [hung and without through]
    worsens: [outage]
    by: 10s
    one_server: true
    effect: a real balancer can keep sending devices to a hung server for longer
    depends_on: the balancer in front
  - what: >-
      `mobile_push` has no capacity limit and no quota, and delivers nothing to a device.
    kinds: [mobile_push]
    when: [rate > 10k/s]
    hides_limit: true
    worsens: [capacity]
    effect: "a real push provider has quotas, and this run sends it {value}"
    depends_on: the provider and its quota
