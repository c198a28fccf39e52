# Requests take up to a second, and the program stops within 200 ms of its signal, so requests in progress are lost. The
# two seconds outside the load balancers save all shorter requests.
name: rolling-update-under-load
about: Six replicas are replaced two at a time under load. New requests go to the others; only long requests are lost.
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
