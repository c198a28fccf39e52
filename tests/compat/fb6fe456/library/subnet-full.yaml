name: subnet-full
about: Tasks that stay New are waiting for addresses or ports. The scheduler does not consider them before that.
seed: 62
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/29 tiny" }
  - { at: 5s, docker: "service create --detach --name t --network tiny --constraint node.hostname==worker1 app" }
  - { at: 10s, id: small, docker: [ "network inspect tiny", "service inspect t" ] }
  # Five addresses besides the gateway: one for the service, one for the load balancer of worker1, and three for tasks.
  - { at: 20s, docker: "service scale --detach t=5" }
  - { at: 40s, docker: "service ps t" }
  - { at: 50s, id: used, docker: "network rm tiny" }
  - { at: 60s, docker: "service scale --detach t=3" }
  - { at: 75s, id: absent, docker: "service create --detach --name u --network nowhere app" }
  - { at: 80s, docker: "service rm t" }
  - { at: 100s, id: gone, docker: "network rm tiny" }
until: 110s
expect:
  - { at: 19s, service: t, running: 1 }
  - { at: 59s, service: t, running: 3 }
  - { at: 59s, task: t.4, state: New, error: "" }
  - { at: 59s, task: t.5, state: New, error: "", because: "The reason is only in the log of the manager." }
  - { command: small, prints: [ "10.9.0.0/29", "10.9.0.1", "10.9.0.2/29" ], because: "The network, the gateway, and the virtual address of the service." }
  - { command: used, fails: "is in use by service" }
  - { at: 70s, service: t, running: 3, replicas: 3/3, because: "Waiting tasks are removed first." }
  - { command: absent, fails: "network nowhere not found" }
  - { command: gone, succeeds: true }
