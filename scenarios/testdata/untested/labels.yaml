name: labels
cluster:
  managers:
    - { name: m1, labels: { rack: a, disk: ssd } }
  workers:
    - { name: w1, labels: { rakc: b } }
    - { name: w2, labels: { rack: c }, platform: linux/aarch46 }
timeline:
  - at: 0s
    docker: |
      service create -d --name a --placement-pref spread=node.labels.rack nginx
      service create -d --name b --placement-pref spread=rack nginx
      service create -d --name c --constraint node.labels.disc!=ssd nginx
  - { at: 5s, docker: "service update -d --constraint-add node.hostname!=worker1 a" }
