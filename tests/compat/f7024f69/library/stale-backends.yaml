# The routing mesh learns through gossip, not from the managers, and the delay depends on the kind of failure.
name: stale-backends
about: Requests can go to a dead task for up to several seconds, depending on how it ended.
seed: 35
cluster:
  managers: [ { name: n1 } ]
  workers: [ { name: n2 }, { name: n3 }, { name: n4 }, { name: n5 }, { name: n6 }, { name: n7 }, { name: n8 }, { name: n9 }, { name: n10 } ]
  # Ties decide what the faults hit. With other ties, n5 can be empty, or a killed task can be on n1, which knows at once.
  settings: { ties: by-id }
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
  - { over: [ 20s, 60s ], traffic: users, failed: 0, because: "A stopped task leaves the load balancers first." }
  - { over: [ 60s, 66s ], traffic: users, failed: { min: 1, max: 20 }, reset: 0, because: "One of nine requests fails until all nodes know about the end, after some tenths of a second. The first are refused." }
  - { over: [ 66s, 120s ], traffic: users, failed: 0 }
  - { over: [ 120s, 129s ], traffic: users, black_hole: { min: 90, max: 190 }, because: "One of nine requests fails until the node is considered dead, after 5 to 8 seconds." }
  - { over: [ 129s, 245s ], traffic: users, failed: 0 }
  - { over: [ 245s, 277s ], traffic: users, black_hole: { min: 1, max: 740 }, because: "Without datagrams, the news has to wait up to 30 s for the next full exchange." }
  - { over: [ 277s, 300s ], traffic: users, failed: 0 }
