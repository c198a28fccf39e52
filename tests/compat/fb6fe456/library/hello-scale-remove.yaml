name: hello-scale-remove
about: A service is the desired state, tasks are attempts to reach it, and containers run the program. They change at different times.
seed: 3
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  alpine: { ignores_stop: true } # ping ignores SIGTERM when it runs as process 1
timeline:
  - { at: 0s, id: create, docker: "service create --replicas 1 --name helloworld alpine ping docker.com" }
  - { at: 10s, id: look, docker: [ "service ls", "service ps helloworld" ] }
  - { at: 20s, id: scale, docker: "service scale helloworld=5" }
  - { at: 40s, docker: "service ps helloworld" }
  - { at: 60s, id: remove, docker: "service rm helloworld" }
  - { at: 61s, id: after, docker: "service ls" }
until: 90s
expect:
  - { by: 0.9s, service: helloworld, running: 1 }
  - { at: 19s, service: helloworld, replicas: 1/1 }
  - { by: 21s, service: helloworld, running: 5, because: "Four new tasks get the slots 2 to 5; the first task is not affected." }
  - { always: [ 21s, 59s ], node: master, running: { min: 1, max: 2 } }
  - { always: [ 21s, 59s ], node: worker1, running: { min: 1, max: 2 } }
  - { at: 59s, service: helloworld, update: none, because: "Scaling is not an update." }
  - { command: create, succeeds: true }
  - { command: remove, succeeds: true }
