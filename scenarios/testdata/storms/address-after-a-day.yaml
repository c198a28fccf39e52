name: address-after-a-day
about: A task waits for an address until orphaned tasks give theirs back. Its time to start counts from then.
seed: 16
cluster: { managers: [m1, m2, m3], workers: [w1, { name: w2, down: true }] }
images: { ign: { ignores_stop: true } }
failures: [{ fault: { freeze: workers }, between: { exponential: 10h }, repair: 25h }]
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/29 n" }
  - { at: 1s, docker: "service create -d --name b --mode global --update-monitor 100h --network n ign" }
  - { at: 9010s, fault: { kill: m1, containers: survive, for: 20s } }
  - { at: 18011s, docker: "service update -d --force --update-order start-first b" }
  - { at: 18012s, docker: "service update -d --update-parallelism 0 b" }
  - { at: 19512s, docker: "node update --availability drain m3" }
until: 28h
