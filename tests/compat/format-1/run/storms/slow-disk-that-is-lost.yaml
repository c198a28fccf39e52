name: slow-disk-that-is-lost
about: "A slow disk is fast again while its host is in no swarm, and stays fast when the host joins again."
seed: 21339
cluster: { managers: 3, workers: 0, settings: { ties: seeded, snapshot_interval: 20, slow_follower_entries: 0 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 1817699ms, fault: { slow_disk: manager-2, by: 2454ms, for: 138187ms } }
  - { at: 1875205ms, fault: { lose_disk: manager-2, for: 18407ms } }
  - { at: 2130747ms, on: manager-3, docker: "service scale web=5" }
  - { at: 3640000ms, on: manager-2, docker: "swarm join --token manager-token manager-1:2377" }
  - { at: 3680000ms, on: manager-2, docker: "swarm join --token manager-token manager-1:2377" }
  - { at: 3710000ms, on: manager-2, docker: "swarm join --token manager-token manager-1:2377" }
  - { at: 3720000ms, id: last, on: manager-1, docker: "service update --force --update-parallelism 0 --replicas 5 web" }
  - { at: 3760000ms, traffic: { name: after, to: "web:8080", through: all, rate: 20/s, for: 20000ms } }
until: 3780000ms
expect:
  - { at: 3780000ms, cluster: { ready: 3 } }
  - { at: 3780000ms, cluster: { leader: [manager-1, manager-2, manager-3] } }
  - { at: 3780000ms, service: web, running: 5 }
  - { at: 3780000ms, traffic: after, failed: 0, ok: { min: 390 } }
  - { command: last, succeeds: true }
