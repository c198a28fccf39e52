# A registry outage is invisible until a task has to start. Then it depends on the image cache of the node.
name: image-cannot-be-pulled
about: Tasks whose image cannot be pulled are rejected and tried again after the restart delay. After five failures, the scheduler avoids nodes without the image; an update pauses.
seed: 7
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  dockersmaples/visualizer: { missing: true, cached: [] } # a typo: no node has it
  "web:1": { missing: true, cached: [ master, worker1 ] } # the registry is gone, worker2 has no copy
  "web:2": { missing: true, cached: [] }
timeline:
  - { at: 0s, docker: "service create --detach --name=viz_swarm -p 7070:8080 --constraint=node.role==manager dockersmaples/visualizer" }
  - { at: 0s, docker: "node update --availability drain worker2" }
  - { at: 1s, docker: "service create --detach --name web --replicas 2 web:1" }
  - { at: 30s, id: look, docker: "service ps --no-trunc viz_swarm" }
  - { at: 60s, docker: "node update --availability active worker2" }
  - { at: 70s, docker: "service scale --detach web=4" }
  - { at: 120s, id: update, docker: "service update --detach --image web:2 web" }
until: 180s
expect:
  - { always: [ 1s, 180s ], service: viz_swarm, running: 0 }
  - { at: 3s, service: viz_swarm, tasks: { max: 2 }, because: "A second attempt waits for the restart delay." }
  - { at: 60s, service: viz_swarm, tasks: { min: 5, max: 6 }, because: "The attempts continue, and five tasks are kept." }
  - { at: 60s, service: web, running: 2 }
  - { at: 75s, service: web, running: 2, because: "Both new tasks are assigned to the empty node, which does not have the image." }
  - { by: 100s, service: web, running: 4, because: "After five failures within five minutes, the scheduler prefers the other nodes." }
  - { at: 119s, node: worker2, running: 0 }
  - { by: 130s, service: web, update: Paused, because: "A task that is rejected before it runs counts as a failure." }
  - { always: [ 135s, 180s ], service: web, running: 3, because: "The update has stopped one slot, which stays down; the others keep running." }
