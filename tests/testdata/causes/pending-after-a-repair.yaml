name: pending-after-a-repair
about: A drain leaves no room for one replica. A crash only changes which one waits.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 --reserve-memory 6G web }
  - { at: 40s, docker: node update --availability drain w1 }
  - { at: 60s, fault: { crash: w2, for: 20s } }
until: 120s
