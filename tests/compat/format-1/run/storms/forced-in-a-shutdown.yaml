name: forced-in-a-shutdown
about: The swarm is forced while a container is being taken out of service; what its engine knows of networks stays.
seed: 27947
cluster: { managers: 3, workers: 4, settings: { ties: seeded, snapshot_interval: 10000, slow_follower_entries: 500 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-3, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 33606ms, fault: { crash: manager-3, for: 1423ms } }
  - { at: 45946ms, fault: { stop: manager-3, for: 15054ms } }
  - { at: 62937ms, on: manager-2, docker: "service scale web=8" }
  - { at: 85749ms, on: manager-2, docker: "service create --name more-1 --replicas 2 flaky" }
  - { at: 142995ms, on: manager-2, docker: "service update --image app:3 web" }
  - { at: 149363ms, fault: { kill: manager-1, containers: survive, for: 10086ms } }
  - { at: 181232ms, on: manager-1, docker: "swarm init --force-new-cluster" }
until: 181733ms
