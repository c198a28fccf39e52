name: database-major-upgrade
about: A new major version cannot read the files of the old one, so it exits until the update is rolled back.
cluster: { managers: [ m1 ] }
images:
  db: { data: { volumes: [ /var/lib/db ], second_writer: fails, reads: same_major } }
timeline:
  - { at: 0s, docker: "service create --name db --mount source=dbdata,target=/var/lib/db db:16.3" }
  - { at: 20s, docker: "service update --detach --image db:16.4 db" }
  - { at: 40s, docker: "service update --detach --image db:17.0 db" }
  - { at: 70s, docker: "service rollback --detach db" }
until: 100s
expect:
  - { at: 39s, service: db, update: completed, running: 1 }
  - { at: 69s, service: db, update: paused }
  - { at: 100s, service: db, update: rollback_completed, running: 1, because: "The new version has not touched the files." }
  - { always: [ 0s, 100s ], service: db, data: kept }
