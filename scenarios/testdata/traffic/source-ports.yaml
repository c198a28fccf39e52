# Reused source ports stay with their backend, so they do not reach new replicas until it is disabled.
name: source-ports
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 web" }
  - { at: 10s, traffic: { name: reused, to: "web:80", through: [m1], rate: 10/s, for: 40s, source_ports: 10 } }
  - { at: 10s, traffic: { name: fresh, to: "web:80", through: [w1], rate: 10/s, for: 40s, addresses: 1 } }
  - { at: 12s, docker: "service scale web=3" }
  - { at: 30s, docker: "service update --force web" }
until: 60s
expect:
  - { at: 29s, traffic: reused, tasks: 1 }
  - { at: 29s, traffic: fresh, tasks: 3 }
  - { at: 60s, traffic: reused, failed: 0, tasks: { min: 3 } }
