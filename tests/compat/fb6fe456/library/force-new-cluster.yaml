# Force-new-cluster declares the other managers gone: it keeps the state and drops the members. Add managers
# immediately, because until then the cluster cannot survive a failure.
# CLU-043
name: force-new-cluster
about: Two of three managers are lost for good. The third continues alone with the complete state, until new managers join.
seed: 6
cluster:
  managers:
    - { name: m1, availability: drain }
    - { name: m2, availability: drain }
    - { name: m3, availability: drain }
  workers: [ w1, w2, w3, { name: m4, swarm: false }, { name: m5, swarm: false } ]
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 nginx" }
  - { at: 60s, fault: { crash: [ m2, m3 ] } }
  - { at: 119s, id: on-worker, on: w1, docker: "swarm init --force-new-cluster" }
  - { at: 120s, id: force, on: m1, docker: "swarm init --force-new-cluster --advertise-addr m1" }
  - { at: 125s, on: m1, docker: [ "node ls", "service ls" ] }
  - { at: 170s, id: demote, on: m1, docker: "node demote m2" }
  - { at: 171s, id: remove, on: m1, docker: [ "node rm m2", "node rm m3" ] }
  - { at: 200s, id: join4, on: m4, docker: "swarm join --token manager-token m1:2377" }
  - { at: 210s, id: join5, on: m5, docker: "swarm join --token manager-token m1:2377" }
  - { at: 240s, fault: { restart: m3 } }
  - { at: 300s, id: list, on: m1, docker: "node ls" }
  - { at: 340s, id: refused, on: m3, docker: info }
  - { at: 345s, id: rejoin, on: m3, docker: [ "swarm leave --force", "swarm join --token manager-token m1:2377" ] }
until: 360s
expect:
  - { at: 59s, service: web, running: 6 }
  - { command: on-worker, fails: "This node is not a swarm manager." }
  - { command: force, succeeds: true }
  - { by: 121s, cluster: { leader: m1 }, because: "It needs no other votes." }
  - { always: [ 125s, 145s ], service: web, running: 6, because: "Running containers are not affected." }
  - { by: 220s, service: web, running: 6, because: "Workers also try the dead managers, so they can take a while to reconnect." }
  - { at: 125s, node: m2, manager: none, status: Unknown }
  - { at: 125s, node: m3, manager: none, status: Unknown }
  - { between: [ 146s, 154s ], node: m2, status: Down }
  - { between: [ 146s, 154s ], node: m3, status: Down }
  - { command: demote, fails: "rpc error: code = NotFound desc = can't find manager in raft memberlist" }
  - { command: remove, succeeds: true }
  - { command: join4, succeeds: true }
  - { command: join5, succeeds: true }
  - { at: 230s, node: m4, manager: reachable }
  - { at: 230s, node: m5, manager: reachable }
  - { always: [ 240s, 345s ], node: m3, status: none, because: "It was removed and has to leave and join again." }
  - { command: refused, prints: [ "Swarm: pending", "The swarm does not have a leader.", "Is Manager: true" ], because: "It asks its former peers for votes, but they reject removed members." }
  - { command: list, prints: [ "m1         Ready     Drain          Leader", "m4         Ready     Active         Reachable", "m5         Ready     Active         Reachable" ] }
  - { command: rejoin, prints: "This node joined a swarm as a manager." }
  - { at: 360s, node: "m3#2", status: Ready, manager: Reachable, because: "It is now a different node." }
  - { at: 360s, cluster: { leader: m1 } }
