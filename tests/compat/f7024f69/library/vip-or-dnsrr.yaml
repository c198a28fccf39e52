# A virtual address hides changes, DNS round robin exposes them. Only use dnsrr for clients that resolve names often.
name: vip-or-dnsrr
about: A client that caches addresses works well with a virtual IP, but fails with DNS round robin.
seed: 36
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  app: { server: { takes: 1ms } }
timeline:
  - { at: 0s, docker: "network create -d overlay backend" }
  - { at: 1s, docker: "service create --detach --name a --network backend --replicas 3 app:1" }
  - { at: 1s, docker: "service create --detach --name b --network backend --replicas 3 --endpoint-mode dnsrr app:1" }
  - { at: 1s, docker: "service create --detach --name web --network backend nginx" }
  - { at: 30s, traffic: { name: a-each, to: "a:80", from: web, rate: 30/s, connect_timeout: 1s, for: 150s } }
  - { at: 30s, traffic: { name: a-cached, to: "a:80", from: web, dns: cached, rate: 30/s, connect_timeout: 1s, for: 150s } }
  - { at: 30s, traffic: { name: b-each, to: "b:80", from: web, rate: 30/s, connect_timeout: 1s, for: 150s } }
  - { at: 30s, traffic: { name: b-cached, to: "b:80", from: web, dns: cached, rate: 30/s, connect_timeout: 1s, for: 150s } }
  - { at: 60s, fault: { kill_task: a.1 } }
  - { at: 60s, fault: { kill_task: b.1 } }
  - { at: 120s, docker: "service update --force a" }
  - { at: 120s, docker: "service update --force b" }
  - { at: 200s, id: ingress, docker: "service create --name c --endpoint-mode dnsrr --publish 8080:80 app" }
  - { at: 200s, id: host, docker: "service create --detach --name d --endpoint-mode dnsrr --publish mode=host,published=8080,target=80 app" }
until: 220s
expect:
  - { at: 59s, traffic: a-each, failed: 0, tasks: 3 }
  - { at: 59s, traffic: b-cached, failed: 0, tasks: 3 }
  - { over: [ 62s, 118s ], traffic: a-cached, failed: 0, because: "The virtual address stays the same, and the dead task is no longer behind it." }
  - { over: [ 62s, 118s ], traffic: b-each, failed: 0, because: "The name no longer resolves to the dead address." }
  - { over: [ 62s, 118s ], traffic: b-cached, failed: { min: 500, max: 620 }, because: "A third of its requests goes to an address that is no longer in use." }
  - { over: [ 150s, 180s ], traffic: a-cached, failed: 0 }
  - { over: [ 150s, 180s ], traffic: b-cached, ok: 0, because: "All tasks were replaced, so all cached addresses are outdated." }
  - { command: ingress, fails: "port published with ingress mode can't be used with dnsrr mode" }
  - { command: host, succeeds: true }
