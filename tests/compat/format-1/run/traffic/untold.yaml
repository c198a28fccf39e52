name: untold
about: Without datagrams of gossip, a node hears of a new task only with the next exchange. What was refused until then is the fault's doing.
cluster: { managers: [n1], workers: [n2, n3] }
timeline:
  - { at: 0s, docker: "service create --name web --constraint node.hostname==n2 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: n3, rate: 10/s, for: 80s } }
  - { at: 20s, fault: { gossip_loss: [n3, all], rate: 100%, for: 70s } }
  - { at: 40s, docker: "service update --detach --force web" }
until: 95s
expect:
  - { over: [10s, 40s], traffic: users, failed: 0 }
  - { over: [75s, 90s], traffic: users, failed: 0 }
