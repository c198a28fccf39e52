# A task leaves the load balancers two seconds before it gets the stop signal. Requests take 300 ms on average, so
# almost all of those in progress finish in time. Only one that takes more than two seconds could be cut off.
name: rolling-update-under-load
about: Six replicas are replaced two at a time under load. No request fails, because each task leaves the load balancers two seconds before it is stopped.
seed: 34
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  web: { server: { takes: { exponential: 300ms }, at_once: 100 } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 --update-parallelism 2 web:1" }
  - { at: 20s, traffic: { name: users, to: "web:8080", through: [ master, worker1, worker2 ], rate: 200/s, arrivals: poisson, for: 60s } }
  - { at: 40s, id: update, docker: "service update --image web:2 web" }
until: 100s
expect:
  - { over: [ 20s, 40s ], traffic: users, failed: 0 }
  - { by: 60s, service: web, update: completed }
  - { over: [ 40s, 60s ], traffic: users, refused: 0, black_hole: 0, because: "A task leaves the load balancers of all nodes before it gets the stop signal." }
  - { over: [ 40s, 60s ], traffic: users, failed: { max: 20 } }
  - { over: [ 60s, 80s ], traffic: users, failed: 0 }
