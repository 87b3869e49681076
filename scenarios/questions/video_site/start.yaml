# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: video_site
name: One server

entry: web                                          # the component that receives the requests
components:
  web:
    kind: service
    cores: 1
    holds: {ready: {kind: members}}                 # in the memory of the server
    on:
      upload:                                       # the author waits for one part after the other
        - {for_each: 10, steps: [{call: encoder.encode, value: item, timeout: 2s}]}
        - {call: cdn.release}
        - {call: ready.add}
      watch: [{call: ready.contains, not_found: [{return: not_found}]}]
      tick: [{return: ok}]
