name: started-in-a-shutdown
about: An engine is told to stop while it starts a container. Nobody hears that this one takes connections.
seed: 80528
cluster: { managers: 7, workers: 3, settings: { ties: by-id, snapshot_interval: 100, slow_follower_entries: 50 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-6, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 112653ms, on: manager-3, docker: "service scale web=6" }
  - { at: 119455ms, on: manager-4, docker: "service create --name more-0 --replicas 2 flaky" }
  - { at: 127579ms, on: manager-6, docker: "service scale web=3" }
  - { at: 173964ms, fault: { kill: manager-6, containers: die, for: 25117ms } }
  - { at: 213462ms, on: manager-6, docker: "service scale web=6" }
  - { at: 251155ms, on: manager-5, docker: "service update --force web" }
  - { at: 281685ms, fault: { stop: manager-4, for: 3001ms } }
  - { at: 293335ms, on: manager-5, docker: "service update --image app:3 web" }
  - { at: 359915ms, on: manager-4, docker: "service update --image app:2 web" }
  - { at: 382985ms, fault: { stop: manager-4, for: 20958ms } }
until: 383154ms
