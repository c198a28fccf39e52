# A global service runs on every node that is up, available and meets the constraints. The restart condition "none"
# silently removes that guarantee.
name: global-follows-nodes
about: A global service follows its nodes while they return, drain, crash and pause.
seed: 10
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
    - { name: worker3, cpus: 2, memory: 2g, ip: 192.168.56.13 }
timeline:
  - { at: 0s, fault: { crash: worker3 } } # it stays down for a while
  - { at: 20s, docker: "service create --mode global --name agent alpine top" }
  - { at: 40s, fault: { restart: worker3 } }
  - { at: 60s, docker: "node update --availability drain worker1" }
  - { at: 90s, docker: "node update --availability active worker1" }
  - { at: 120s, fault: { crash: worker2 } }
  - { at: 150s, docker: "service ls" }
  - { at: 200s, fault: { restart: worker2 } }
  - { at: 240s, docker: "node update --availability pause worker3" }
  - { at: 241s, fault: { kill_task: agent.worker3 } }
  - { at: 280s, docker: "service create --mode global --name once --restart-condition none alpine top" }
  - { at: 300s, docker: "node update --availability drain worker1" }
  - { at: 320s, docker: "node update --availability active worker1" }
until: 360s
expect:
  - { at: 30s, service: agent, running: 3, because: "A node that is Down gets no task." }
  - { by: 43s, service: agent, running: 4, because: "A new node gets its task at once." }
  - { by: 63s, service: agent, running: 3, because: "The task on a drained node stops and is not replaced elsewhere." }
  - { always: [ 63s, 90s ], service: agent, running: 3 }
  - { by: 91.5s, service: agent, running: 4, because: "An active node gets a new task without a restart delay." }
  - { between: [ 129s, 136.7s ], node: worker2, status: Down }
  - { at: 150s, service: agent, running: 3, replicas: 4/3, because: "The lost task still counts as running, although it is no longer desired." }
  - { by: 203s, service: agent, running: 4, because: "The returned node gets a new task at once." }
  - { always: [ 243s, 360s ], task: agent.worker3, state: Failed, because: "On a paused node, failed tasks are not replaced." }
  - { at: 290s, service: once, running: 3, because: "A paused node gets no new tasks." }
  - { always: [ 303s, 360s ], service: once, running: 2, because: "Its task on worker1 is not restarted until the spec changes." }
  - { by: 322s, service: agent, running: 3 }
