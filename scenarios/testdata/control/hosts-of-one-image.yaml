# Machines made from one image have one hostname. A constraint holds for all of them, and docker cannot tell them apart.
name: hosts-of-one-image
seed: 1
cluster:
  managers: [ ubuntu ]
  workers: [ ubuntu, ubuntu, { name: spare, hostname: ubuntu, engine_labels: { rack: r1 } } ]
timeline:
  - { at: 0s, id: drain, docker: "node update --availability drain ubuntu" }
  - { at: 1s, id: drain-one, docker: "node update --availability drain ubuntu-2#1" }
  - { at: 2s, docker: "service create --detach --name web --replicas 3 --constraint node.hostname==ubuntu nginx" }
  - { at: 3s, docker: "service create --detach --name db --constraint engine.labels.rack==r1 shop/db" }
  - { at: 4s, docker: "service create --detach --name agent --mode global nginx" }
  - { at: 20s, fault: { crash: ubuntu-3 } }
until: 50s
expect:
  - { command: drain, fails: "node ubuntu is ambiguous (4 matches found)" }
  - { command: drain-one, succeeds: true }
  - { at: 19s, service: web, running: 3 }
  - { at: 19s, node: ubuntu-2, availability: drain, running: 0 }
  - { at: 19s, task: db.1, state: running, node: spare }
  - { at: 19s, task: agent.ubuntu-3, state: running, node: ubuntu-3 }
  - { at: 50s, node: ubuntu-3, status: Down }
  - { at: 50s, node: ubuntu, status: Ready }
