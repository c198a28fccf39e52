# Only new connections are balanced. Scaling only helps clients with kept connections if they reconnect now and then.
name: keep-alive-clients
about: The replicas are doubled, but clients that keep their connections do not use the new ones. An update forces them to reconnect.
seed: 37
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: keep-before, to: "web:8080", through: [ master ], users: 10, think: 100ms, keep_alive: true, for: 110s } }
  - { at: 10s, traffic: { name: each-before, to: "web:8080", through: [ master ], users: 10, think: 100ms, for: 110s } }
  - { at: 30s, docker: "service scale --detach web=4" }
  - { at: 60s, docker: "service update --detach --force web" }
until: 130s
expect:
  - { at: 29s, traffic: keep-before, tasks: 2, failed: 0 }
  - { at: 59s, traffic: keep-before, tasks: 2, failed: 0, because: "A connection stays with its task." }
  - { at: 59s, traffic: each-before, tasks: 4, failed: 0, because: "Every new connection is balanced." }
  - { at: 120s, traffic: keep-before, tasks: { min: 3 }, because: "Each connection ends with its task, and the next one can go to another task." }
