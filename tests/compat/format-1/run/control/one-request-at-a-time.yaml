# An engine does what changes its part in a swarm one after the other: every client gets its answer.
name: one-request-at-a-time
seed: 3
cluster: { managers: 1, workers: [ w1, { name: n6, swarm: false } ] }
images: { slow: { stop: 9s } }
timeline:
  - { at: 0s, docker: "service create --detach --name slow --mode global slow" }
  - { at: 2s, id: join, on: n6, docker: "swarm join --token worker-token 10.1.2.3:2377" }
  - { at: 3s, id: leave, on: n6, docker: "swarm leave" }
  - { at: 5s, id: first, on: w1, docker: "swarm leave" }
  - { at: 6s, id: second, on: w1, docker: "swarm leave" }
  - { at: 10s, id: again, on: n6, docker: "swarm join --token worker-token manager-1" }
until: 60s
expect:
  - { command: join, fails: "Timeout was reached before node joined" }
  - { command: leave, succeeds: true }
  - { command: again, succeeds: true }
  - { by: 23s, node: n6, status: Ready }
  - { command: first, succeeds: true }
  - { command: second, fails: "This node is not part of a swarm" }
