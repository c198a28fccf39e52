# Cause: m3 came back with another IP address, and the managers look for it at the old one.
# Repair: Restart m3 with its old address, 172.31.0.3.
name: manager-changed-address
# With this seed, the agent of m3 draws its own manager, and stays Down.
seed: 2
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 nginx:1.27" }
  - { at: 30s, fault: { crash: m3 } }
  - { at: 40s, fault: { restart: m3, ip: 172.31.0.99 } }
until: 150s
