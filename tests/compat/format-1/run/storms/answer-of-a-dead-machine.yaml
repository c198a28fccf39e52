name: answer-of-a-dead-machine
about: "A frozen machine loses power: the answers that it still had to send are lost."
seed: 21845
cluster: { managers: 1, workers: 0, settings: { ties: seeded, snapshot_interval: 10000, slow_follower_entries: 500 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 749601ms, fault: { freeze: manager-1, for: 102820ms } }
  - { at: 752880ms, fault: { crash: manager-1, for: 1587ms } }
until: 756001ms
