name: datagrams
about: Lost requests over UDP.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  dns: { server: { ports: [53/udp], takes: 100ms } }
timeline:
  - { at: 0s, docker: "service create -d --name dns --replicas 2 --constraint node.role==worker --publish 53:53/udp --publish 54:54/udp --publish 55:53/udp dns" }
  - { at: 10s, traffic: { name: lossy, to: "dns:53/udp", through: manager-1, rate: 20/s, timeout: 1s, for: 5s } }
  - { at: 12s, fault: { loss: [manager-1, worker-1], rate: 20%, for: 2s } }
  - { at: 20s, traffic: { name: wrong, to: "dns:54/udp", through: manager-1, rate: 10/s, for: 1s } }
  - { at: 20s, traffic: { name: tcp, to: "dns:55", through: manager-1, rate: 10/s, for: 1s } }
  - { at: 25s, traffic: { name: one-port, to: "dns:53/udp", through: manager-1, rate: 20/s, keep_alive: true, timeout: 2s, for: 25s } }
  - { at: 25s, traffic: { name: new-ports, to: "dns:53/udp", through: manager-1, rate: 20/s, timeout: 2s, for: 25s } }
  - { at: 30s, docker: "service scale -d dns=0" }
  - { at: 38s, docker: "service scale -d dns=2" }
  - { at: 45s, fault: { kill_task: dns.1 } }
until: 60s
