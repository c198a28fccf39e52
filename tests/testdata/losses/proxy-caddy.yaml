# Caddy hears of the update from its engine, but not of the end of a task on another node.
name: proxy-caddy
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { ties: by-id } }
images: { caddy: { proxy: caddy } }
timeline:
  - at: 0s
    docker: |
      network create -d overlay proxy
      service create -d --name web --network proxy --constraint node.role==worker --update-order start-first -l caddy_0=https://web.test,www.web.test -l 'caddy_0.handle_path=/app/*' -l 'caddy_0.handle_path.0_reverse_proxy={{upstreams 8080}}' web:1
  - { at: 5s, docker: "service create -d --name caddy --network proxy --constraint node.role==manager -p 443:443 caddy" }
  - { at: 10s, traffic: { name: users, to: "caddy:443", host: www.web.test, path: /app/x, through: all, rate: 10/s, for: 70s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 40s, fault: { kill_task: web.1 } }
until: 90s
