# MGR-015: a manager whose disk is gone is in no swarm any more; the others go on, and it stays a member.
name: wiped-disk
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, fault: { lose_disk: manager-3 } }
  - { at: 40s, fault: { restart: manager-3 } }
  - { at: 50s, id: value, docker: "service create --name web nginx" }
  - { at: 51s, id: alone, on: manager-3, docker: "node ls" }
  - { at: 100s, id: back, on: manager-3, docker: "swarm join --token manager-token manager-1:2377" }
until: 120s
expect:
  - { always: [ 0s, 120s ], cluster: { leader: manager-1 } }
  - { command: value, succeeds: true }
  - { command: alone, fails: "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm and try again." }
  - { at: 90s, node: manager-3, status: Down, manager: unreachable }
  - { command: back, succeeds: true, because: "It comes back as another node." }
  - { at: 120s, cluster: { ready: 4 } }
