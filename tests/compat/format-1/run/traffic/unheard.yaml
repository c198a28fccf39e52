name: unheard
about: A node that cannot hear of the end of a backend goes on sending to it. That is the doing of whatever keeps it from hearing, and not of the update; so it is for a moment after that is over.
cluster: { managers: [n1], workers: [n2, n3, n4] }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --constraint node.hostname==n2 --publish 8080:80 --update-order start-first web:1" }
  - { at: 10s, traffic: { name: blocked, to: "web:8080", through: n3, rate: 5/s, for: 60s, timeout: 1s } }
  - { at: 10s, traffic: { name: killed, to: "web:8080", through: n4, rate: 5/s, for: 30s, timeout: 1s } }
  - { at: 20s, fault: { block: [n3, all], port: 7946, for: 40s } }
  - { at: 20s, fault: { kill: n4 } }
  - { at: 21s, docker: "service update -d --image web:2 web" }
until: 75s
