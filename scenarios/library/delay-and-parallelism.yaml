# The duration of an update is: slots per worker x (time per slot + delay) + monitor. Parallelism is the number of
# independent workers. Each pauses for the delay after every slot, including the last. They do not wait for each other.
name: delay-and-parallelism
about: The duration of an update follows from parallelism, delay and monitor.
seed: 3
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  # It is a cache here, so a new task needs no data.
  redis: { like: redis, data: ~ }
timeline:
  - { at: 0s, docker: "service create --replicas 3 --name redis --update-delay 10s redis:3.0.6" }
  - { at: 30s, docker: "service update --image redis:3.0.7 redis" }
  - { at: 100s, docker: "service create --replicas 10 --name ten --update-parallelism 2 --update-delay 5s redis:3.0.6" }
  - { at: 130s, docker: "service update --image redis:3.0.7 ten" }
  - { at: 200s, docker: "service update --detach --update-parallelism 0 --image redis:7 ten" }
until: 240s
expect:
  # 3 x (1.7 to 1.9 s + 10 s) + 11 s: with a delay of at least five seconds, the monitor period is one second longer.
  - { between: [ 75.9s, 77s ], service: redis, update: Completed }
  - { always: [ 30s, 100s ], service: redis, running: { min: 2 } }
  # Two workers with five slots each: 5 x (1.7 to 1.9 s + 5 s) + 6 s.
  - { between: [ 169s, 171s ], service: ten, update: Completed }
  - { always: [ 130s, 199s ], service: ten, running: { min: 8 }, because: "Two workers update at most two slots at a time." }
  - { at: 200.5s, service: ten, running: 0, because: "Parallelism 0 means no limit: all ten slots are updated at once." }
  - { by: 202.5s, service: ten, running: 10 }
  # One slot per worker, the delay and the monitor period: 1.8 + 5 + 6 s.
  - { between: [ 212s, 214s ], service: ten, update: Completed }
