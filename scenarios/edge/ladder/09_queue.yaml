# yaml-language-server: $schema=../../napkin.schema.json
# Photos wait in a queue, and workers resize them. The users do not wait for it.
napkin: 1
extends: 08_data_centres.yaml
name: Queue
about: Workers resize the photos later, and the web servers have time for pages.

params: {load: 4200/s}

components:
  web:
    on:
      post:
        - {call: sessions.get, key: user}
        - {work: {exponential: 4ms}}
        - {call: rows.write}
        - {call: photos.publish, timeout: 100ms, otherwise: [{work: 40ms}]}     # without the queue
  photos:
    kind: queue
    consumers: [{call: workers.resize, workers: 32, in_order: false}]
  workers: {kind: service, replicas: 8, cores: 2, on: {resize: [{work: 40ms}]}}

claims:
  - {says: the workers resize the photos, from: "our estimate: 4200/s x 5% x 40 ms on 16 cores",
     measure: utilisation(workers), value: 52.5%, within: 15%}

fails_without:
  the queue: ['components.web.on.post[3]={work: 40ms}']

questions:
  - ask: Why is this rung needed?
    answer: At 4,200/s, the web servers are too slow if they resize the photos themselves.
    runs:
      - of: 08_data_centres.yaml
        set: [params.load=4200/s]
        shows: {p99(page): 257ms}
      - set: [params.load=4200/s]
        shows: {p99(page): 117ms}
