# With stop-first, the download is part of the outage: the old task is told to stop when the new one is created, long
# before the new one has its image. Pull the image in advance, or use start-first.
name: slow-image-pull
about: Pulling the new version takes 90 s. With stop-first, a replica is missing all that time; with start-first or an image that is already there, none is.
seed: 9
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  "web:2": { pull: 90s, cached: [] }
  "api:2": { pull: 90s, cached: [] }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 3 --publish 8080:80 web:1" }
  - { at: 0s, docker: "service create --detach --name api --replicas 3 --publish 8081:80 api:1" }
  - { at: 0s, docker: "service create --detach --name warm --replicas 3 --publish 8082:80 warm:1" }
  - { at: 30s, docker: "service update --detach --image web:2 web" }
  - { at: 30s, docker: "service update --detach --update-order start-first --image api:2 api" }
  - { at: 30s, docker: "service update --detach --image warm:2 warm" } # every node has it already
until: 360s
expect:
  - { at: 29s, service: web, running: 3 }
  - { always: [ 31s, 119s ], service: web, running: 2, because: "The old task stops at once, not after the pull." }
  - { always: [ 30s, 360s ], service: web, running: { min: 2 } }
  # Three slots of 90.7 s and the monitor period.
  - { between: [ 306s, 309s ], service: web, update: Completed }
  - { always: [ 30s, 360s ], service: api, running: { min: 3 }, because: "The old task keeps running until the new one is up." }
  - { at: 360s, service: api, update: Completed, running: 3 }
  - { between: [ 46s, 47s ], service: warm, update: Completed }
