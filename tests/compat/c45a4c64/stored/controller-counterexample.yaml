# Written by swarm-sim storm. The next one replaces or removes it: rename it to keep it.
name: nightly
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: rotate, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 nginx }
  - { at: 30s, interrupt: { controller: rotate, command: "node update --availability drain worker-1", by: lose_answer } }
expect:
  - { at: 300s, node: worker-1, availability: active }
until: 330s
