name: no-room
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
images: {job: {exit: {code: 0, after: 10s}}}
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "service create -d --name a --network n --replicas 3 --reserve-cpu 1 a:1"]}
  - {at: 5s, docker: ["service create -d --name big --network n --reserve-cpu 4 big:1"]}
  - {at: 10s, docker: ["service create -d --name job --network n --mode replicated-job --replicas 6 --reserve-cpu 3 job:1"]}
until: 90s
