name: given-up-by-itself
about: "A thawed node remembers the process before: its successor gives up itself, and forgets its own backend."
seed: 21632
cluster: { managers: 4, workers: 1, settings: { ties: seeded, snapshot_interval: 100, slow_follower_entries: 50 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-3, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 249454ms, on: manager-4, docker: "service scale web=6" }
  - { at: 690668ms, fault: { freeze: manager-3, for: 85190ms } }
  - { at: 748597ms, fault: { crash: manager-2, for: 3184ms } }
until: 1112478ms
