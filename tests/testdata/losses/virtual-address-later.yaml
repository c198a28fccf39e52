name: virtual-address-later
about: A service changes from DNS round robin to a virtual address.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: ["network create -d overlay n", "service create -d --name web --network n --replicas 1 web:1",
   "service create -d --name api --network n --replicas 3 --endpoint-mode dnsrr api:1"]}
  - { at: 10s, traffic: { name: fresh, to: "api:80", from: web, rate: 50/s, for: 100s, connect_timeout: 1s } }
  - { at: 10s, traffic: { name: cached, to: "api:80", from: web, rate: 50/s, for: 100s, dns: cached, connect_timeout: 1s } }
  - { at: 20s, docker: "service update -d --endpoint-mode vip api" }
  - { at: 60s, docker: "service inspect api" }
until: 130s
