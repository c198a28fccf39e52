name: a-retry-releases-a-virtual-ip-again
about: A random storm. Run it with --check.
seed: 7000178
cluster: { managers: 2, workers: 0, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
images:
  flaky: { exit: { code: 1, after: 40s } }
  stubborn: { ignores_stop: true }
  front: { server: { takes: 5ms, calls: [{ to: "shop_mid:80", retries: 1, timeout: 3s }] } }
  mid: { on_stop: finish, server: { takes: { uniform: [1ms, 900ms] }, calls: [{ to: "shop_db:80", keep_alive: true }] } }
  db: { pull: 4s, health: { after: 3s, interval: 2s }, server: { listens_after: 2s, at_once: 2 } }
  work: { exit: { code: 0, after: 6s } }
  failing: { exit: { code: 1, after: 20s } }
  edge: { proxy: traefik }
  gate: { proxy: { kind: nginx, resolve: 10s, to: "tasks.site:80" } }
  site: { needs: ["store:5432"], memory: 100M, health: { interval: 10s, needs: [store] } }
  store: { server: { listens_after: 3s }, data: { volumes: [/data], second_writer: fails, reads: same_major } }
  files: { data: { paths: [/data], second_writer: damages }, token_lasts: 2m }
  leak: { needs: [{ to: site, else: wait, every: 5s }], memory: { start: 50M, grows: 100M/s } }
timeline:
  - { at: 1s, on: manager-2, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 2s, on: manager-2, docker: "stack deploy -c - shop", input: "{services: {front: {image: front, ports: ['8081:80']}, mid: {image: mid}, db: {image: db}}}" }
  - { at: 2s, traffic: { name: shoppers, to: "shop_front:8081", through: all, rate: 30/m, addresses: 1, for: 3600000ms } }
  - { at: 2s, traffic: { name: inner, to: "shop_db:80", from: shop_mid, users: 1, think: 3s, for: 3600000ms, keep_alive: true } }
  - { at: 2100ms, on: manager-2, docker: "secret create key-1 -", input: "content" }
  - { at: 2200ms, on: manager-2, docker: "config create key-2 -", input: "content" }
  - { at: 2300ms, on: manager-2, docker: "network create --driver overlay net-1" }
  - { at: 2400ms, on: manager-2, docker: "network create --driver overlay --subnet 10.9.0.0/28 net-2" }
  - { at: 2500ms, on: manager-2, docker: "service create --name job-1 --mode replicated-job --replicas 4 --max-concurrent 2 --network net-1 work" }
  - { at: 2600ms, on: manager-2, docker: "service create --name job-2 --mode global-job --restart-max-attempts 9 failing" }
  - { at: 3000ms, on: manager-2, docker: "network create --driver overlay --opt encrypted town" }
  - { at: 3100ms, on: manager-2, docker: "service create --name edge --network town -p 8082:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock edge --providers.swarm" }
  - { at: 3200ms, on: manager-2, docker: "service create --name store --network town --mount src=records,dst=/data store:1" }
  - { at: 3300ms, on: manager-2, docker: "service create --name site --network town --replicas 2 --label 'traefik.http.routers.site.rule=Host(`site.test`)' --label traefik.http.services.site.loadbalancer.server.port=80 site:1" }
  - { at: 3400ms, on: manager-2, docker: "service create --name gate --network town -p 8083:80 gate" }
  - { at: 3500ms, on: manager-2, docker: "service create --name files --network town --with-registry-auth --mount type=bind,src=/srv,dst=/data files:1" }
  - { at: 3600ms, on: manager-2, docker: "service create --name leak --network town --restart-delay 30s --limit-memory 2G leak" }
  - { at: 4s, traffic: { name: visitors, to: "edge:8082", host: site.test, through: all, rate: 30/m, for: 3600000ms } }
  - { at: 4s, traffic: { name: guests, to: "gate:8083", host: site.test, through: all, rate: 30/m, for: 3600000ms } }
  - { at: 61245ms, on: manager-2, docker: "service update --network-rm net-1 --network-add net-2 job-1" }
  - { at: 197561ms, on: manager-1, docker: "network rm net-1" }
  - { at: 246091ms, on: manager-1, docker: "service update --network-rm shop_default --network-add net-2 shop_mid" }
  - { at: 369957ms, on: manager-1, docker: "service rollback job-1" }
  - { at: 390178ms, fault: { freeze: manager-2, for: 16646ms } }
  - { at: 452117ms, on: manager-2, docker: "service update --network-rm shop_default --network-add net-2 job-2" }
until: 486825ms
