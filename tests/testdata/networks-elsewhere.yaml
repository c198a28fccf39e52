name: networks-elsewhere
about: Network commands run on engines that are not managers.
cluster: { managers: 1, workers: [ w1, w2, { name: out, swarm: false } ] }
timeline:
  - { at: 0s, docker: [ "network create -d overlay front", "service create -d --name web --network front --constraint node.hostname==w1 web" ] }
  - { at: 10s, id: create, on: w1, docker: "network create -d overlay other" }
  - { at: 10s, id: list, on: w1, docker: "network ls" }
  - { at: 10s, id: list-without-tasks, on: w2, docker: "network ls" }
  - { at: 10s, id: inspect, on: w2, docker: "network inspect front" }
  - { at: 10s, id: remove, on: w1, docker: "network rm ingress" }
  - { at: 10s, id: remove-unknown, on: w2, docker: "network rm front" }
  - { at: 20s, id: create-outside, on: out, docker: "network create -d overlay x" }
  - { at: 20s, id: list-outside, on: out, docker: "network ls" }
  - { at: 20s, id: remove-outside, on: out, docker: "network rm ingress" }
  - { at: 20s, id: force-outside, on: out, docker: "network rm -f ingress" }
until: 30s
