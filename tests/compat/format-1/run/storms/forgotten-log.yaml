name: forgotten-log
about: A manager that the forced swarm has sent away joins the old one again without its log; nothing is promised then.
seed: 43759
cluster: { managers: 7, workers: 3, settings: { ties: by-id, snapshot_interval: 100, slow_follower_entries: 50 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-7, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 62549ms, on: manager-7, docker: "service update --image app:3 web" }
  - { at: 128228ms, fault: { freeze: manager-1, for: 1947ms } }
  - { at: 138915ms, on: manager-4, docker: "swarm init --force-new-cluster" }
  - { at: 140377ms, fault: { block: [[worker-2, manager-1, manager-3, manager-6, worker-1, manager-5, manager-2], [manager-7, manager-4, worker-3]], port: 2377, one_way: true, for: 148326ms } }
until: 173387ms
