# yaml-language-server: $schema=../../napkin.schema.json
# The inbox of a user is a sorted list of message ids. The user's id chooses the shard.
#
# Each shard has a server in each region. A write waits until a second region has it, so the loss of
# a region loses nothing. The control group, also in three regions, then promotes other servers.
napkin: 1
name: Sharded and replicated SQL

params: {servers: 1, contacts: 1M}

components:
  inboxes:
    kind: sql
    shards: "{4 * servers}"
    shard_by: jump                                  # a resharding moves only what it must
    regions: {east: 1, west: 1, south: 1}
    replication: semi_sync
    acknowledge_timeout: 10s
    fail_over_after: 2s
    tables:
      ids: {sorted: true, bytes: 16B}
      profiles: {rows: "{contacts}"}
