# moby#46390
name: full-disk-breaks-a-manager
about: One of three managers runs out of disk space. Neither space nor a restart brings it back; it has to be demoted, removed and joined again.
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 10s, fault: { disk_full: m3, log: irreparable } }
  - { at: 15s, docker: "service create --name web nginx" }
  - { at: 60s, fault: { free_disk: m3 } }
  - { at: 70s, fault: { stop: m3, for: 5s } }
  - { at: 100s, id: info, on: m3, docker: "info" }
  - { at: 101s, id: ls, on: m3, docker: "node ls" }
  - { at: 110s, id: demote, on: m1, docker: "node demote m3" }
  - { at: 120s, id: leave, on: m3, docker: "swarm leave" }
  - { at: 125s, id: remove, on: m1, docker: "node rm m3" }
  - { at: 130s, id: join, on: m3, docker: "swarm join --token manager-token m1:2377" }
until: 160s
expect:
  - { always: [ 20s, 109s ], node: m3, manager: Unreachable }
  - { always: [ 0s, 160s ], cluster: { leader: m1 }, because: "Two of three managers are a quorum." }
  - { command: info, prints: [ "Swarm: error", "wal: max entry size limit exceeded", "Is Manager: false" ] }
  - { command: ls, fails: "This node is not a swarm manager" }
  - { command: demote, succeeds: true }
  - { command: leave, succeeds: true }
  - { command: remove, succeeds: true }
  - { command: join, succeeds: true }
  - { at: 150s, node: m3, status: Ready, manager: Reachable }
