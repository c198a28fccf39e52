name: frozen-client
about: A client on a machine that stands still reads the answers that have come meanwhile when it goes on, and only then looks at its watch. A program there goes on with the rest of its work.
cluster: { managers: [n1], workers: [n2, n3] }
images: { quick: { server: { takes: 1s } }, slow: { server: { takes: 6s } }, busy: { server: { takes: 2s } } }
timeline:
  - { at: 0s, docker: ["network create -d overlay back", "service create --detach --name web --network back --constraint node.hostname==n2 --publish 8080:80 busy",
      "service create --detach --name quick --network back --constraint node.hostname==n3 quick", "service create --detach --name slow --network back --constraint node.hostname==n3 slow"] }
  - { at: 10s, traffic: { name: late, to: "quick:80", from: web, rate: 10/s, timeout: 1.5s, for: 5s } }
  - { at: 10s, traffic: { name: datagrams, to: "quick:80/udp", from: web, rate: 10/s, timeout: 1.5s, for: 5s } }
  - { at: 10s, traffic: { name: slow, to: "slow:80", from: web, rate: 10/s, timeout: 2s, for: 2s } }
  - { at: 10s, traffic: { name: served, to: "web:8080", through: n1, rate: 10/s, for: 2s } }
  - { at: 12s, fault: { freeze: n2, for: 5s } }
until: 40s
expect:
  - { at: 16s, traffic: late, ok: 10 }
  - { at: 30s, traffic: late, sent: 20, ok: 20, max: { min: 5s, max: 6.1s } }
  - { at: 30s, traffic: datagrams, sent: 20, ok: 20, max: { min: 5s, max: 6.1s } }
  - { at: 16s, traffic: slow, failed: 0 }
  - { at: 30s, traffic: slow, ok: 10, timeout: 10 }
  - { at: 30s, traffic: served, sent: 20, ok: 20, max: { min: 7s, max: 7.1s } }
