# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: notifications
name: One server

entry: api                                          # the component that receives the requests
components:
  api:
    kind: service
    cores: 1
    on:
      notify:
        - {respond: ok}                             # the next step runs in the background
        - {call: provider.send, retry: {retries: 3}}
