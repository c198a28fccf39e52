# Scheduling scales gently; gossip (hundred-nodes-mesh) and the pace of updates are what grow. Every limit here is a number
# that can be found before the machines are bought: the ingress network, for example, has 253 addresses for the tasks that
# publish a port and for the nodes, so this service cannot publish one.
name: hundred-nodes
about: The picture does not change with a hundred nodes and a thousand tasks. Only the update takes its time.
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
  - { between: [ 1s, 2.5s ], service: big, running: 970, because: "All are placed in one look, written in five transactions, and started at once." }
  - { at: 59s, node: worker-7, running: 10, because: "Ten tasks on each of 97 workers." }
  - { at: 59s, node: worker-97, running: 10 }
  - { at: 59s, node: m1, running: 0 }
  - { between: [ 69s, 76.7s ], node: worker-7, status: Down, because: "Heartbeats do not depend on the number of nodes." }
  - { between: [ 74.4s, 82.5s ], service: big, running: 970 }
  - { between: [ 125.3s, 126s ], service: big, running: 970 }
  - { at: 181s, service: big, update: updating }
  - { between: [ 262s, 282s ], service: big, update: completed, because: "49 rounds of 20 tasks, each 1.7 to 1.9 s, and 5 s at the end. With a network each would take 2 s longer." }
  - { at: 420s, service: big, running: 970 }
