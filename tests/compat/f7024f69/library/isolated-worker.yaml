# "Down" means that the managers receive no heartbeats, not that the node has stopped. A program that must only run once
# needs its own lock.
# CLU-036, CLU-037
name: isolated-worker
about: A worker is cut off. A few seconds have no effect; after a minute, its task runs twice until the link is repaired.
seed: 4
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 60s, fault: { cut: [ worker2, default ], for: 8s } }
  - { at: 110s, traffic: { name: near, to: "web:8080", through: [ worker2 ], rate: 30/s, for: 65s } }
  - { at: 110s, traffic: { name: far, to: "web:8080", through: [ master ], rate: 30/s, for: 65s } }
  - { at: 120s, fault: { cut: [ worker2, default ], for: 60s } }
  # The same again, but only port 2377 is blocked: gossip and packets between containers still pass.
  - { at: 250s, docker: "service create --name api --replicas 3 --publish 9090:80 nginx" }
  - { at: 300s, fault: { block: [ worker2, default ], port: 2377 } }
  - { at: 340s, traffic: { name: mixed, to: "api:9090", through: [ master ], rate: 30/s, for: 20s } }
until: 380s
expect:
  - { at: 59s, node: worker2, running: 1 }
  # With a cut of ten seconds, the result would depend on the time of the last heartbeat before it.
  - { always: [ 1s, 119s ], service: web, replicas: 3/3, because: "A short interruption has no effect." }
  - { always: [ 60s, 119s ], node: worker2, status: Ready }
  - { between: [ 128s, 137s ], node: worker2, status: Down }
  - { between: [ 134.4s, 142.3s ], service: web, running: 3, replicas: 4/3, because: "The replacement runs elsewhere while the isolated container continues: one slot has two copies." }
  - { at: 180s, service: web, replicas: 4/3 }
  - { over: [ 110s, 119s ], traffic: near, failed: 0 }
  - { over: [ 120s, 129s ], traffic: near, black_hole: { min: 40 }, because: "Two of three backends are unreachable until gossip drops them." }
  - { over: [ 120s, 129s ], traffic: far, black_hole: { min: 15, max: 55 } }
  - over: [ 134s, 175s ]
    traffic: near
    failed: 0
    because: "Clients that can reach the worker get answers from the old copy, although the node is Down."
  - { over: [ 134s, 175s ], traffic: far, failed: 0 }
  - { by: 192s, node: worker2, status: Ready, running: 0 }
  - { between: [ 180s, 197s ], service: web, replicas: 3/3, because: "It receives its complete list of tasks and stops the containers that are not on it." }
  - { at: 299s, task: api.1, state: Running }
  - { between: [ 309s, 316.6s ], node: worker2, status: Down }
  - { between: [ 314.4s, 322.3s ], service: api, running: 3, replicas: 4/3 }
  - over: [ 340s, 360s ]
    traffic: mixed
    failed: 0
    because: "The worker still announces the old copy to all nodes, so it keeps getting requests."
  - { at: 360s, traffic: mixed, tasks: 4 }
