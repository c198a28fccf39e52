name: answers-held-back
about: "Answers that were given in time arrive after their process has ended, because links hold them back."
seed: 20133
cluster: { managers: 5, workers: 4, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
images: { flaky: { exit: { code: 1, after: 40s } } }
timeline:
  - { at: 1s, on: manager-5, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 1461570ms, fault: { cut: [manager-5, all], one_way: false, for: 40990ms } }
  - { at: 1468414ms, on: manager-2, docker: "service update --image app:3 web" }
  - { at: 1515960ms, fault: { cut: [[manager-3, worker-2, worker-4, manager-2, manager-5, worker-3, manager-1, worker-1], [manager-4]], one_way: false, for: 23922ms } }
  - { at: 1530923ms, fault: { gossip_loss: [manager-2, all], rate: 52%, one_way: false, for: 2705ms } }
  - { at: 1612334ms, fault: { crash: manager-1, for: 22492ms } }
  - { at: 1651423ms, fault: { block: [manager-1, manager-3], port: 4789, one_way: false, for: 28422ms } }
  - { at: 1670618ms, on: manager-1, docker: "service update --force web" }
  - { at: 1707422ms, fault: { block: [[worker-2, worker-4, manager-2], [worker-3, manager-1, manager-3, manager-4, manager-5, worker-1]], port: 7946, one_way: true, for: 24794ms } }
  - { at: 1781489ms, fault: { loss: [worker-2, all], rate: 57%, one_way: false, for: 19976ms } }
  - { at: 1825022ms, fault: { gossip_loss: [manager-4, worker-3], rate: 10%, one_way: false, for: 148241ms } }
  - { at: 1836161ms, fault: { gossip_loss: [[manager-1, manager-4, worker-2, manager-5, worker-4, worker-3, manager-2], [manager-3, worker-1]], rate: 64%, one_way: false, for: 22659ms } }
  - { at: 1840137ms, fault: { cut: [manager-4, all], one_way: false, for: 367ms } }
  - { at: 1846764ms, on: manager-1, docker: "service scale web=6" }
  - { at: 1874939ms, fault: { crash: manager-5, for: 3328ms } }
  - { at: 1876409ms, on: manager-2, docker: "node update --availability active manager-2" }
  - { at: 1896254ms, fault: { lose_disk: manager-1, for: 507ms } }
  - { at: 1978865ms, fault: { cut: [[worker-3, manager-4, manager-3, worker-1, manager-2, worker-4, manager-5], [worker-2, manager-1]], one_way: false, for: 28653ms } }
  - { at: 1984321ms, fault: { stop: manager-4, for: 11267ms } }
  - { at: 1988587ms, fault: { cut: [worker-2, all], one_way: false, for: 2407ms } }
  - { at: 1990740ms, on: manager-5, docker: "service update --image app:2 web" }
  - { at: 2060135ms, fault: { cut: [[manager-4, worker-1], [worker-4, manager-1, manager-5, worker-3, manager-2, worker-2, manager-3]], one_way: false, for: 25932ms } }
  - { at: 2086030ms, fault: { block: [[worker-2, worker-1, manager-4, manager-2], [worker-4, worker-3, manager-5, manager-1, manager-3]], port: 2377, one_way: false, for: 74857ms } }
  - { at: 2096730ms, fault: { stop: manager-4, for: 1820ms } }
  - { at: 2105648ms, on: manager-5, docker: "service update --image app:2 web" }
  - { at: 2119845ms, fault: { crash: worker-1, for: 14906ms } }
  - { at: 2242907ms, fault: { cut: [worker-3, manager-3], one_way: false, for: 103898ms } }
  - { at: 2248297ms, on: manager-2, docker: "service scale web=1" }
  - { at: 2380207ms, fault: { crash: manager-3, for: 13255ms } }
  - { at: 2391178ms, fault: { gossip_loss: [worker-3, all], rate: 91%, one_way: false, for: 481ms } }
  - { at: 2426274ms, fault: { block: [manager-2, manager-1], port: 4789, one_way: false, for: 52316ms } }
  - { at: 2436271ms, fault: { cut: [manager-2, manager-1], one_way: false, for: 139287ms } }
  - { at: 2450149ms, fault: { freeze: manager-3, for: 9762ms } }
  - { at: 2470317ms, fault: { gossip_loss: [[manager-4, worker-2, manager-3], [worker-1, manager-5, manager-2, manager-1, worker-3, worker-4]], rate: 14%, one_way: false, for: 21271ms } }
  - { at: 2554171ms, fault: { freeze: worker-1, for: 24697ms } }
  - { at: 2565768ms, fault: { slow: [worker-1, all], by: 1667ms, one_way: true, for: 24246ms } }
  - { at: 2571456ms, on: manager-4, docker: "service scale web=7" }
  - { at: 2625691ms, fault: { crash: worker-3, for: 3456ms } }
  - { at: 2646923ms, fault: { stop: manager-5, for: 102575ms } }
  - { at: 2673369ms, fault: { lose_disk: worker-2, for: 26161ms } }
  - { at: 2703445ms, fault: { crash: worker-3, for: 492ms } }
  - { at: 2734100ms, fault: { crash: manager-1, for: 125051ms } }
  - { at: 2745528ms, on: manager-2, docker: "service update --force web" }
  - { at: 2773620ms, fault: { lose_disk: manager-3, for: 803ms } }
  - { at: 2862085ms, on: manager-2, docker: "service update --force web" }
  - { at: 2872601ms, fault: { block: [manager-5, all], port: 4789, one_way: false, for: 4652ms } }
until: 2879079ms
