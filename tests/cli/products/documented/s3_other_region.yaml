napkin: 1
name: S3, new objects are read in another region
about: A copy takes seconds to minutes, and the other bucket answers 404 until then. The reader then fails.
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  writers: {kind: clients, region: east, users: 20, arrivals: {constant: 200/s}, calls: files.put}
  readers: {kind: clients, region: west, users: 20, arrivals: {constant: 10/s}, calls: web.page}
  web: {kind: service, region: west, on: {page: [{call: files.get, not_found: [{fail: unavailable}]}]}}
  files: {kind: object_store, like: s3, regions: [east, west]}
run: {seed: 1, duration: 3min}
timeline: [{at: 1s, kill: writers}]
expect: ["failed(page, 1s..3s) >= 10", "failed(page, after 2min) == 0"]
