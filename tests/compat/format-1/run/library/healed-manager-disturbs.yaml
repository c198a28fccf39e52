# Swarm's Raft has no pre-vote: a manager that was alone for more than about twenty seconds brings a new election as a
# present. Heal networks in quiet hours.
# CLU-027
name: healed-manager-disturbs
about: The network of one manager is repaired, and suddenly the whole cluster has no leader.
seed: 13
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  # Ten ticks of silence are the least that a timer needs. The last heartbeat may be a second older than the cut, and after
  # it a moment passes until the leader is heard again: 7 s never lead to a campaign, 9 s do with one seed in five.
  - { at: 1s, docker: "service create --name web --replicas 6 nginx" }
  - { at: 60s, fault: { cut: [ m3, all ], for: 7s } }
  - { at: 120s, fault: { cut: [ m3, all ] } }
  - { at: 180s, fault: { heal: [ m3, all ] } }
until: 300s
expect:
  - { always: [ 0s, 179s ], cluster: { leader: m1 }, because: "Two of three managers are enough. Seven seconds are too short for a campaign." }
  - { sometimes: [ 180s, 200s ], cluster: { leader: none }, because: "The returned manager has campaigned alone; its higher term makes the leader step down." }
  - { by: 260s, cluster: { leader: [ m1, m2, m3 ], ready: 6 } }
  - { sometimes: [ 180s, 260s ], node: w1, status: Unknown }
  - { never: [ 0s, 300s ], node: w1, status: Down }
  - { at: 300s, service: web, running: 6 }
  - { always: [ 2s, 300s ], node: w1, running: 1, because: "No task is restarted for the sake of an election." }
