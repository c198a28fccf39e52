# Scheduling scales well; gossip (hundred-nodes-mesh) and updates take longer. All limits can be found in advance: the
# ingress network, for example, has 253 addresses for nodes and for tasks that publish a port, so this service cannot
# publish one.
name: hundred-nodes
about: A hundred nodes and a thousand tasks behave like a small cluster. Only the update takes long.
seed: 17
cluster:
  managers:
    - { name: m1, availability: drain, cpus: 8, memory: 16g }
    - { name: m2, availability: drain, cpus: 8, memory: 16g }
    - { name: m3, availability: drain, cpus: 8, memory: 16g }
  workers: 97
timeline:
  - { at: 1s, docker: "service create --detach --name big --replicas 970 app:1" }
  - { at: 60s, fault: { crash: worker-7 } }
  - { at: 120s, fault: { kill_task: big.1 } }
  - { at: 180s, docker: "service update --detach --update-parallelism 20 --update-delay 0s --image app:2 big" }
until: 420s
expect:
  - { between: [ 1s, 2.5s ], service: big, running: 970, because: "All tasks are placed in one pass, written in five transactions, and started at once." }
  - { at: 59s, node: worker-7, running: 10, because: "Each of the 97 workers has ten tasks." }
  - { at: 59s, node: worker-97, running: 10 }
  - { at: 59s, node: m1, running: 0 }
  - { between: [ 69s, 76.7s ], node: worker-7, status: Down, because: "Heartbeats do not depend on the number of nodes." }
  - { sometimes: [ 69s, 76.8s ], service: big, running: 960 }
  - { by: 82.5s, service: big, running: 970 }
  - { between: [ 125.3s, 126s ], service: big, running: 970 }
  - { at: 181s, service: big, update: updating }
  - { between: [ 262s, 282s ], service: big, update: completed, because: "There are 49 rounds of 20 tasks, each 1.7 to 1.9 s long, and 5 s at the end. With a network, each round would take 2 s longer." }
  - { at: 420s, service: big, running: 970 }
