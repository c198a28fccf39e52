name: later-failure
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3], settings: {ties: by-id}}
images: {web: {memory: {start: 100M, grows: 10M/s}}}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 1 -p 80:80 --limit-memory 500M web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s}}
  - {at: 20s, fault: {kill_task: web.1}}
until: 90s
