# yaml-language-server: $schema=../../napkin.schema.json
# The web servers keep no state, so any of them serves any user, and an autoscaler can add more.
#
# A message is acknowledged only when three tiers have it: its text, then its id in the inbox of the
# reader, then the order to wake the reader. All three steps may be repeated without harm.
napkin: 1
name: Stateless tier

params: {servers: 1, contacts: 1M}

components:
  api:
    kind: service
    regions: {east: "{2 * servers}", west: "{2 * servers}", south: "{2 * servers}"}
    on:
      send:
        - {call: store.texts.put, key: value, value: 0}
        - steps: &post
            - {work: {exponential: 10ms}}
            - {call: cache.profiles.get, key: {zipf: {n: "{contacts}", s: 1.2}}}
            - {call: sql.inboxes.write}
            - {call: queue.outbox.publish, user: key}
      send_photo:
        - {call: store.texts.put, key: value, value: 1}
        - steps: *post
      inbox:
        - {work: {exponential: 4ms}}
        - {call: sql.inboxes.scan, key: user, first: 50, as: ids}
        - {return: ok, value: ids}
      text:
        - {work: {exponential: 4ms}}
        - {call: store.texts.get, as: text, not_found: [{fail: unavailable}]}
        - {return: ok, value: text, bytes: 200B}
  scaler:
    kind: controller
    regions: [east, west, south]
    every: 2s
    watch: utilisation(api)
    keep: 40%
    change: api.replicas
    from: "{2 * servers}"
    to: "{10 * servers}"
    takes: 2s
