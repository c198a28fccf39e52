# The scheduler only uses nodes that are Ready. If all tasks are on one node, look at `docker node ls` first: the
# placement is the symptom, the status of the nodes is the cause.
name: all-on-the-manager
about: Both workers are down, and the only manager reboots. All tasks run on the manager, because no other node is Ready.
seed: 9
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 10s, fault: { crash: [ worker1, worker2 ] } }
  - { at: 40s, docker: "service create --name helloworld alpine ping docker.com" }
  - { at: 60s, fault: { crash: master, for: 20s } }
  - { at: 120s, docker: "service scale helloworld=3" }
  - { at: 140s, id: look, docker: [ "service ps helloworld", "node ls" ] }
until: 150s
expect:
  - { between: [ 19s, 26.7s ], node: worker1, status: Down }
  - { between: [ 19s, 26.7s ], node: worker2, status: Down }
  - { at: 59s, node: master, running: 1 }
  - { by: 101s, cluster: { leader: master }, because: "A single manager only needs its own vote." }
  - { by: 112s, service: helloworld, running: 1, because: "The container died with the host; its replacement waits for the restart delay." }
  - { at: 119s, service: helloworld, tasks: 2 }
  - { at: 140s, node: master, status: Ready, running: 3 }
  - { at: 140s, node: worker1, status: Down, running: 0 }
  - { at: 140s, cluster: { ready: 1 } }
