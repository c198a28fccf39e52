name: shared-volume
about: With the options of an NFS export in its mount, a task finds its data on every host.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, { name: w2, availability: pause } ]
images:
  db: { data: { paths: [ /var/lib/db ], second_writer: fails } }
timeline:
  - at: 0s
    docker: >-
      service create --name db
      --mount source=dbdata,target=/var/lib/db,volume-opt=type=nfs,volume-opt=o=addr=10.1.0.9,volume-opt=device=:/export/db db:1
  - { at: 15s, docker: "node update --availability active w2" }
  - { at: 30s, fault: { lose_disk: w1 } }
  - { at: 70s, id: options, on: w2, docker: "volume inspect --format '{{.Options.device}}' dbdata" }
until: 90s
expect:
  - { at: 29s, task: db.1, node: w1 }
  - { at: 90s, task: db.1, node: w2, state: Running }
  - { command: options, prints: ":/export/db", because: "The engine of w2 has created a volume of its own for the same export." }
  - { always: [ 0s, 90s ], service: db, data: kept }
