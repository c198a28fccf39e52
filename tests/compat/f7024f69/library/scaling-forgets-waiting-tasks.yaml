name: scaling-forgets-waiting-tasks
about: Scaling creates a new version of the service. The scheduler no longer retries pending tasks of an older version.
seed: 35
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: w1, memory: 4g }
    - { name: w2, memory: 4g, availability: drain }
timeline:
  # There is room for four tasks. The other two are pending, and would start as soon as there is more room.
  - { at: 0s, docker: "service create --detach --name web --replicas 6 --reserve-memory 1g nginx" }
  - { at: 20s, docker: "service scale --detach web=7" }
  - { at: 40s, docker: "node update --availability active w2" }
  - { at: 50s, id: tasks, docker: "service ps --no-trunc -f desired-state=running web" }
  # Any change of the service that replaces its tasks resolves this.
  - { at: 60s, docker: "service update --detach --force web" }
until: 120s
expect:
  - { at: 19s, service: web, running: 4, pending: 2 }
  - { at: 39s, service: web, running: 4, pending: 3 }
  - { by: 41s, task: web.7, state: Running, node: w2, because: "There is room for three more tasks, but only the newest task uses it." }
  - { always: [ 41s, 59s ], service: web, running: 5, pending: 2, because: "After a failed attempt, a task of an older version is not queued again." }
  - { command: tasks, prints: "no suitable node (2 nodes not available for new tasks; insufficient resources on 1 node)", because: "Their error is out of date." }
  - { at: 120s, service: web, running: 7, update: completed }
