# --reserve-cpu and --reserve-memory count, --limit-cpu and --limit-memory do not.
name: reservations
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ { name: w1, cpus: 4, memory: 4g } ]
  settings: { ties: by-id }
timeline:
  - { at: 0s, docker: "service create --detach --name cpu --replicas 4 --reserve-cpu 1.5 nginx" }
  - { at: 10s, docker: "service create --detach --name memory --replicas 4 --reserve-memory 1536m nginx" }
  - { at: 20s, docker: "service create --detach --name limited --replicas 9 --limit-cpu 4 --limit-memory 4g nginx" }
  # One CPU and 1 GiB are left: enough for one more task, but not for two.
  - { at: 30s, docker: "service update --detach --reserve-cpu 0.5 cpu" }
  - { at: 60s, docker: "service update --detach --reserve-memory 1g memory" }
  - { at: 90s, docker: "service create --detach --name huge --reserve-memory 5g nginx" }
until: 100s
expect:
  - { at: 9s, service: cpu, running: 2, pending: 2 }
  - { at: 9s, task: cpu.4, error: "no suitable node (1 node not available for new tasks; insufficient resources on 1 node)" }
  - { at: 19s, service: memory, running: 2, pending: 2 }
  - { at: 29s, service: limited, running: 9 }
  - { at: 59s, service: cpu, running: 4 }
  - { at: 89s, service: memory, running: 4 }
  - { at: 100s, task: huge.1, state: Pending, error: "insufficient resources on 1 node", because: "A reservation above the capacity of every node is not an error." }
