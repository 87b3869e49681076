title: HAProxy 2.6
kind: balancer
about: >-
  HAProxy in HTTP mode, with check on each server. Only checks eject a server. A refused connection is tried again at the
  same server. For option redispatch, write retry: {to: other}.
images: [haproxy]
values:
  - key: balance
    value: weighted
    setting: balance roundrobin
    basis: measured
    source: scenarios/drills/haproxy_kill.yaml
    note: With equal weights this is round robin.
  - key: timeout
    value: 50s
    setting: timeout server
    basis: documented
    source: "haproxy.cfg of Debian 12"
  - key: eject_for
    value: 0s
    basis: measured
    source: scenarios/drills/haproxy_kill.yaml
  - key: retry.after
    value: [refused]
    setting: retry-on
    basis: documented
    source: "HAProxy 2.6 configuration manual, retry-on"
    note: empty-response is reset, and response-timeout is time_out.
  - key: retry.retries
    value: 3
    setting: retries
    basis: documented
    source: "HAProxy source, CONN_RETRIES"
  - key: retry.to
    value: same
    setting: option redispatch
    basis: documented
    source: "HAProxy 2.6 configuration manual, option redispatch"
    note: With the option, write other.
  - key: retry.wait
    value: 1s
    basis: documented
    source: "HAProxy 2.6 configuration manual, retries"
    note: If timeout connect is shorter, write its value.
  - key: check.every
    value: 2s
    setting: inter
    basis: documented
    source: "HAProxy 2.6 configuration manual, inter"
  - key: check.counted_from
    value: end
    basis: measured
    source: scenarios/drills/haproxy_pause.yaml
  - key: check.waits_a_period
    value: true
    basis: documented
    source: "HAProxy 2.6 configuration manual, timeout check"
    note: For timeout check, write check.timeout.
  - key: check.failures
    value: 3
    setting: fall
    basis: documented
    source: "HAProxy 2.6 configuration manual, fall"
  - key: check.successes
    value: 2
    setting: rise
    basis: documented
    source: "HAProxy 2.6 configuration manual, rise"
gaps:
  - what: >-
      A request to an unreachable host waits for timeout and counts as sent, so it is not repeated. For timeout connect,
      write connect_timeout.
    when: [isolate, partition]
    behind: true
  - what: A check without option httpchk only opens a connection, so a paused server passes it. Here it fails.
  - what: With other algorithms than roundrobin, option redispatch changes the server only for the last retry.
  - what: maxconn of a server with its queue, slowstart, fastinter, downinter, observe and backup servers are not modelled.
