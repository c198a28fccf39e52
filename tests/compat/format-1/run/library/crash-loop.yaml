# Three services, one broken program. What differs is only how much patience they ask for.
name: crash-loop
about: A program crashes at once. By default it is tried for ever at a constant pace; a limit of attempts ends that, unless a short window makes it forget.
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
  # One attempt every 6.5 s or so: never less than five seconds apart, never more.
  - { sometimes: [ 100s, 120s ], service: a, running: 1 }
  - { always: [ 60s, 200s ], service: a, tasks: { min: 5, max: 6 }, because: "Five rows are kept: the live task and four dead ones." }
  - { always: [ 30s, 130s ], service: b, running: 0, because: "Three replacements, and no more." }
  - { at: 120s, service: b, tasks: 4, because: "With a limit of attempts one row more than that is kept." }
  - { at: 120s, task: b.1, state: Failed, desired: Shutdown, error: "task: non-zero exit (1)" }
  - { sometimes: [ 100s, 120s ], service: c, running: 1, because: "Only restarts of the last ten seconds count, and there are never three of them." }
  - { sometimes: [ 130s, 135s ], service: b, running: 1, because: "A new spec begins to count anew." }
  - { always: [ 165s, 200s ], service: b, running: 0 }
  - { command: force, succeeds: true }
