# One slow database makes three slow services, because each waits for the next. A timeout at every hop prevents an
# outage of the last one from blocking all others.
name: request-chain
about: Users call web, web calls api, api calls db. A failure of the only database affects all of them.
seed: 33
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  web: { server: { takes: 2ms, calls: [ { to: "api:80", timeout: 2s } ] } }
  api: { server: { takes: { uniform: [ 2ms, 6ms ] }, calls: [ { to: "db:6379", timeout: 1s, keep_alive: true } ] } }
  db: { server: { takes: { exponential: 5ms }, at_once: 20 } }
timeline:
  - { at: 0s, docker: "network create -d overlay shop" }
  - { at: 1s, docker: "service create --name db --network shop --constraint node.hostname==worker2 db" }
  - { at: 1s, docker: "service create --name api --network shop --replicas 3 api" }
  - { at: 1s, docker: "service create --name web --network shop --replicas 3 --publish 8080:80 web" }
  - { at: 20s, traffic: { name: users, to: "web:8080", through: [ master, worker1, worker2 ], rate: 100/s, arrivals: poisson, for: 60s } }
  - { at: 40s, docker: "service update --force api" }
  - { at: 60s, fault: { kill_task: db.1 } }
until: 90s
expect:
  - { over: [ 20s, 40s ], traffic: users, failed: 0 }
  - { over: [ 60s, 65s ], traffic: users, ok: { max: 30 }, because: "Without the database, no service can answer." }
  - { over: [ 67s, 80s ], traffic: users, failed: 0, because: "The database is back after its restart delay." }
