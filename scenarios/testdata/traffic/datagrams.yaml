name: datagrams
about: Datagrams are lost where connections would only be delayed, and a client port stays with its backend until the receiving node removes that.
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
images:
  dns: { stop: 200ms, server: { ports: [53/udp], takes: 50ms } }
  front: { server: { calls: [{ to: "dns:53/udp", timeout: 1s, retries: 1 }] } }
timeline:
  - { at: 0s, docker: ["network create -d overlay back", "service create -d --name dns --replicas 2 --network back --constraint node.role==worker --publish 53:53/udp dns", "service create -d --name front --network back --constraint node.hostname==n1 front"] }
  - { at: 10s, traffic: { name: lossy, to: "dns:53/udp", through: n1, rate: 20/s, timeout: 1s, for: 10s } }
  - { at: 12s, fault: { loss: [n1, n2], rate: 50%, for: 4s } }
  - { at: 30s, traffic: { name: frozen, to: "dns:53", protocol: udp, through: n1, rate: 20/s, timeout: 1s, for: 6s } }
  - { at: 32s, fault: { freeze: n2, for: 2s } }
  - { at: 40s, traffic: { name: port, to: "dns:53/udp", through: n1, rate: 10/s, keep_alive: true, timeout: 1s, for: 30s } }
  - { at: 40s, traffic: { name: ports, to: "dns:53/udp", through: n1, rate: 10/s, timeout: 1s, for: 30s } }
  - { at: 40s, traffic: { name: chain, to: "front:80", from: front, rate: 10/s, for: 30s } }
  - { at: 45s, fault: { kill_task: dns.1 } }
  - { at: 55s, fault: { kill_task: dns.2 } }
  - { at: 80s, traffic: { name: closed, to: "dns:54/udp", through: n1, rate: 10/s, for: 1s } }
  - { at: 80s, traffic: { name: tcp, to: "dns:53", through: n1, rate: 10/s, for: 1s } }
  - { at: 85s, docker: "service update -d --publish-add published=54,target=54,protocol=udp dns" }
  - { at: 110s, traffic: { name: deaf, to: "dns:54/udp", through: n1, rate: 10/s, for: 1s } }
until: 125s
