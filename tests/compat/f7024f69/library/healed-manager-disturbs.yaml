# Swarm's Raft has no pre-vote: a manager that was isolated for more than about twenty seconds triggers an election when
# it returns. Repair networks in quiet hours.
# CLU-027
name: healed-manager-disturbs
about: The network of one manager is repaired, and suddenly the whole cluster has no leader.
seed: 13
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  # An election timer expires after at least ten ticks without a heartbeat. The last heartbeat can be a second older
  # than the cut, and the next one takes a moment after it: 7 s never lead to a campaign, 9 s do with one seed in five.
  - { at: 1s, docker: "service create --name web --replicas 6 nginx" }
  - { at: 60s, fault: { cut: [ m3, all ], for: 7s } }
  - { at: 120s, fault: { cut: [ m3, all ] } }
  - { at: 180s, fault: { heal: [ m3, all ] } }
until: 300s
expect:
  - { always: [ 0s, 179s ], cluster: { leader: m1 }, because: "Two of three managers are a majority, and seven seconds are too short for a campaign." }
  - { sometimes: [ 180s, 200s ], cluster: { leader: none }, because: "The isolated manager has campaigned; its higher term makes the leader step down." }
  - { by: 260s, cluster: { leader: [ m1, m2, m3 ], ready: 6 } }
  - { sometimes: [ 180s, 260s ], node: w1, status: Unknown }
  - { never: [ 0s, 300s ], node: w1, status: Down }
  - { at: 300s, service: web, running: 6 }
  - { always: [ 179s, 300s ], service: web, running: 6, tasks: { max: 8 }, because: "An election does not restart tasks: only those of m3 were replaced." }
