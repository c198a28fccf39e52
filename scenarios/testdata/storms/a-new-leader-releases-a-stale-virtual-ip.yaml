name: a-new-leader-releases-a-stale-virtual-ip
about: A random storm. Run it with --check.
seed: 7000252
cluster: { managers: 4, workers: 0, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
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
  - { at: 1s, on: manager-4, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 3600000ms } }
  - { at: 2s, on: manager-4, docker: "stack deploy -c - shop", input: "{services: {front: {image: front, ports: ['8081:80']}, mid: {image: mid}, db: {image: db}}}" }
  - { at: 2s, traffic: { name: shoppers, to: "shop_front:8081", through: all, rate: 30/m, addresses: 1, for: 3600000ms } }
  - { at: 2s, traffic: { name: inner, to: "shop_db:80", from: shop_mid, users: 1, think: 3s, for: 3600000ms, keep_alive: true } }
  - { at: 2100ms, on: manager-4, docker: "secret create key-1 -", input: "content" }
  - { at: 2200ms, on: manager-4, docker: "config create key-2 -", input: "content" }
  - { at: 2300ms, on: manager-4, docker: "network create --driver overlay net-1" }
  - { at: 2400ms, on: manager-4, docker: "network create --driver overlay --subnet 10.9.0.0/28 net-2" }
  - { at: 2500ms, on: manager-4, docker: "service create --name job-1 --mode replicated-job --replicas 4 --max-concurrent 2 --network net-1 work" }
  - { at: 2600ms, on: manager-4, docker: "service create --name job-2 --mode global-job --restart-max-attempts 9 failing" }
  - { at: 3000ms, on: manager-4, docker: "network create --driver overlay --opt encrypted town" }
  - { at: 3100ms, on: manager-4, docker: "service create --name edge --network town -p 8082:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock edge --providers.swarm" }
  - { at: 3200ms, on: manager-4, docker: "service create --name store --network town --mount src=records,dst=/data store:1" }
  - { at: 3300ms, on: manager-4, docker: "service create --name site --network town --replicas 2 --label 'traefik.http.routers.site.rule=Host(`site.test`)' --label traefik.http.services.site.loadbalancer.server.port=80 site:1" }
  - { at: 3400ms, on: manager-4, docker: "service create --name gate --network town -p 8083:80 gate" }
  - { at: 3500ms, on: manager-4, docker: "service create --name files --network town --with-registry-auth --mount type=bind,src=/srv,dst=/data files:1" }
  - { at: 3600ms, on: manager-4, docker: "service create --name leak --network town --restart-delay 30s --limit-memory 2G leak" }
  - { at: 4s, traffic: { name: visitors, to: "edge:8082", host: site.test, through: all, rate: 30/m, for: 3600000ms } }
  - { at: 4s, traffic: { name: guests, to: "gate:8083", host: site.test, through: all, rate: 30/m, for: 3600000ms } }
  - { at: 37269ms, fault: { kill: manager-3, containers: survive, for: 1408ms } }
  - { at: 44783ms, on: manager-2, docker: "service update --force web" }
  - { at: 50099ms, fault: { freeze: manager-4, for: 65091ms } }
  - { at: 68536ms, fault: { block: [manager-1, all], port: 2377, one_way: false, for: 12265ms } }
  - { at: 101426ms, fault: { stop: manager-2, for: 886ms } }
  - { at: 108187ms, on: manager-4, docker: "service update --force shop_front" }
  - { at: 124259ms, fault: { gossip_loss: [manager-2, all], rate: 22%, one_way: true, for: 14254ms } }
  - { at: 133911ms, fault: { kill: manager-3, containers: die, for: 85064ms } }
  - { at: 203656ms, fault: { freeze: manager-1, for: 5038ms } }
  - { at: 228698ms, fault: { crash: manager-1, for: 24031ms } }
  - { at: 235493ms, fault: { stop: manager-2, for: 115601ms } }
  - { at: 262735ms, on: manager-3, docker: "service scale web=5" }
  - { at: 264471ms, fault: { disk_full: manager-3, log: spared, for: 7449ms } }
  - { at: 277887ms, fault: { freeze: manager-3, for: 4430ms } }
  - { at: 281167ms, on: manager-1, docker: "service update --image app:3 web" }
  - { at: 281639ms, on: manager-1, docker: "stack deploy -c - shop --resolve-image never", input: "{services: {front: {image: 'front:1', networks: [default], ports: ['8081:80'], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, mid: {image: 'mid:1', networks: [default, back], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, db: {image: 'db:1', networks: [default, back], deploy: {replicas: 1, endpoint_mode: dnsrr, update_config: {order: stop-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 318295ms, fault: { kill: manager-1, containers: die, for: 1091ms } }
  - { at: 322952ms, on: manager-1, docker: "service rm job-2" }
  - { at: 323910ms, on: manager-1, docker: "service create --name job-2 --mode global-job --restart-max-attempts 9 failing" }
  - { at: 347027ms, fault: { crash: manager-4, for: 25697ms } }
  - { at: 358411ms, on: manager-2, docker: "service scale web=2" }
  - { at: 380737ms, fault: { loss: [manager-3, all], rate: 45%, one_way: true, for: 26207ms } }
  - { at: 411655ms, on: manager-1, docker: "service update --image app:1 web" }
  - { at: 411857ms, fault: { crash: manager-3, for: 119259ms } }
  - { at: 436550ms, on: manager-1, docker: "stack deploy -c - shop --resolve-image never", input: "{services: {front: {image: 'front:2', networks: [default, back], ports: ['8081:80'], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}, mid: {image: 'mid:2', networks: [default], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, db: {image: 'db:2', networks: [default, back], deploy: {replicas: 3, endpoint_mode: dnsrr, update_config: {order: start-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 437150ms, on: manager-4, docker: "stack deploy -c - shop", input: "{services: {front: {image: 'front:2', networks: [back], ports: ['8081:80'], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, mid: {image: 'mid:1', networks: [default, back], configs: [key-2], deploy: {replicas: 1, endpoint_mode: dnsrr, update_config: {order: start-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 493484ms, fault: { kill: manager-4, containers: die, for: 91446ms } }
  - { at: 523928ms, fault: { crash: manager-1, for: 539ms } }
  - { at: 545210ms, fault: { crash: manager-4, for: 1059ms } }
  - { at: 575785ms, fault: { crash: manager-3, for: 14446ms } }
  - { at: 585604ms, on: manager-1, docker: "stack rm shop" }
  - { at: 585618ms, on: manager-2, docker: "stack deploy -c - shop", input: "{services: {front: {image: 'front:2', networks: [default], ports: ['8081:80'], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, mid: {image: 'mid:1', networks: [back], secrets: [key-1], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, db: {image: 'db:1', networks: [back], deploy: {replicas: 2, endpoint_mode: dnsrr, update_config: {order: start-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 614683ms, fault: { cut: [manager-4, manager-2], one_way: false, for: 138110ms } }
  - { at: 656984ms, fault: { disk_full: manager-3, log: spared, for: 7617ms } }
  - { at: 660538ms, on: manager-1, docker: "stack deploy -c - shop", input: "{services: {front: {image: 'front:2', networks: [default, back], ports: ['8081:80'], deploy: {replicas: 2, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}, mid: {image: 'mid:2', networks: [default, back], deploy: {replicas: 2, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}, db: {image: 'db:1', networks: [default, back], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 689524ms, fault: { block: [[manager-4, manager-1], [manager-2, manager-3]], port: 2377, one_way: false, for: 22782ms } }
  - { at: 720678ms, fault: { crash: manager-1, for: 2045ms } }
  - { at: 959306ms, fault: { crash: manager-2, for: 4240ms } }
until: 1083001ms
