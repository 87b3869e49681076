# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: key_value
name: Reference design

entry: api
components:
  api:
    kind: service
    replicas: 3
    cores: 1
    on:
      put: [{call: values.put}]
      get:
        - {call: values.get, as: found, not_found: [{return: not_found}]}
        - {return: ok, value: found}
  # Each read meets each write at one server or more, because r + w is above n.
  values: {kind: key_value, nodes: 6, n: 3, r: 2, w: 2, cores: 2}
