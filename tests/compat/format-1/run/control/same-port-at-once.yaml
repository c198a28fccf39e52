# Whether a port is free is looked at before the write waits for the store's lock (spec networking 5.2).
name: same-port-at-once
about: Two services are given the same port at the same time. Both updates are accepted, and one service never gets it.
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --detach --name a --replicas 2 nginx" }
  - { at: 0s, docker: "service create --detach --name b --replicas 2 nginx" }
  - { at: 10s, id: a, docker: "service update --detach --publish-add 80:80 a" }
  - { at: 10s, id: b, docker: "service update --detach --publish-add 80:80 b" }
  - { at: 11s, id: late, docker: "service update --detach --publish-add 80:80 b" }
until: 40s
expect:
  - { command: a, succeeds: true }
  - { command: b, succeeds: true }
  - { by: 39s, service: a, running: 2, update: completed }
