name: started-without-networks
about: A manager goes on alone while it starts a container. That takes no connections on networks that its node has left.
seed: 85839
cluster: { managers: 5, workers: 4, settings: { ties: by-id, snapshot_interval: 20, slow_follower_entries: 0 } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 199141ms, fault: { cut: [manager-5, all], one_way: true, for: 19106ms } }
  - { at: 460387ms, fault: { crash: manager-3, for: 3651ms } }
  - { at: 512837ms, on: manager-3, docker: "service update --image app:3 web" }
  - { at: 516502ms, on: manager-1, docker: "swarm init --force-new-cluster" }
until: 516668ms
