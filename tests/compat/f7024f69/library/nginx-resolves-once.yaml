name: nginx-resolves-once
about: nginx looks up names at its start. The virtual IP of a service outlives an update; the addresses of its tasks do not.

cluster: { managers: 1, workers: 2 }

images:
  to-vip: { proxy: { kind: nginx, to: "web:80" } }
  to-tasks: { proxy: { kind: nginx, to: "tasks.web:80", connect_timeout: 1s } }
  resolving: { proxy: { kind: haproxy, to: "tasks.web:80", resolve: 1s } }

timeline:
  - at: 0s
    docker: |
      network create -d overlay back
      service create --name web --network back --replicas 2 --update-order start-first web:1
  - at: 10s
    docker: |
      service create -d --name vip --network back -p 8001:80 to-vip
      service create -d --name once --network back -p 8002:80 to-tasks
      service create -d --name often --network back -p 8003:80 resolving
  - { at: 20s, traffic: { name: to-vip, to: "vip:8001", through: all, rate: 5/s, for: 40s } }
  - { at: 20s, traffic: { name: to-once, to: "once:8002", through: all, rate: 5/s, for: 40s } }
  - { at: 20s, traffic: { name: to-often, to: "often:8003", through: all, rate: 5/s, for: 40s } }
  - { at: 30s, docker: "service update -d --image web:2 web" }
until: 75s
expect:
  - { at: 75s, traffic: to-vip, failed: 0 }
  - { over: [ 20s, 33s ], traffic: to-once, failed: 0 }
  - { over: [ 45s, 60s ], traffic: to-once, ok: 0, because: "Both addresses are gone, and nginx never asks again." }
  - { at: 75s, traffic: to-often, failed: 0, because: "A task leaves the DNS two seconds before its stop signal." }
