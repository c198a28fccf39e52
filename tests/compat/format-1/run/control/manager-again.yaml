# What a manager had on its way to a slow disk when it was demoted is not written by the next one.
name: manager-again
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 1s, fault: { slow_disk: manager-2, by: 60s } }
  - { at: 2s, docker: "service create --detach --name web nginx" }
  - { at: 10s, docker: "node demote manager-2" }
  - { at: 12s, fault: { slow_disk: manager-2, by: 0s } }
  - { at: 40s, docker: "node promote manager-2" }
until: 120s
expect:
  - { by: 100s, node: manager-2, manager: Reachable }
