name: waiting-clients
about: A client without --detach has ended when it has seen enough, not when the API answers.
seed: 3
cluster: { managers: 1, workers: 2 }
images:
  crasher: { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, id: well, docker: "service create --name web --replicas 2 nginx" }
  - { at: 0s, id: never, docker: "service create --name big --replicas 1 --reserve-cpu 1000 nginx" }
  - { at: 0s, id: detached, docker: "service create --detach --name other --replicas 1 --reserve-cpu 1000 nginx" }
  - { at: 20s, id: stopped, on: manager-1, docker: "service scale big=2" }
  - { at: 40s, fault: { stop: manager-1, for: 5s } }
  - { at: 60s, id: late, docker: "service scale web=3" }
until: 80s
expect:
  - { command: well, succeeds: true }
  - { at: 3s, command: well, succeeds: true }
  - { by: 10s, command: well, succeeds: true }
  - { at: 30s, command: never, succeeds: true }
  - { command: never, succeeds: true }
  - { command: never, fails: "Cannot connect to the Docker daemon" }
  - { command: stopped, succeeds: false }
  - { command: detached, succeeds: true }
  - { command: late, succeeds: true }
