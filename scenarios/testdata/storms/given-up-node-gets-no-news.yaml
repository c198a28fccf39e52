name: given-up-node-gets-no-news
about: A restarted engine considers itself gone, and then learns nothing about backends.
seed: 98
cluster: { managers: [m1, m2, m3], workers: [w1, { name: w2 }] }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/24 n" }
  - { at: 1s, docker: "service create -d --name a --replicas 3 --network n --restart-max-attempts 1 --restart-window 20s --restart-delay 1s app" }
  - { at: 40.05s, docker: "swarm update --autolock" }
  - { at: 40.10s, docker: "stop a.m1", on: m1 }
  - { at: 40.20s, fault: { kill: w2 } }
  - { at: 42.05s, fault: { crash: managers, for: 3s } }
  - { at: 60.05s, docker: "swarm unlock", on: m2 }
  - { at: 60.05s, docker: "swarm unlock", on: m3 }
  - { at: 107.10s, docker: "rm -f a.2", on: m2 }
until: 6m
