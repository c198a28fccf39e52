name: managers-that-never-meet
about: Both managers have gone on alone, one after the other. The gossip of the last one is found by nobody who took another one for the only manager.
seed: 97194
cluster: { managers: 2, workers: 4, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
images:
  flaky: { exit: { code: 1, after: 40s } }
timeline:
  - { at: 1s, on: manager-2, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 1412147ms, fault: { kill: manager-2, containers: survive, for: 4559ms } }
  - { at: 1486515ms, on: manager-1, docker: "service create --name more-2 --replicas 2 flaky" }
  - { at: 2036604ms, on: worker-1, docker: "swarm leave --force" }
  - { at: 2068116ms, fault: { lose_disk: worker-2, for: 26142ms } }
  - { at: 2945918ms, fault: { crash: worker-3, for: 56476ms } }
  - { at: 2961209ms, on: worker-4, docker: "swarm leave --force" }
  - { at: 2993184ms, on: manager-1, docker: "swarm init --force-new-cluster" }
  - { at: 3056918ms, on: manager-2, docker: "swarm init --force-new-cluster" }
until: 3568001ms
