# The commands of checks are not carried out, but the story says that these could not pass.
name: check-commands
cluster: { managers: [ m1 ], workers: 0, settings: { ties: by-id } }
timeline:
  - at: 0s
    docker: "stack deploy -c - pair"
    input: |
      services:
        a: { image: "app:1", healthcheck: { test: "curl -f http://b/health || exit 1", interval: 5s } }
        b: { image: "app:1", healthcheck: { test: [ CMD, wget, -q, "pair_a:80" ], interval: 5s } }
        self: { image: "app:1", healthcheck: { test: "nslookup self", interval: 5s } }
        own: { image: "app:1", hostname: own, healthcheck: { test: "curl own", interval: 5s } }
        c: { image: "app:1" }
        d: { image: "app:1", healthcheck: { test: "curl c", interval: 5s } }
until: 10s
