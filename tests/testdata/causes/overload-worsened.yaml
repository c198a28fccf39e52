name: overload-worsened
about: Four replicas are slightly too few, and one is far too few.
cluster: { managers: [m1], workers: [w1] }
images:
  web: { server: { takes: 1s, at_once: 2, queue: 1 } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 4 -p 80:80 web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 11/s, for: 200s, timeout: 3s } }
  - { at: 40s, docker: service scale -d web=1 }
until: 220s
