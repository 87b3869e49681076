# Facts that the traces lack. Replace each "unknown", and pass this file to
# napkin init with --facts. The recorded time is 1.22s, from 946684800 to
# 946684801 in seconds since 1970.
#
# cpu_seconds  The CPU time of all replicas in the recorded time. Or pass the
#              answer of Prometheus to a range query for the plain counter
#              container_cpu_usage_seconds_total. Linux: the change
#              of usage_usec in the container's cpu.stat, or of ps -o cputime.
#              Best of all, let that query cover two or more loads, and include
#              the counter of requests, such as http_requests_total.
# threads      The threads or worker processes of a replica that run requests;
#              see the settings of the server. 1 for an event loop, and none if
#              each request gets its own. With several event loops, also write
#              blocking: false.
# cores        The CPU limit of a replica; without a limit, the result of nproc.
# replicas     At the time of the traces: kubectl get pods, docker compose ps.
# pools        The connections of a replica to each database; see the settings
#              of the client library (max, maximumPoolSize). none: no limit.
# workers      The messages that a replica works on at once; see the settings of
#              the consumer (concurrency, prefetch).
# places       Optional: the requests that can be in its waits at once: 1 for a
#              lock, the workers of a callee, or none.
# ttl, keys    Optional, for a cache: the time to live of its objects, and the
#              number of different keys that requests can have.
#
# A component that cannot be the limit needs only unlimited: true. Components
# that share cores get machine: box, and the file gets machines: {box: CORES}.

# The share of the requests that are traced, such as 100%: see
# OTEL_TRACES_SAMPLER_ARG and the collector. Or write load: 250/s instead.
sampling: unknown
# Optional: the highest p99 that you accept, such as 100ms.
latency_limit: unknown
components:
  web:
    cpu_seconds: unknown
    threads: unknown
    cores: unknown
    # replicas: 2 (instances in the traces)
  rows:
    cpu_seconds: unknown
    threads: unknown
    cores: unknown
    # replicas: 1 (instances in the traces)
