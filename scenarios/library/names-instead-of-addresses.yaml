# The name and the virtual address belong to the service and never change, but tasks come and go. Only use
# `tasks.<name>` if you need the addresses of the tasks, and do not cache them.
name: names-instead-of-addresses
about: One service finds another by name while its tasks are replaced. The virtual IP stays the same, the addresses of tasks do not.
seed: 5
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  # It is a cache here, so a new task needs no data.
  redis: { like: redis, data: ~ }
timeline:
  - { at: 0s, docker: "network create -d overlay backend" }
  - { at: 2s, docker: "service create --detach --name db --network backend --replicas 3 redis" }
  - { at: 10s, docker: "service create --detach --name web --network backend --constraint node.hostname==worker1 nginx" }
  - { at: 15s, id: network, docker: "network inspect backend" }
  - { at: 15s, id: before, docker: "service inspect db" }
  - { at: 20s, traffic: { name: by-name, to: "db:6379", from: web, rate: 20/s, connect_timeout: 1s, for: 50s } }
  - { at: 20s, traffic: { name: by-tasks, to: "tasks.db:6379", from: web, rate: 20/s, connect_timeout: 1s, for: 50s } }
  - { at: 20s, traffic: { name: by-address, to: "tasks.db:6379", from: web, dns: cached, rate: 20/s, connect_timeout: 1s, for: 50s } }
  - { at: 30s, docker: "service scale --detach db=1" }
  - { at: 50s, docker: "service update --detach --force db" }
  - { at: 75s, id: after, docker: "service inspect db" }
until: 80s
expect:
  - { command: network, prints: [ "10.0.1.0/24", "10.0.1.1" ] }
  - { command: before, prints: "10.0.1.2/24" }
  - { command: after, prints: "10.0.1.2/24", because: "The address belongs to the service and does not depend on its tasks." }
  - { at: 29s, traffic: by-name, failed: 0, tasks: 3 }
  - { at: 29s, traffic: by-tasks, failed: 0, tasks: 3 }
  - { over: [ 35s, 50s ], traffic: by-name, failed: 0 }
  - { over: [ 35s, 50s ], traffic: by-address, failed: { min: 150 }, because: "Two of its three cached addresses belong to tasks that are gone." }
  - { over: [ 51s, 53s ], traffic: by-name, refused: { min: 6 }, because: "The only task is stopping: the name still resolves, but there is no backend behind the address." }
  - { over: [ 51s, 53s ], traffic: by-tasks, unresolved: { min: 10 } }
  - { over: [ 56s, 70s ], traffic: by-name, failed: 0, because: "The new task is reached through the same virtual address." }
  - { over: [ 56s, 70s ], traffic: by-tasks, failed: 0 }
  - { over: [ 56s, 70s ], traffic: by-address, ok: 0, because: "All of its cached addresses are gone." }
