name: leader-that-stood-still
about: A request waits for a leader that stands still, and is broken off when its engine is stopped.
seed: 29172
cluster: { managers: 5, workers: 4, settings: { ties: seeded, snapshot_interval: 10000, slow_follower_entries: 500 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 186411ms, fault: { freeze: manager-1, for: 18861ms } }
  - { at: 194946ms, on: manager-2, docker: "service scale web=4" }
  - { at: 204518ms, fault: { stop: manager-1, for: 96636ms } }
until: 205022ms
