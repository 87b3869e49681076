title: nginx 1.22
kind: balancer
about: >-
  nginx as a reverse proxy with an upstream group. It has no active checks. After a failed connection or a timeout, it
  ejects the server and sends the request to the next one. Name the POST requests in retry.not_idempotent.
images: [nginx, openresty]
lacks: [check]
checked_by: scenarios/drills/nginx_*.yaml
values:
  - key: balance
    value: weighted
    basis: documented
    source: "nginx source, ngx_http_upstream_round_robin.c"
    note: With equal weights this is round robin. least_conn is least_connections.
  - key: timeout
    value: 60s
    setting: proxy_read_timeout
    basis: documented
    source: "nginx source, defaults of the upstream modules"
  - key: cancels
    value: true
    setting: proxy_ignore_client_abort
    basis: documented
    source: "nginx source, defaults of the upstream modules"
  - key: requests
    value: 1024
    setting: worker_connections
    basis: assumed
    source: "nginx source, ngx_event.c"
    note: >-
      A worker process has 512 connections, and a request needs two. The value is for four workers. worker_processes
      changes only this limit, and not cores.
  - key: retry.after
    value: [refused, reset, time_out]
    setting: proxy_next_upstream
    basis: measured
    source: scenarios/drills/nginx_pause_get.yaml
    note: The failure unavailable stands for each of HTTP 500, 502, 503 and 504.
  - key: retry.to
    value: untried
    basis: documented
    source: "nginx source, ngx_http_upstream_round_robin.c"
  - key: retry.retries
    value: 10000
    setting: proxy_next_upstream_tries
    basis: documented
    source: "nginx source, defaults of the upstream modules"
    note: nginx tries all servers. Its setting also counts the first attempt.
  - key: eject_for
    value: 10s
    setting: fail_timeout
    basis: measured
    source: scenarios/drills/nginx_all_restart.yaml
  - key: eject.after
    value: [refused, reset, time_out]
    basis: measured
    source: scenarios/drills/nginx_all_stall.yaml
  - key: eject.failures
    value: 1
    setting: max_fails
    basis: measured
    source: scenarios/drills/nginx_pause_post.yaml
  - key: eject.count
    value: recent
    basis: documented
    source: "nginx source, ngx_http_upstream_round_robin.c"
  - key: eject.trial
    value: true
    basis: measured
    source: scenarios/drills/nginx_pause_post.yaml
  - key: eject.single
    value: false
    basis: documented
    source: "nginx source, ngx_http_upstream_round_robin.c"
  - key: eject.every
    value: 1s
    basis: documented
    source: "nginx source, ngx_http_upstream_round_robin.c"
    note: nginx compares whole seconds, so an ejection lasts up to 1 s longer than fail_timeout.
  - key: connect_timeout
    value: 60s
    setting: proxy_connect_timeout
    basis: documented
    source: nginx source, defaults of the upstream modules
  - key: keep_alive
    value: false
    setting: keepalive
    basis: assumed
    note: Each request opens a connection.
  - key: streams
    value: true
    basis: assumed
    note: proxy_read_timeout limits the pause between two reads, and not the whole transfer.
keeps:
  - keys: [quiet_timeout]
    why: proxy_read_timeout also closes a WebSocket that is quiet in both directions.
  - keys: [max_requests, queue_timeout, backups]
    why: By default, an instance has no limit of its own, and none is a backup.
  - keys: [counts_connecting]
    why: napkin assumes that a request counts as load from the choice of its server on.
  - keys: [next_server, retry.wait, retry.within, retry.at_once]
    why: A failed request goes to the next server at once, until all have been tried.
  - keys: [eject.at_most, eject.rounds, eject.longest, fail_open_below]
    why: All servers can be ejected, each time for fail_timeout. The answer is then HTTP 502.
  - keys: [check]
    why: Active checks need the commercial version.
  - keys: [learns_after]
    why: The delay depends on the tool that changes the list of servers.
  - keys: [client, avoided_for]
    why: The callers of a proxy belong to the application. Most HTTP clients try the next address of a name.
gaps:
  - what: >-
      A replica of the balancer has one view of its servers, whereas each nginx worker process has its own ejections
      unless the group has a zone. In nginx, a failure also lowers the weight of a server for a while.
    when: [ejected]
    behind: true
    worsens: [outage]
    by: 4x
    one_server: true
    effect: without a shared zone, each real nginx worker has to find a bad server by itself
  - what: max_conns limits a whole balancer, whereas nginx applies it to each worker unless the group has a zone.
    when: [busy_max_requests]
    worsens: [latency]
    by: 4x
    effect: without a shared zone, the real nginx allows max_conns per worker, so servers get more
