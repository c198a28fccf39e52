name: joined-with-a-snapshot
about: A manager that joins has got its snapshot when its engine dies. The next engine goes on joining, and still knows what was in it.
cluster: { managers: 1, workers: [ w1, { name: late, swarm: false } ] }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 app:1" }
  - { at: 10.5s, on: late, docker: "swarm join --token manager-token manager-1" }
  - { at: 10.95s, fault: { kill: late } }
  - { at: 15s, fault: { restart: late } }
  - { at: 30s, docker: "node demote manager-1" }
until: 60s
expect:
  - { at: 60s, node: late, status: Ready, manager: Leader }
  - { at: 60s, node: w1, status: Ready }
  - { at: 60s, service: web, running: 2 }
