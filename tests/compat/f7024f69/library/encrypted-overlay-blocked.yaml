# An encrypted network does not use TCP or UDP between nodes, but IP protocol 50 (ESP). A firewall that only opens the three
# ports of the swarm breaks it, and nothing else.
name: encrypted-overlay-blocked
about: A firewall drops ESP. Requests over the encrypted network time out between nodes, while those over a plain network are answered.
cluster: { managers: [ m1 ], workers: [ w1 ] }
timeline:
  - at: 0s
    docker:
      - network create --driver overlay --opt encrypted secure
      - network create --driver overlay plain
      - service create --name db --network secure --constraint node.hostname==w1 db
      - service create --name cache --network plain --constraint node.hostname==w1 cache
      - service create --name app --network secure --network plain --constraint node.hostname==m1 app
  - { at: 10s, traffic: { name: to-db, from: app, to: "db:5432", rate: 5/s, for: 60s } }
  - { at: 10s, traffic: { name: to-cache, from: app, to: "cache:6379", rate: 5/s, for: 60s } }
  - { at: 20s, fault: { block: [ m1, w1 ], port: esp, for: 30s } }
until: 90s
expect:
  - { over: [ 10s, 20s ], traffic: to-db, failed: 0 }
  - { over: [ 20s, 40s ], traffic: to-db, ok: 0, black_hole: 100 }
  - { over: [ 50s, 70s ], traffic: to-db, failed: 0 }
  - { at: 90s, traffic: to-cache, failed: 0, because: "Its packets go to port 4789." }
