name: data-left-behind
about: Swarm moves a task, but not its volume. The database runs again, with an empty one.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, { name: w2, availability: pause } ]
images:
  db: { data: { paths: [ /var/lib/db ] } }
timeline:
  - { at: 0s, docker: "service create --name db --mount source=dbdata,target=/var/lib/db db:1" }
  - at: 5s
    docker: "service create --name pinned --constraint node.hostname==w1 --mount source=pinned,target=/var/lib/db db:1"
  - { at: 15s, docker: "node update --availability active w2" }
  - { at: 30s, fault: { crash: w1, for: 40s } }
  # Both hosts now have a volume with this name. They have nothing else in common.
  - { at: 80s, id: on-w1, on: w1, docker: "volume ls" }
  - { at: 81s, id: on-w2, on: w2, docker: "volume ls" }
  - { at: 90s, docker: "service update --constraint-add node.hostname==w1 db" }
until: 120s
expect:
  - { at: 29s, service: db, running: 1, data: kept }
  - { at: 65s, service: db, running: 1, data: empty, because: "For Swarm the service has healed. Its data is on w1." }
  - { at: 65s, service: pinned, running: 0, because: "A task that is pinned to its data waits for its host." }
  - { command: on-w1, prints: dbdata }
  - { command: on-w2, prints: dbdata }
  - { at: 120s, service: db, running: 1, data: older, because: "Back on w1, it lacks what it wrote on w2." }
  - { always: [ 0s, 120s ], service: pinned, data: kept }
  - { at: 120s, service: pinned, running: 1 }
