# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: shortener
name: One server

entry: web                                          # the component that receives the requests
components:
  web:
    kind: service
    cores: 1
    holds:                                          # in the memory of the server
      numbers: {kind: tickets}
      links: {kind: cache}
    on:
      create:
        - {call: numbers.next, as: code}
        - {call: links.put, key: code, value: key}
        - {return: ok, value: code}
      open:
        - {call: links.get, as: url, not_found: [{return: not_found}]}
        - {return: ok, value: url}
