# The container is not restarted. The manager sees that only two of three desired tasks are running, and creates a new
# task for the slot. The five seconds in between are the restart delay, which can be configured.
name: kill-a-container
about: A container is killed. Its slot gets a new task, which starts when the restart delay of five seconds is over.
seed: 6
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 20s, traffic: { name: users, to: "web:8080", through: [ master ], rate: 50/s, for: 35s } }
  - { at: 30s, fault: { kill_task: web.2 } }
  - { at: 31s, id: soon, docker: [ "service ls", "service ps web" ] }
  - { at: 40s, id: later, docker: "service ps web" }
until: 60s
expect:
  - { at: 29s, service: web, running: 3, tasks: 3 }
  - { by: 30.2s, service: web, running: 2, replicas: 2/3 }
  - at: 31s
    task: web.2
    state: Ready
    desired: Ready
    because: "The new task and its container are created at once, but must not start yet."
  - { always: [ 30.2s, 35s ], service: web, running: 2 }
  - { between: [ 35s, 35.8s ], service: web, running: 3, because: "The restart delay of five seconds, and the time for a start." }
  - over: [ 30s, 31s ]
    traffic: users
    failed: { max: 4 }
    because: "Every third new connection goes to the dead container until the node learns about its end."
  - { over: [ 31s, 55s ], traffic: users, failed: 0 }
  - { at: 60s, service: web, tasks: 4, because: "The dead task stays in the task history." }
  - { at: 60s, task: web.2, state: Running }
