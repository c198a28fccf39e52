# Without a health check, "running" means that the process exists. With one, it means that the program answers, which
# matters for routing, updates and replacements.
name: unhealthy-replaced
about: A process is running but does not answer. Its health check detects this, and the task is replaced.
seed: 18
cluster: { managers: [ master ], workers: [ worker1, worker2 ] }
images:
  api: { health: { after: 12s }, on: { worker1: { health: { after: 12s, until: 59s }, server: { hangs_after: 59s } } } }
timeline:
  - { at: 0s, docker: "service create --name api --replicas 3 --publish 8080:80 --health-cmd 'curl -f localhost' --health-interval 5s --health-retries 3 api:1" }
  - { at: 5s, traffic: { name: early, to: "api:8080", through: [ master ], rate: 10/s, for: 5s } }
  - { at: 20s, traffic: { name: users, to: "api:8080", through: [ master ], rate: 30/s, timeout: 2s, for: 80s } }
  - { at: 90s, id: why, docker: "service ps --no-trunc --filter desired-state=shutdown api" }
until: 110s
expect:
  - { at: 12s, task: api.1, state: Starting }
  - { at: 12s, service: api, running: 0, because: "A task is Starting until its first successful check." }
  - { at: 12s, traffic: early, ok: 0, because: "It gets no requests before that." }
  - { between: [ 15s, 17s ], service: api, running: 3 }
  - { always: [ 17s, 69s ], service: api, running: 3, because: "One failed check is not enough." }
  - { between: [ 69s, 81s ], service: api, running: 2, because: "The third failure in a row ends the container." }
  # It exits with 0 when it is told to stop. If it had to be killed, it would be Failed with the error "task: non-zero
  # exit (137): dockerexec: unhealthy container".
  - { command: why, prints: "worker1   Shutdown        Complete" }
  - { over: [ 20s, 58s ], traffic: users, failed: 0 }
  - { over: [ 60s, 68s ], traffic: users, timeout: { min: 76, max: 84 }, because: "A third of the requests goes to the hanging task, because the load balancers do not check tasks." }
  - { over: [ 83s, 100s ], traffic: users, failed: 0 }
  - { between: [ 86s, 102s ], service: api, running: 3, because: "It starts after the restart delay and is healthy 12 s later." }
