name: anonymous-volume
about: An image's VOLUME is new for each task, unless the service mounts something at exactly that path.
cluster: { managers: [ m1 ] }
images:
  db: { data: { volumes: [ /var/lib/db/data ] } }
timeline:
  # One folder too high: the anonymous volume of the image covers the place where the data is.
  - { at: 0s, docker: "service create --name above --mount source=above,target=/var/lib/db db:1" }
  - { at: 0s, docker: "service create --name exact --mount source=exact,target=/var/lib/db/data db:1" }
  - { at: 20s, docker: "service update --env-add A=1 above" }
  - { at: 20s, docker: "service update --env-add A=1 exact" }
  - { at: 40s, id: listed, docker: "volume ls --format {{.Driver}} --filter label=com.docker.volume.anonymous" }
  - { at: 45s, docker: "service rm above" }
  - { at: 55s, id: after-rm, docker: "volume ls" }
until: 60s
expect:
  - { at: 40s, service: above, update: completed, data: empty }
  - { at: 40s, service: exact, update: completed, data: kept }
  - { command: listed, prints: "local\nlocal\n", because: "The old volume stays as long as the old container does." }
  - { command: after-rm, prints: "VOLUME NAME\nlocal     above\nlocal     exact\n", because: "Anonymous volumes go with their service." }
