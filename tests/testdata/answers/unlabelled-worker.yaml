name: unlabelled-worker
cluster:
  managers: [{ name: m1, labels: { site: a } }]
  workers: [{ name: w1, labels: { site: b } }, w2]
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 --placement-pref spread=node.labels.site nginx" }
  - { at: 30s, docker: "service scale web=0" }
expect:
  - { always: [0s, 60s], node: w2, running: 0 }
