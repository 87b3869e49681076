# Warnings for the limitations in docs/models/client.md. docs/reference/product_files.md has the format.
gaps:
  - what: A client keeps its view when its host restarts, whereas a real new process would meet the silent server again.
    kinds: [service, balancer]
    when: [came_back and callee_hung, came_back and callee_unreachable]
    worsens: [outage]
    by: 2x
    one_server: true
    effect: a real caller that restarts no longer knows which server has stopped answering, and waits for that one again
    name: restarted_caller
