# "What is not" in docs/models/client.md. docs/reference/product_files.md has the format.
gaps:
  - what: A client keeps its view when its host restarts. A new process would meet the silent server again.
    kinds: [service, balancer]
    when: [came_back and callee_hung, came_back and callee_unreachable]
  - what: A client without requests sends no probes. Its first request starts its checks.
    harmless: So it finds a dead server later than a real one.
  - what: >-
      `cancels` notices only the timeout of a caller, not its crash.
    harmless: So the servers do more work than real ones.
  - what: A client of another region chooses its server when the request arrives there, and learns of a refusal there.
    harmless: A balancer in that region does the same.
