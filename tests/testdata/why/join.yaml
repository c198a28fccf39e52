# A firewall closes the port of the managers.
name: join
cluster: { start: empty, managers: [ m ], workers: [ w ] }
timeline:
  - { at: 0s, on: m, docker: swarm init }
  - { at: 1s, fault: { block: [ w, m ], port: 2377 } }
  - { at: 2s, on: w, id: join, docker: "swarm join --token worker-token m:2377" }
until: 30s
