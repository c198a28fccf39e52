name: own-part-in-a-network
about: "A process that took itself for gone still tells that it takes part: its records come in again after a freeze."
seed: 20079
cluster: { managers: 7, workers: 2, settings: { ties: seeded, snapshot_interval: 10000, slow_follower_entries: 500 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-5, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 25716ms, fault: { block: [manager-5, worker-2], port: 7946, one_way: true, for: 18852ms } }
  - { at: 62567ms, fault: { block: [manager-5, all], port: 7946, one_way: false, for: 1854ms } }
  - { at: 151140ms, fault: { stop: manager-1, for: 62592ms } }
  - { at: 151828ms, fault: { gossip_loss: [[manager-5, manager-3, manager-4, manager-7, worker-2, manager-6], [manager-1, manager-2, worker-1]], rate: 33%, one_way: true, for: 430ms } }
  - { at: 205448ms, fault: { cut: [manager-3, all], one_way: false, for: 15177ms } }
  - { at: 307984ms, fault: { crash: worker-1, for: 7933ms } }
  - { at: 318970ms, on: manager-5, docker: "node update --availability drain worker-2" }
  - { at: 522422ms, fault: { freeze: manager-4, for: 130663ms } }
  - { at: 566038ms, fault: { crash: manager-1, for: 2482ms } }
  - { at: 753895ms, fault: { lose_disk: worker-1, for: 4393ms } }
  - { at: 760256ms, on: manager-7, docker: "service scale web=6" }
  - { at: 1119743ms, fault: { freeze: manager-1, for: 49817ms } }
  - { at: 1267413ms, fault: { kill: manager-2, containers: die, for: 28867ms } }
until: 1526561ms
