name: names-and-caches
about: The virtual address hides the replacement of a task. A client that caches addresses from DNS round robin uses old ones for minutes.
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: ["network create -d overlay back", "service create --name a --network back --replicas 3 app", "service create --name b --network back --endpoint-mode dnsrr --replicas 3 app", "service create --name web --network back --constraint node.hostname==n1 nginx"] }
  - { at: 10s, traffic: { name: a-each, to: "a:80", from: web, rate: 30/s, for: 80s } }
  - { at: 10s, traffic: { name: b-each, to: "b:80", from: web, rate: 30/s, for: 80s } }
  - { at: 10s, traffic: { name: a-cached, to: "a:80", from: web, dns: cached, rate: 30/s, for: 80s } }
  - { at: 10s, traffic: { name: b-cached, to: "b:80", from: web, dns: cached, rate: 30/s, for: 80s } }
  - { at: 10s, traffic: { name: each-task, to: "tasks.a:80", from: web, rate: 30/s, for: 80s } }
  - { at: 30s, fault: { kill_task: a.2 } }
  - { at: 30s, fault: { kill_task: b.2 } }
  - { at: 50s, docker: "service update --force b" }
expect:
  - { over: [10s, 30s], traffic: a-each, failed: 0 }
  - { over: [32s, 90s], traffic: a-each, failed: 0 }
  - { over: [32s, 90s], traffic: b-each, failed: 0 }
  - { over: [32s, 90s], traffic: each-task, failed: 0 }
  - { over: [32s, 90s], traffic: a-cached, failed: 0 }
  - { over: [32s, 42s], traffic: b-cached, black_hole: 100, sent: 300 }
  - { over: [80s, 90s], traffic: b-cached, black_hole: 300 }
