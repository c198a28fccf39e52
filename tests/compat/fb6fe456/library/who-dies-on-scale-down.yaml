# Scaling down preserves the balance and ignores the age: even the oldest replica can be removed. Between two scale
# commands, give the cluster a few seconds to stop surplus tasks.
name: who-dies-on-scale-down
about: Six replicas on three nodes (1, 2 and 3) are scaled down step by step. Tasks on the fullest node go first, and tasks that are not running yet go before running ones.
seed: 5
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: w1 }
    - { name: w2, availability: drain }
images:
  web: { on: { m1: { start: 100s } } } # so slow that its replica is still starting
timeline:
  # Two on w1, three on w2, one on m1: a paused node keeps its tasks and gets no new ones.
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --publish 8080:80 web" }
  - { at: 5s, docker: [ "node update --availability pause w1", "node update --availability active w2", "service scale --detach web=5" ] }
  - { at: 10s, docker: [ "node update --availability pause w2", "node update --availability active m1", "service scale --detach web=6" ] }
  - { at: 20s, docker: [ "node update --availability active w1", "node update --availability active w2" ] }
  - { at: 30s, docker: "service scale --detach web=4" }
  - { at: 60s, docker: "service scale --detach web=2" }
  - { at: 80s, traffic: { name: users, to: "web:8080", through: [ w1, w2 ], rate: 20/s, for: 20s } }
  - { at: 90s, docker: [ "service scale --detach web=0", "node update --availability drain m1" ] }
  - { at: 120s, docker: "service scale --detach web=6" }
  - { at: 150s, docker: [ "service scale --detach web=3", "service scale --detach web=4" ] }
  - { at: 180s, docker: "service scale --detach web=2" }
until: 210s
expect:
  - { at: 29s, node: w2, running: 3 }
  - { at: 29s, node: w1, running: 2 }
  - { at: 29s, task: web.6, node: m1, state: Starting }
  - { at: 30.5s, node: w2, running: 1, because: "Both are removed from the node with three." }
  - { at: 30.5s, node: w1, running: 2 }
  - { at: 59s, task: web.6, desired: Running, because: "It is alone on its node, so it is kept although it is not running." }
  - { at: 60.5s, service: web, running: 2 }
  - { at: 60.5s, node: w1, running: 1 }
  - { at: 60.5s, node: w2, running: 1 }
  - { by: 95s, service: web, running: 0, replicas: 0/0, tasks: 0, because: "Zero replicas are allowed." }
  - { over: [ 80s, 90s ], traffic: users, failed: 0 }
  - { over: [ 92s, 100s ], traffic: users, ok: 0, refused: 160, because: "The stopping tasks accept no new connections, and then the port is closed." }
  - { by: 122s, service: web, running: 6 }
  - at: 150.5s
    service: web
    tasks: 5
    because: "The second change came before the surplus tasks had stopped: two of the three are no longer listed, although their containers still run. The third is in the slot that is used again."
  - { at: 180.5s, service: web, running: 2, tasks: 4, because: "Otherwise, surplus tasks stay in the list until they have stopped." }
  - { at: 190s, service: web, running: 2, tasks: 2 }
