name: network-of-a-created-container
about: "The engine stops between making a container and starting it: the container has its networks all the same."
seed: 21973
cluster: { managers: 1, workers: 1, settings: { ties: by-id, snapshot_interval: 100, slow_follower_entries: 50 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 3585365ms, fault: { crash: manager-1, for: 376ms } }
  - { at: 3592151ms, fault: { stop: manager-1, for: 320ms } }
until: 3715772ms
