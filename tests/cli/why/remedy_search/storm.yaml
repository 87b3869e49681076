# Reconnecting clients keep a site overloaded after a restart.
napkin: 1
name: Reconnects keep the website down
components:
  viewers: {kind: clients, users: 2k, arrivals: {poisson: 20/s}, calls: site.page, timeout: 5s}
  chat:
    kind: push_service
    users: 2k
    connected: 2k
    deliver: viewers.deliver
    reconnect_after: {uniform: {low: 500ms, high: 3s}}
    handshake: [{call: site.auth, timeout: 2s}]
    client: {retry: {backoff: fixed, base: 3s, jitter: full, retries: 1000}}
  site:
    kind: service
    cores: 100
    on:
      auth: [{work: {exponential: 300ms}}]
      page: [{work: {exponential: 300ms}}]
timeline: [{at: 10s, kill: "chat[0]", for: 2s}]
run: {duration: 120s}
expect: ["error_rate(page, after 70s) < 1%"]
