name: cpu-limits
about: A CPU limit must lie between 0.01 and the CPUs of the node. The upper end is recorded.
cluster: { managers: [{ name: m1, cpus: 2 }] }
timeline:
  - at: 0s
    docker:
      - service create -d --name all --limit-cpu 2 nginx
      - service create -d --name least --limit-cpu 0.01 nginx
      - service create -d --name tiny --limit-cpu 0.005 --restart-condition none nginx
  - { at: 10s, docker: service update -d --limit-cpu 2.5 all }
  - { at: 20s, id: tasks, docker: service ps --no-trunc all }
expect:
  - { at: 9s, service: all, running: 1 }
  - { at: 9s, service: least, running: 1 }
  - { at: 9s, task: tiny.1, state: Failed, error: 'failed to write "500 100000"' }
  - { at: 20s, service: all, running: 0, update: paused }
  - { command: tasks, prints: "range of CPUs is from 0.01 to 2.00, as there are only 2 CPUs available" }
