name: silent-nodes
about: Nodes go Down because of different faults, and each line names the right one.
cluster: { managers: 1, workers: [ stopped, crashed, { name: late, swarm: false } ], settings: { heartbeat: 2s } }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.hostname==stopped stubborn:1" }
  - { at: 10s, fault: { crash: crashed } }
  - { at: 14s, fault: { lose_disk: crashed } }
  - { at: 20s, fault: { stop: stopped } }
  - { at: 39s, fault: { block: [ manager-1, late ], port: 2377, one_way: true } }
  - { at: 40s, on: late, docker: "swarm join --token manager-token manager-1" }
until: 60s
