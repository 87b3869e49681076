# yaml-language-server: $schema=../napkin.schema.json
# A key-value store over two regions grows from six to ten nodes, while the line between the regions is cut. Who decides
# which nodes own a key?
#
#   group    three servers, which agree by Raft. Each step of the change waits until all nodes know the last one
#   gossip   each node for itself. Once per second, it exchanges its list of members with one other node
#
# The stores start empty, so a new node need not wait for old rows from the other region.
# With gossip, each region learns only of the two nodes that joined there. Now the regions have different rings. A key
# can have most of its owners on either side, so both accept its writes, and reads on one side miss those of the other.
# A quorum promises something only if all nodes agree on the owners.
#
# The control group starts the change, and ends it when the line is back. Until then, a write also waits for the next
# owners of its key, so more of them fail.
#
# Source: DeCandia et al., "Dynamo", SOSP 2007, sections 4.8.1 and 4.9, on gossip. Rule of thumb: r + w > n.
napkin: 1
name: Changes of a ring
about: Nodes join during a partition. A control group keeps the promise of quorums, gossip breaks it for many keys.

regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 35ms}]

components:
  users:
    kind: clients
    regions: [east, west]
    arrivals: {poisson: 500/s}
    requests:
      - {call: group.get, as: read_group, share: 25%}
      - {call: group.put, as: write_group, share: 25%}
      - {call: gossip.get, as: read_gossip, share: 25%}
      - {call: gossip.put, as: write_gossip, share: 25%}
    key: {uniform: {low: 0, high: 999}}
  group: {kind: key_value, regions: {east: 3, west: 3}, rows: 0}
  gossip: {kind: key_value, regions: {east: 3, west: 3}, rows: 0, topology: gossip}

run: {seed: 1, duration: 90s}

timeline:
  - {at: 20s, partition: [east, west], for: 30s}
  - {at: 25s, add: {to: group, nodes: 4}}
  - {at: 25s, add: {to: gossip, nodes: 4}}

expect:
  - violations(group) == 0
  - lost(group) == 0

claims:
  - {says: reads see the last write as r + w > n, from: rule of thumb, measure: current(group), value: 100%}
  - {says: this holds only while all nodes agree on the owners, from: our claim, measure: violations(gossip),
     is: at_least, value: 100}

fails_without:
  the control group: [components.group.topology=gossip]

questions:
  - ask: Is it the fault of the partition alone?
    answer: 'No: while all nodes agree on the owners, the quorums keep their promise.'
    runs:
      - set: ['timeline=[{at: 20s, partition: [east, west], for: 30s}]']
        shows: {violations(gossip): 0}
  - ask: Is gossip good enough without a partition?
    answer: The rings differ for some seconds, and some reads still miss a write.
    runs:
      - set: ['timeline=[{at: 25s, add: {to: group, nodes: 4}}, {at: 25s, add: {to: gossip, nodes: 4}}]']
        shows: {violations(group): 0, violations(gossip): 5.6}
  - ask: What does the control group cost?
    answer: During the partition, it is consistent, not available.
    runs:
      - set: ['expect=["error_rate(write_group, 25s..50s) < 1%", "error_rate(write_gossip, 25s..50s) < 1%"]']
        shows: {"error_rate(write_group, 25s..50s)": 65.4%, "error_rate(write_gossip, 25s..50s)": 29.1%}
