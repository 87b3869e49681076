# yaml-language-server: $schema=../../napkin.schema.json
# Images come from a content delivery network (CDN): a cache in the region of the users. The web
# servers only send those that it does not have.
napkin: 1
extends: 05_cache.yaml
name: Content delivery network
about: Images come from a cache near the users, without the long way.

params: {load: 1550/s}

components:
  users:
    requests:
      - {call: cdn.get, share: 60%, as: image}
      - {call: front.page, share: 35%}
      - {call: front.post, share: 5%}
  cdn: {kind: cache, region: abroad, replicas: 2, capacity: 2k, behind: {call: front.image}}

claims:
  - {says: most images do not travel 35 ms, from: "our estimate: twice 250 us, and 100 kB at 10 Gbps",
     measure: p50(image), value: 600us, within: 5%}

fails_without:
  the copies near the users: [components.cdn.capacity=1]

questions:
  - ask: Why is this rung needed?
    answer: At 1,550/s, they cannot send all images.
    runs:
      - of: 05_cache.yaml
        set: [params.load=1550/s]
        shows: {p99(page): 327ms}
      - set: [params.load=1550/s]
        shows: {p99(page): 157ms}
