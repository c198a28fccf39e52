# Three services with the same broken program. Only their restart policies differ.
name: crash-loop
about: A program crashes immediately. By default, Swarm restarts it forever at a constant pace. A limit of attempts ends that, unless its time window is too short.
seed: 4
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  crasher: { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --detach --name a crasher" }
  - { at: 0s, docker: "service create --detach --name b --restart-max-attempts 3 crasher" }
  - { at: 0s, docker: "service create --detach --name c --restart-max-attempts 3 --restart-window 10s crasher" }
  - { at: 120s, id: look, docker: "service ps a b c" }
  - { at: 130s, id: force, docker: "service update --detach --force b" }
until: 200s
expect:
  # One attempt about every 6.5 s: the restart delay of five seconds never changes.
  - { sometimes: [ 100s, 120s ], service: a, running: 1 }
  - { always: [ 60s, 200s ], service: a, tasks: { min: 5, max: 6 }, because: "Five tasks are kept: the live one and four that ended." }
  - { always: [ 30s, 130s ], service: b, running: 0, because: "There are three replacements and no more." }
  - { at: 120s, service: b, tasks: 4, because: "With a limit of attempts, one more task than that is kept." }
  - { at: 120s, task: b.1, state: Failed, desired: Shutdown, error: "task: non-zero exit (1)" }
  - { sometimes: [ 100s, 120s ], service: c, running: 1, because: "Only restarts in the last ten seconds count, and there are never three." }
  - { sometimes: [ 130s, 135s ], service: b, running: 1, because: "With a new spec, the count starts again." }
  - { always: [ 165s, 200s ], service: b, running: 0 }
  - { command: force, succeeds: true }
  - { sometimes: [ 190s, 200s ], service: a, running: 0 }
  - { sometimes: [ 190s, 200s ], service: c, running: 0 }
  - { at: 200s, service: b, update: paused }
