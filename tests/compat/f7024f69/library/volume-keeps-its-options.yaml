name: volume-keeps-its-options
about: New driver options replace the task, but a volume that exists keeps the options with which it was created.
cluster: { managers: [ m1 ] }
timeline:
  - at: 0s
    docker: service create --name files --mount source=files,target=/srv,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/mnt/old files
  - at: 20s
    docker: service update --mount-add source=files,target=/srv,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/mnt/new files
  - { at: 40s, id: unchanged, docker: "volume inspect --format '{{json .Options}}' files" }
  - { at: 41s, id: in-use, docker: "volume rm files" }
  - { at: 45s, docker: "service rm files" }
  # This volume only points to a folder, which stays. Removing a plain volume destroys its files.
  - { at: 55s, id: removed, docker: "volume rm files" }
  - at: 60s
    docker: service create --name files --mount source=files,target=/srv,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/mnt/new files
  - { at: 70s, id: changed, docker: "volume inspect --format '{{json .Options}}' files" }
until: 80s
expect:
  - { at: 39s, service: files, update: completed }
  - { command: unchanged, prints: '{"device":"/mnt/old","o":"bind","type":"none"}' }
  - { command: in-use, fails: "remove files: volume is in use" }
  - { command: removed, succeeds: true }
  - { command: changed, prints: '{"device":"/mnt/new","o":"bind","type":"none"}' }
