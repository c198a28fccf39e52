# Written by swarm-sim survive or size. They replace or remove it: rename it to keep it.
name: holds
about: "Do all tasks run with 1 worker?"
cluster:
  managers: 1
  workers: 1
  settings: { health_checks: by-command, ties: by-id }
images:
  example/web:1: { cached: none }
timeline:
  - { at: 0s, docker: "stack deploy -c ../../web.yml pin" }
  - { at: 11s, traffic: { name: users-of-web-8080, to: pin_web:8080, through: all, rate: 10/s, for: 30s } }
sites:
  - { name: "port 8080", service: pin_web, data: [pin_web] }
until: 51s
expect:
  - { service: pin_web, alive: { min: 1 }, at: 51s }
seed: 0
