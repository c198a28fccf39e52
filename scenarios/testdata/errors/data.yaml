name: data
cluster: { managers: 1, shared_folders: [ mnt ] }
images:
  a: { data: { second_writer: fails } }
  b: { data: { paths: [ data ], second_writer: fail, reads: major, version: new } }
  c: { on: { manager-1: { data: { paths: [ /data ] } } } }
timeline:
  - { at: 0s, docker: "service create --name db a" }
  - { at: 1s, docker: "volume update" }
  - { at: 2s, docker: "volume create --sharing all data" }
  - { at: 3s, docker: "volume ls --format {{.Nam}}" }
expect:
  - { at: 5s, service: db, data: safe }
  - { at: 5s, node: manager-1, data: kept }
