name: client-network
cluster: { managers: 1 }
images:
  web: { on_stop: finsh, server: { calls: [{ to: "web:53/udp", retransmission: linux-6.1 }] } }
  api: { on_stop: finish, ignores_stop: true, on: { manager-1: { on_stop: die } } }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 web" }
  - { at: 1s, traffic: { name: a, to: "web:80", through: all, rate: 1/s, for: 1s, addresses: 0, source_ports: 65536, retransmission: windows } }
  - { at: 1s, traffic: { name: b, to: "web:80", from: web, rate: 1/s, for: 1s, addresses: 1 } }
  - { at: 1s, traffic: { name: c, to: "web:80/udp", through: all, rate: 1/s, for: 1s, source_ports: 10 } }
