# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: rate_limiter
name: One server

entry: gate                                         # the component that receives the requests
components:
  gate:
    kind: service
    cores: 1
    holds: {buckets: {kind: limits, limit: 10}}     # in the memory of the server
    on:
      allow: [{call: buckets.take, on: {rate_limited: [{return: rate_limited}]}}]
