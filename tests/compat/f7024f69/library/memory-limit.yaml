# The kernel kills a program at its memory limit. Swarm shows only the exit code 137, as after any other kill. If the
# victim is a child process, it shows nothing at all.
name: memory-limit
about: A cache grows to 300 MB under a limit of 200 MB, and is killed again and again until the limit is raised.
cluster: { managers: [ master ], workers: [ worker1 ] }
images:
  cache: { memory: { start: 100M, grows: 10M/s, up_to: 300M } }
  reports: { memory: { start: 400M, in_child: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name cache --limit-memory 200M cache:1" }
  - { at: 0s, docker: "service create --detach --name reports --limit-memory 200M reports:1" }
  - { at: 50s, id: history, docker: "service ps --no-trunc cache" }
  - { at: 52s, docker: "service update --detach --limit-memory 400M cache" }
until: 200s
expect:
  - { always: [ 1s, 10s ], service: cache, alive: 1 }
  - { at: 11s, service: cache, alive: 0, because: "The 100 MB up to the limit take 10 s." }
  - { command: history, prints: "task: non-zero exit (137)" }
  - { always: [ 60s, 200s ], service: cache, running: 1, because: "It stops growing below the new limit." }
  - { always: [ 1s, 200s ], service: reports, running: 1, tasks: 1, because: "The container survives its child process." }
