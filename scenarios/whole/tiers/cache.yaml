# yaml-language-server: $schema=../../napkin.schema.json
# Each message needs a profile, and a few profiles get most reads. A cache in each region keeps them
# away from the database, whose primaries may be in another region.
#
# The caches are warm at the start. A region that returns from an outage has empty ones.
napkin: 1
name: Caches

params: {servers: 1, contacts: 1M}

components:
  profiles:
    kind: cache
    regions: {east: "{servers}", west: "{servers}", south: "{servers}"}
    cores: 1
    memory: 1GB
    warm: {objects: "{contacts / 100}"}
    behind: {call: sql.inboxes.read_profiles}
    lease: 1s                                       # one read of the database for each missing profile
