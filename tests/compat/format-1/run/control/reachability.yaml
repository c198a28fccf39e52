# MGR-060: a closed port shows with the next heartbeat, a black hole when that was waited for.
name: reachability
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, fault: { kill: manager-2 } }
  - { at: 40s, fault: { cut: [ manager-3, default ], for: 5s } }
until: 50s
expect:
  - { by: 31.1s, node: manager-2, manager: unreachable }
  - { at: 39.9s, node: manager-3, manager: reachable }
  - { at: 41.9s, node: manager-3, manager: reachable }
  - { by: 43.1s, node: manager-3, manager: unreachable }
