# Losing a leader costs the users nothing and the operator ten to twenty seconds of silence. Work that runs on the leader
# itself is replaced much later than work on a worker: keep managers free.
name: leader-crash
about: The leading manager dies. Services do not notice; the work on the leader itself is replaced late.
seed: 11
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - { at: 50s, traffic: { name: users, to: "web:8080", through: [ w1 ], rate: 60/s, for: 130s } }
  - { at: 60s, fault: { crash: m1 } }
  - { at: 62s, on: m2, docker: "node ls" }
  - { at: 62s, on: m2, docker: "service scale --detach web=7" }
  - { at: 150s, id: late, on: m2, docker: "node ls" }
  - { at: 180s, fault: { restart: m1 } }
  - { at: 210s, id: back, on: m2, docker: "node ls" }
until: 260s
expect:
  - { at: 59s, service: web, running: 6, replicas: 6/6 }
  - { at: 59s, node: m1, running: 1 }
  - { at: 67s, cluster: { leader: none }, because: "Nobody campaigns before ten seconds of silence." }
  - { between: [ 67s, 120s ], cluster: { leader: [ m2, m3 ] }, because: "Mostly one election timeout of 10 to 19 s; a split vote takes another one." }
  - { never: [ 60s, 260s ], node: m2, status: Down, because: "A new leader takes every node for Unknown and waits twice as long." }
  - { sometimes: [ 67s, 125s ], node: w1, status: Unknown, because: "A worker that keeps choosing the dead manager may even be Down for a moment." }
  - { by: 150s, node: w1, status: Ready }
  - { at: 93s, node: m1, running: 1, because: "The time starts to run with the election, not with the crash." }
  - { between: [ 94s, 155s ], node: m1, status: Down, because: "27 to 33 s after the election. A worker would be Down 9 to 16.6 s after its crash." }
  # Only the dead backend costs requests, until gossip has given it up. What managers do is of no importance to them.
  - { over: [ 50s, 59s ], traffic: users, failed: 0 }
  - { over: [ 60s, 69s ], traffic: users, black_hole: { min: 40, max: 90 } }
  - { over: [ 70s, 95s ], traffic: users, failed: 0 }
  - { command: late, prints: "m1         Down      Active         Unreachable" }
  - { by: 175s, service: web, running: { min: 6, max: 7 } }
  - { by: 190s, node: m1, status: Ready, manager: Reachable, because: "It comes back as a follower." }
  - { command: back, prints: "m1         Ready     Active         Reachable" }
  - { at: 260s, node: m1, running: 0, because: "Nothing moves back." }
