# Some providers keep port 4789 for their own networks. `docker swarm init --data-path-port` moves the traffic of overlay
# networks, and the firewall then has to open that port instead.
name: data-path-port
about: A swarm uses port 5789 for its overlay networks. A block of 4789 changes nothing, and a block of 5789 cuts the routing mesh.
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { data_path_port: 5789 } }
timeline:
  - { at: 0s, docker: "service create --name web --publish 8080:80 --constraint node.hostname==w1 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: m1, rate: 5/s, for: 70s } }
  - { at: 20s, fault: { block: [ m1, w1 ], port: 4789 } }
  - { at: 40s, fault: { block: [ m1, w1 ], port: 5789, for: 20s } }
until: 100s
expect:
  - { over: [ 10s, 40s ], traffic: users, failed: 0 }
  - { over: [ 40s, 50s ], traffic: users, ok: 0, black_hole: 50 }
  - { over: [ 60s, 80s ], traffic: users, failed: 0 }
