name: scaled-down
about: More replicas only help if a later command does not take them away.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3] }
images: { web: { server: { takes: 200ms, at_once: 1 } } }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --replicas 3 web" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [m1], rate: 10/s, for: 40s, timeout: 2s } }
  - { at: 30s, docker: service scale -d web=1 }
until: 100s
