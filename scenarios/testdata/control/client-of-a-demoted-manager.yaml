# A client that waits for tasks polls its own engine, and ends with it (spec control-plane 3.6, 8.6).
name: client-of-a-demoted-manager
about: Three clients each wait for a slow update. One of their managers is demoted, one is cut off, and one keeps working.
cluster: { managers: 5, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 6 --update-delay 10s nginx:1" }
  - { at: 30s, id: demoted, on: manager-2, docker: "service update --image nginx:2 web" }
  - { at: 31s, id: cut-off, on: manager-3, docker: "service update --label-add a=b web" }
  - { at: 32s, id: lives, on: manager-1, docker: "service update --label-add c=d web" }
  - { at: 45s, on: manager-4, docker: "node demote manager-2" }
  - { at: 45s, fault: { cut: [ manager-3, all ] } }
until: 180s
expect:
  - { command: demoted, fails: "This node is not a swarm manager." }
  - { by: 90s, command: cut-off, fails: "context deadline exceeded" }
  - { command: lives, prints: "converged" }
