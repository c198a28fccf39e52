name: playground
about: Three hosts with Docker, and no swarm yet.
cluster:
  start: empty
  managers: [manager1]
  workers: [worker1, worker2]
