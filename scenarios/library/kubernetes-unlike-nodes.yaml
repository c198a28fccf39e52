# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-unlike-nodes
about: Twelve replicas on nodes with 2, 4 and 16 CPUs. Swarm counts tasks, and Kubernetes also weighs what is free.
seed: 1
params: { flags: "--reserve-cpu 0.5 --reserve-memory 1g" }
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: n1, cpus: 2, memory: 4g }
    - { name: n2, cpus: 4, memory: 8g }
    - { name: n3, cpus: 16, memory: 32g }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 12 ${flags} web:1" }
until: 20s
expect:
  - { at: 20s, node: n1, running: 4 }
  - { at: 20s, node: n3, running: 4, because: "Reservations filter nodes, and do not rank them." }