settings:
  - {name: proxy_read_timeout, key: timeout, unit: s, example: 5s}
  - {name: proxy_connect_timeout, key: connect_timeout, unit: s, example: 2s}
  - {name: proxy_ignore_client_abort, key: cancels, means: {"on": "false", "off": "true"}, example: "on"}
  - {name: proxy_next_upstream_tries, key: retry.retries, plus: -1, means: {"0": keep}, example: 2}
  - {name: proxy_next_upstream_timeout, key: retry.within, unit: s, means: {"0": keep}, example: 10s}
  - {name: fail_timeout, key: eject_for, unit: s, means: {"0": 1ms}, example: 30s}
  - {name: max_fails, key: eject.failures, means: {"0": 1M}, example: 3}
  - {name: proxy_next_upstream, key: retry.after, words: true, example: error timeout http_503,
     means: {error: [refused, reset], timeout: [time_out], http_500: [unavailable], http_502: [unavailable],
             http_503: [overloaded, unavailable], http_504: [unavailable], http_429: [rate_limited],
             invalid_header: keep, non_idempotent: keep, "off": keep, "*": ignore}}
  - {name: proxy_next_upstream, key: retry.retries, words: true, means: {"off": "0", "*": keep}, example: "off"}
  - {name: proxy_next_upstream, key: retry.not_idempotent, when: retry.not_idempotent, words: true,
     means: {non_idempotent: [], "*": keep}, example: error non_idempotent}
  - {name: proxy_next_upstream, key: eject.after, implied: true, words: true, example: http_503,
     means: {http_503: [refused, reset, time_out, overloaded, unavailable],
             "http_50*": [refused, reset, time_out, unavailable],
             http_429: [refused, reset, time_out, rate_limited], "*": keep}}
  - {name: max_conns, key: max_requests,
     means: {"0": keep, "-*": ignore, "0.*": ignore, "*%": ignore, "*b": ignore, "#": value, "*": ignore},
     at_most: "1000000", example: 8}
  - {name: max_conns, key: queue_timeout, implied: true, means: {"0": keep, "#": 0s, "*": keep}, example: 8}
  - {name: worker_connections, key: requests, unless: worker_processes, example: 1024,
     means: {"0": ignore, "-*": ignore, "0.*": ignore, "*b": ignore, "#": "{4 * value / 2}", "*": ignore},
     at_most: "1000000"}
  - {name: worker_connections, means: {"0": ignore, "-*": ignore, "#": keep}, example: 1024}
  - {name: worker_processes, key: requests, at_most: "1000000", example: 2,
     means: {auto: "{(cores * each + 1) / 2}", "0": ignore, "-*": ignore, "0.*": ignore,
             "#": "{(value * each + 1) / 2}", "*": ignore},
     names: {cores: [cores, 4], each: [worker_connections, 512]}}
  - {name: least_conn, key: balance, means: {"true": least_connections, "false": keep}, example: true}
  - {name: ip_hash, key: balance, means: {"true": ip_hash, "false": keep}, example: true}
  - {name: hash, key: balance, example: $request_uri,
     means: {"*remote_addr*": ip_hash, "*consistent": consistent_hash, "null": keep, "*": url_hash}}
  - {name: random, key: balance, means: {"true": random, "two*": power_of_two_choices, "false": keep}, example: two}
  - {name: upstream.keepalive_timeout, key: idle_timeout, unit: s, example: 4s}
  - {name: keepalive, aliases: [upstream.keepalive], key: keep_alive, implied: true,
     means: {"0": keep, "#": "true", "*": ignore}, example: 32}
  - {name: keepalive, key: idle_timeout, implied: true, means: {"0": keep, "#": 60s, "*": keep}, example: 32}
  - {name: proxy_buffering, means: {"on": keep}, example: "off"}
not_modelled: [slow_start, limit_req, limit_conn, client_max_body_size, proxy_cache, proxy_cache_valid,
               proxy_cache_use_stale]
harmless: [proxy_send_timeout, keepalive_timeout, keepalive_requests, proxy_http_version, upstream.zone, sendfile,
           tcp_nodelay]
