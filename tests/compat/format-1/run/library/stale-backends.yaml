# The mesh learns from gossip, not from the manager, and each kind of death has its own delay.
name: stale-backends
about: How long requests go to something that is gone depends on how it went, from not at all to several seconds.
seed: 35
cluster:
  managers: [ { name: n1 } ]
  workers: [ { name: n2 }, { name: n3 }, { name: n4 }, { name: n5 }, { name: n6 }, { name: n7 }, { name: n8 }, { name: n9 }, { name: n10 } ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 10 --publish 8080:80 nginx" }
  - { at: 20s, traffic: { name: users, to: "web:8080", through: [ n1 ], rate: 200/s, timeout: 1s, for: 280s } }
  - { at: 30s, docker: "service scale --detach web=9" }
  - { at: 60s, fault: { kill_task: web.3 } }
  - { at: 120s, fault: { crash: n5 } }
  - { at: 240s, fault: { gossip_loss: [ n1, all ], rate: 100%, for: 50s } }
  - { at: 245s, fault: { kill_task: web.7 } }
until: 330s
expect:
  - { over: [ 20s, 60s ], traffic: users, failed: 0, because: "A task that is stopped leaves the load balancers first." }
  - { over: [ 60s, 66s ], traffic: users, black_hole: { min: 1, max: 20 }, refused: 0, reset: 0, because: "One of nine, until the removal has come round: some tenths of a second." }
  - { over: [ 66s, 120s ], traffic: users, failed: 0 }
  - { over: [ 120s, 129s ], traffic: users, black_hole: { min: 100, max: 190 }, because: "One of nine, until the node is taken for dead: 5 to 8 seconds." }
  - { over: [ 129s, 245s ], traffic: users, failed: 0 }
  - { over: [ 245s, 277s ], traffic: users, black_hole: { min: 1, max: 740 }, because: "Without datagrams the news waits for the next exchange, up to 30 s." }
  - { over: [ 277s, 300s ], traffic: users, failed: 0 }
