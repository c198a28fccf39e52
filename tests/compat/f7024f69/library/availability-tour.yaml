# Pause means "no new tasks", drain means "no tasks at all", and making the node active again undoes neither.
# AVAILABILITY is set by the operator; STATUS is observed by the cluster.
name: availability-tour
about: A paused node keeps its tasks but gets no new ones. A drained node loses all tasks. Nothing moves back.
seed: 7
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 20s, docker: "node update --availability pause worker1" }
  - { at: 20s, traffic: { name: paused, to: "web:8080", through: [ worker1 ], rate: 20/s, for: 80s } }
  - { at: 20s, traffic: { name: drained, to: "web:8080", through: [ worker2 ], rate: 20/s, for: 80s } }
  # With ties by id, web.2 is the task on worker1. Wherever it runs, its replacement does not go there.
  - { at: 30s, fault: { kill_task: web.2 } }
  - { at: 60s, docker: "node update --availability drain worker2" }
  - { at: 90s, docker: [ "node update --availability active worker1", "node update --availability active worker2" ] }
  - { at: 100s, docker: "service create --name second --replicas 2 nginx" }
until: 120s
expect:
  - { at: 19s, node: worker1, running: 1 }
  - { always: [ 20s, 29.9s ], node: worker1, running: 1, because: "Pause does not stop any task." }
  - { at: 25s, node: worker1, availability: Pause, status: Ready }
  - { between: [ 35.3s, 35.8s ], service: web, running: 3, because: "Its replacement starts after five seconds." }
  - { at: 40s, task: web.2, node: [ master, worker2 ], because: "A paused node gets no replacement." }
  - { always: [ 31s, 100s ], node: worker1, running: { max: 1 }, because: "Nor does it get the tasks of the drained node." }
  - { between: [ 63s, 64.2s ], service: web, running: 3, because: "The replacements do not wait for 5 s, only for the old tasks to stop." }
  - { at: 65s, node: master, running: { min: 2 }, because: "With worker1 paused, only one candidate is left." }
  - { always: [ 61s, 100s ], node: worker2, running: 0 }
  - { always: [ 90s, 100s ], node: master, running: { min: 2 }, because: "Nothing moves back to nodes that are active again." }
  - { at: 95s, node: worker1, availability: Active }
  # The routing mesh ignores availability: every node forwards requests, whether it has tasks or not.
  - { over: [ 40s, 59s ], traffic: paused, failed: 0, ok: { min: 300 } }
  - { over: [ 66s, 100s ], traffic: paused, failed: 0 }
  - { over: [ 40s, 59s ], traffic: drained, failed: 0, ok: { min: 300 } }
  - { over: [ 66s, 100s ], traffic: drained, failed: 0 }
  - { at: 110s, node: worker1, running: { min: 1 }, because: "The new service goes to the two nodes with the fewest tasks." }
  - { at: 110s, node: worker2, running: 1 }
