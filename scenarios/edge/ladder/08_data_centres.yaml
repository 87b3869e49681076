# yaml-language-server: $schema=../../napkin.schema.json
# The servers are spread over three data centres of a city, 2 ms apart. This does not raise the limit.
# Why three? Two of three copies are a majority. With two data centres, one of them has no majority.
napkin: 1
extends: 07_stateless.yaml
name: Several data centres
about: The site survives the loss of a data centre.

regions: {home: {zones: 3}}

components:
  users: {retry: {retries: 6}}            # until they find a balancer that is up
  front: {replicas: 3}
  rows: {replicas: 6}                     # two in each data centre

claims:
  - {says: a majority of three data centres costs a message to another one and its reply, from: "our estimate: 2 x 2 ms",
     measure: mean(sessions.get), is: at_least, value: 4ms}

fails_without:
  the other data centres: [regions.home.zones=1, 'timeline=[{at: 10s, kill: "home.zone[0]"}]']

questions:
  - ask: Why is this rung needed?
    answer: It is for the day on which a data centre fails, here at 10 s of 20.
    runs:
      - of: 07_stateless.yaml
        set: ['timeline=[{at: 10s, kill: "home.zone[0]"}]']
        shows: {error_rate(page): 64.4%}
      - set: ['timeline=[{at: 10s, kill: "home.zone[0]"}]']
        shows: {error_rate(page): 1.93%}
