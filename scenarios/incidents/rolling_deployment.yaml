# yaml-language-server: $schema=../napkin.schema.json
# After Zalando, 2018: https://github.com/zalando/skipper/issues/652
# During each deployment, some requests got an error. A pod finished its requests and stopped at once, but the proxy kept
# its address for 3 s. The remedy: the pod goes on serving until the proxy has learned that it is gone.
# From the report: the 3 s. Invented: the load, the number of pods and their start-up.
napkin: 1
name: A deployment stops pods that still get requests
about: Each old pod refuses its share of the requests until the proxy learns that it has stopped. After Zalando, 2018.

components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: front.page}
  front: {kind: balancer, to: [web.page], learns_after: 3s, eject_for: 0s, next_server: false}
  web:
    kind: service
    replicas: 4
    start_up: 5s
    pre_stop: 0s
    on: {page: [{work: {exponential: 5ms}}]}

run: {seed: 1, duration: 60s}

timeline:
  - {at: 10s, do: web.roll, with: {surge: 1, unavailable: 0}}

expect:
  - failed(page, 0s..10s) == 0
  - error_rate(page, 18s..21s) > 15%   # the first old pod is one of five addresses
  - failed(page) > 0                   # 4 pods × 3 s × 200/s / 5 = 480

questions:
  - ask: Does it help if a pod serves for 5 s more?
    answer: Yes. The proxy has learned by then, and no request fails.
    runs:
      - set: [web.pre_stop=5s]
        shows: {failed(page): 0}
  - ask: Does it help if the proxy tries the next pod after a refused connection?
    answer: Yes. The refused request has not run, so it is safe to send it again.
    runs:
      - set: [front.next_server=true]
        shows: {failed(page): 0}
