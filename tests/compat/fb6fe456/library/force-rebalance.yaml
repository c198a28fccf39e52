# Swarm does not rebalance running tasks. A forced update replaces every task, and each replacement goes to the node
# with the fewest tasks.
name: force-rebalance
about: A worker crashes and returns empty. A forced update spreads the service over all nodes again.
seed: 14
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - { at: 30s, fault: { crash: worker2 } }
  - { at: 90s, fault: { restart: worker2 } }
  - { at: 150s, id: force, docker: "service update --force web" }
until: 240s
expect:
  - { at: 29s, node: worker2, running: 2 }
  - { at: 80s, service: web, running: 6 }
  - { always: [ 93s, 149s ], node: worker2, running: 0, because: "It is Ready, but nothing moves back." }
  - { always: [ 150s, 240s ], service: web, running: { min: 5 }, because: "One slot is updated at a time." }
  - { by: 200s, service: web, update: Completed }
  - { at: 240s, node: master, running: 2 }
  - { at: 240s, node: worker1, running: 2 }
  - { at: 240s, node: worker2, running: 2 }
  - { command: force, succeeds: true }
