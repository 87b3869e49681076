# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: key_value
name: One server

entry: api                                          # the component that receives the requests
components:
  api:
    kind: service
    cores: 1
    holds: {values: {kind: cache}}                  # in the memory of the server
    on:
      put: [{call: values.put}]
      get:
        - {call: values.get, as: found, not_found: [{return: not_found}]}
        - {return: ok, value: found}
