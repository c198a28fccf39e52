name: playground
about: Three hosts with Docker, and no swarm yet. A tutorial can rename or replace them.
cluster:
  start: empty
  managers: [manager1]
  workers: [worker1, worker2]
  settings: { ties: seeded, shell_files: per-host }
