# Three things are needed: start-first, a health check for the new task, and an old task that finishes its requests.
# Without one of them, users notice the update.
name: zero-downtime-recipe
about: One replica needs four seconds to boot and up to three seconds per request. The same update in four variants shows how to avoid downtime.
seed: 10
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  shop: { server: { listens_after: 4s, takes: { uniform: [ 10ms, 3s ] } } }
  ready: { server: { listens_after: 4s, takes: { uniform: [ 10ms, 3s ] } }, health: { after: 5s, interval: 1s, start_period: 20s } }
  polite: { server: { listens_after: 4s, takes: { uniform: [ 10ms, 3s ] } }, health: { after: 5s, interval: 1s, start_period: 20s }, stop: 3s }
timeline:
  - { at: 0s, docker: "service create --detach --name a --publish 8081:80 shop:1" }
  - { at: 0s, docker: "service create --detach --name b --publish 8082:80 --update-order start-first shop:1" }
  - { at: 0s, docker: "service create --detach --name c --publish 8083:80 --update-order start-first ready:1" }
  - { at: 0s, docker: "service create --detach --name d --publish 8084:80 --update-order start-first --stop-grace-period 10s polite:1" }
  - { at: 20s, traffic: { name: of-a, to: "a:8081", through: [ master, worker1, worker2 ], rate: 100/s, for: 40s } }
  - { at: 20s, traffic: { name: of-b, to: "b:8082", through: [ master, worker1, worker2 ], rate: 100/s, for: 40s } }
  - { at: 20s, traffic: { name: of-c, to: "c:8083", through: [ master, worker1, worker2 ], rate: 100/s, for: 40s } }
  - { at: 20s, traffic: { name: of-d, to: "d:8084", through: [ master, worker1, worker2 ], rate: 100/s, for: 40s } }
  - { at: 30s, docker: "service update --detach --image shop:2 a" }
  - { at: 30s, docker: "service update --detach --image shop:2 b" }
  - { at: 30s, docker: "service update --detach --image ready:2 c" }
  - { at: 30s, docker: "service update --detach --image polite:2 d" }
until: 80s
expect:
  - { over: [ 20s, 28s ], traffic: of-a, failed: 0 }
  - { over: [ 28s, 50s ], traffic: of-a, refused: { min: 640, max: 700 }, reset: { min: 1 }, because: "No task answers while the old one stops and the new one starts and boots." }
  - { over: [ 28s, 50s ], traffic: of-b, refused: { min: 300, max: 400 }, reset: { min: 1 }, because: "The new task is RUNNING long before it is listening." }
  - { over: [ 28s, 50s ], traffic: of-c, refused: 0, black_hole: 0, reset: { min: 1, max: 40 }, because: "Only requests that take longer than the two seconds before the stop are lost." }
  - { at: 80s, traffic: of-d, failed: 0, because: "It finishes its requests before it ends." }
