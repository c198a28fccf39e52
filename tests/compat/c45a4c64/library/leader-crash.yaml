# Users do not notice the loss of a leader, and operators wait ten to twenty seconds for a new one. But tasks that run
# on the leader itself are replaced much later than tasks on a worker: keep managers free of tasks.
name: leader-crash
about: The leader dies. Services keep running, but the tasks on the leader itself are replaced late.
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
  - { at: 310s, id: back, on: m2, docker: "node ls" }
until: 320s
expect:
  - { at: 59s, service: web, running: 6, replicas: 6/6 }
  - { at: 59s, node: m1, running: 1 }
  - { at: 67s, cluster: { leader: none }, because: "No manager campaigns within ten seconds of the last heartbeat." }
  - { between: [ 67s, 120s ], cluster: { leader: [ m2, m3 ] }, because: "Usually one election timeout of 10 to 19 s; a split vote takes a second one." }
  - { never: [ 60s, 180s ], node: m2, status: Down, because: "A new leader marks every node as Unknown and waits twice as long." }
  - { sometimes: [ 67s, 125s ], node: w1, status: Unknown, because: "A worker that keeps trying the dead manager can even be Down for a moment." }
  - { by: 150s, node: w1, status: Ready }
  - { at: 93s, node: m1, running: 1, alive: 0, because: "The timeout starts with the election, not with the crash." }
  - { between: [ 94s, 155s ], node: m1, status: Down, because: "This happens 27 to 33 s after the election. A worker would be Down 9 to 16.6 s after its crash." }
  # Requests are only lost at the dead backend, until gossip drops it. The managers do not matter for requests.
  - { over: [ 50s, 59s ], traffic: users, failed: 0 }
  - { over: [ 60s, 69s ], traffic: users, black_hole: { min: 15, max: 60 } }
  - { over: [ 70s, 95s ], traffic: users, failed: 0 }
  - { command: late, prints: "m1         Down      Active         Unreachable" }
  - { by: 175s, service: web, running: { min: 6, max: 7 } }
  - { always: [ 150s, 195s ], node: m1, manager: Unreachable, because: "The others reach it only with their next TCP retransmission." }
  - { by: 305s, node: m1, status: Ready, because: "If it has campaigned meanwhile, its return first causes another election." }
  - { command: back, prints: "m1         Ready     Active" }
  - { at: 320s, node: m1, running: 0, because: "Nothing moves back." }
