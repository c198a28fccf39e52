name: single-replica-update
about: With one replica, the default update causes an outage for as long as a stop and a start take. Start-first avoids it.
seed: 32
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name one --publish 8081:80 web:1" }
  - { at: 0s, docker: "service create --name first --publish 8082:80 --update-order start-first web:1" }
  - { at: 20s, traffic: { name: of-one, to: "one:8081", through: [ master, worker1, worker2 ], rate: 100/s, for: 30s } }
  - { at: 20s, traffic: { name: of-first, to: "first:8082", through: [ master, worker1, worker2 ], rate: 100/s, for: 30s } }
  - { at: 30s, docker: "service update --image web:2 one" }
  - { at: 30s, docker: "service update --image web:2 first" }
until: 60s
expect:
  - { over: [ 20s, 30s ], traffic: of-one, failed: 0 }
  - over: [ 30s, 50s ]
    traffic: of-one
    refused: { min: 240, max: 300 }
    because: "The old task leaves the load balancers, waits two seconds and stops; only then does the new one start."
  - { over: [ 40s, 50s ], traffic: of-one, failed: 0 }
  - { at: 60s, traffic: of-first, failed: 0, because: "The new task answers before the old one stops." }
