name: two-writers
about: With start-first, the old and the new task have one volume at once. A lock stops the update; without one, data is damaged.
cluster: { managers: [ m1 ] }
images:
  locking:
    data: { paths: [ /data ], second_writer: fails }
    health: { interval: 2s }
  careless: { data: { paths: [ /data ], second_writer: damages } }
timeline:
  - { at: 0s, docker: "service create --name locking --update-order start-first --mount source=locked,target=/data locking:1" }
  - { at: 0s, docker: "service create --name careless --update-order start-first --mount source=unlocked,target=/data careless:1" }
  - { at: 20s, docker: "service update --detach --env-add A=1 careless" }
  - { at: 40s, docker: "service update --detach --env-add A=1 locking" }
  - { at: 70s, docker: "service update --detach --update-order stop-first --env-add A=2 locking" }
until: 100s
expect:
  - { at: 39s, service: careless, update: completed, data: damaged, because: "Swarm sees nothing wrong." }
  - { at: 69s, service: locking, update: paused }
  - { at: 100s, service: locking, update: completed, running: 1, because: "With stop-first the lock is free." }
  - { always: [ 0s, 100s ], service: locking, data: kept }
