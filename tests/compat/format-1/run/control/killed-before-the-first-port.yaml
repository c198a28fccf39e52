name: killed-before-the-first-port
about: An engine dies and returns before any service has a published port. It hears of the first one all the same.
cluster: { managers: [ m1 ], workers: [ w1 ] }
timeline:
  - { at: 10s, fault: { kill: w1 } }
  - { at: 20s, fault: { block: [ w1, m1 ], port: 2377, for: 20s } }
  - { at: 20s, fault: { restart: w1 } }
  - { at: 30s, docker: "service create --detach --name web --constraint node.role==manager --publish 80:80 nginx" }
  - { at: 100s, traffic: { name: users, to: "web:80", through: [ w1 ], rate: 1/s, for: 60s } }
until: 165s
expect:
  - { at: 165s, traffic: users, ok: 60 }
