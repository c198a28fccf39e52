# moby#27425
name: encrypted-network-needs-esp
about: A firewall lets all TCP and UDP through, but no other protocol. Services on an encrypted network only reach each other across nodes once it allows all traffic.
cluster: { managers: [ node1 ], workers: [ node2 ] }
timeline:
  - { at: 0s, fault: { block: [ node1, node2 ], port: esp } }
  - at: 1s
    docker:
      - network create --driver overlay --subnet 10.0.9.0/24 --opt encrypted secure
      - service create --name db --network secure --constraint node.hostname==node1 shop/db
      - service create --name app --network secure --constraint node.hostname==node2 app
  - { at: 20s, traffic: { name: queries, from: app, to: "db:3306", rate: 2/s, for: 60s } }
  - { at: 50s, fault: { heal: [ node1, node2 ] } }
until: 100s
expect:
  - { at: 19s, service: db, running: 1, because: "The swarm itself sees nothing wrong." }
  - { over: [ 20s, 40s ], traffic: queries, ok: 0, black_hole: 40, unresolved: 0 }
  - { over: [ 50s, 80s ], traffic: queries, ok: 60, failed: 0 }
