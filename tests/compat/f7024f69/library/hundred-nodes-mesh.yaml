# Nodes learn about dead nodes through gossip. The more nodes there are, the longer a node is only suspected before the
# others drop it. News from a living node reaches all others within a second.
name: hundred-nodes-mesh
about: A hundred nodes share a published port. First a worker dies, then a container. The load balancers learn about the container much sooner.
seed: 17
cluster:
  managers:
    - { name: m1, availability: drain }
    - { name: m2, availability: drain }
    - { name: m3, availability: drain }
  workers: 97
timeline:
  - { at: 0s, docker: "service create --detach --name edge --replicas 97 --publish 8080:80 app:1" }
  - { at: 5s, traffic: { name: users, to: "edge:8080", through: [ worker-1 ], rate: 400/s, for: 55s } }
  - { at: 10s, fault: { crash: worker-7 } }
  - { at: 50s, fault: { kill_task: edge.50 } }
until: 62s
expect:
  - { at: 9s, node: worker-97, running: 1 }
  - { over: [ 5s, 10s ], traffic: users, failed: 0 }
  - { over: [ 10s, 18s ], traffic: users, black_hole: { min: 10 }, because: "With ten nodes, this would end after 5 to 8 s." }
  - { over: [ 25s, 50s ], traffic: users, failed: 0, because: "After a probe and a suspicion of about 8 s, the node is dropped 10 to 13 s after the crash." }
  - { between: [ 19s, 26.7s ], node: worker-7, status: Down, because: "Heartbeats do not depend on the number of nodes." }
  - { over: [ 50s, 52s ], traffic: users, failed: { max: 10 }, because: "Its own node tells the others within a second." }
  - { over: [ 52s, 60s ], traffic: users, failed: 0 }
