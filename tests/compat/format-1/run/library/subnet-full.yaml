name: subnet-full
about: Tasks that wait in New wait for addresses or ports; no node is looked at before they have them.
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
  # Five addresses besides the gateway: the service, the load balancers of worker1, and three tasks.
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
  - { at: 59s, task: t.5, state: New, error: "", because: "The text stands in the manager's log only." }
  - { command: small, prints: [ "10.9.0.0/29", "10.9.0.1", "10.9.0.2/29" ], because: "Network, gateway, and the virtual address of the service." }
  - { command: used, fails: "is in use by service" }
  - { at: 70s, service: t, running: 3, replicas: 3/3, because: "Tasks that wait are the first to go." }
  - { command: absent, fails: "network nowhere not found" }
  - { command: gone, succeeds: true }
