name: port-change
about: During an update to another published port, the old port only leads to old tasks and the new port only to new tasks (NET-137).
cluster: { managers: [n1], workers: [n2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --update-delay 10s --publish 8080:80 nginx" }
  - { at: 10s, docker: "service update --publish-rm 8080:80 --publish-add 9090:80 web" }
  - { at: 18s, traffic: { name: old, to: "web:8080", through: all, rate: 10/s, for: 2s } }
  - { at: 18s, traffic: { name: new, to: "web:9090", through: all, rate: 10/s, for: 2s } }
  - { at: 60s, traffic: { name: late, to: "web:8080", through: all, rate: 10/s, for: 1s } }
expect:
  - { at: 20s, traffic: old, failed: 0, tasks: 1 }
  - { at: 20s, traffic: new, failed: 0, tasks: 1 }
  - { at: 62s, traffic: late, refused: 10 }
