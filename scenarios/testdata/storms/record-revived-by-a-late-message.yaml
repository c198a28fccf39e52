name: record-revived-by-a-late-message
about: A late message revives a backend of a node that has left its network and joined again. The node withdraws it.
seed: 101043
cluster: { managers: 6, workers: 0, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
images:
  flaky: { exit: { code: 1, after: 40s } }
  stubborn: { ignores_stop: true }
  front: { server: { takes: 5ms, calls: [{ to: "shop_mid:80", retries: 1, timeout: 3s }] } }
  mid: { on_stop: finish, server: { takes: { uniform: [1ms, 900ms] }, calls: [{ to: "shop_db:80", keep_alive: true }] } }
  db: { pull: 4s, health: { after: 3s, interval: 2s }, server: { listens_after: 2s, at_once: 2 } }
  work: { exit: { code: 0, after: 6s } }
  failing: { exit: { code: 1, after: 20s } }
timeline:
  - { at: 1s, on: manager-6, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2s, traffic: { name: users, to: "web:8080", through: all, rate: 5/s, retries: 1, for: 120000ms } }
  - { at: 2s, on: manager-6, docker: "stack deploy -c - shop", input: "{services: {front: {image: front, ports: ['8081:80']}, mid: {image: mid}, db: {image: db}}}" }
  - { at: 2s, traffic: { name: shoppers, to: "shop_front:8081", through: all, rate: 30/m, addresses: 1, for: 120000ms } }
  - { at: 2s, traffic: { name: inner, to: "shop_db:80", from: shop_mid, users: 1, think: 3s, for: 120000ms, keep_alive: true } }
  - { at: 2100ms, on: manager-6, docker: "secret create key-1 -", input: "content" }
  - { at: 2200ms, on: manager-6, docker: "config create key-2 -", input: "content" }
  - { at: 2300ms, on: manager-6, docker: "network create --driver overlay net-1" }
  - { at: 2400ms, on: manager-6, docker: "network create --driver overlay --subnet 10.9.0.0/28 net-2" }
  - { at: 2500ms, on: manager-6, docker: "service create --name job-1 --mode replicated-job --replicas 4 --max-concurrent 2 --network net-1 work" }
  - { at: 2600ms, on: manager-6, docker: "service create --name job-2 --mode global-job --restart-max-attempts 9 failing" }
  - { at: 95899ms, on: manager-3, docker: "stack deploy -c - shop --prune", input: "{services: {front: {image: 'front:2', networks: [back], ports: ['8081:80'], configs: [key-2], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, mid: {image: 'mid:1', networks: [default], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, db: {image: 'db:2', networks: [default, back], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 96712ms, on: manager-5, docker: "stack deploy -c - shop", input: "{services: {front: {image: 'front:1', networks: [default, back], ports: ['8081:80'], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, mid: {image: 'mid:2', networks: [back], secrets: [key-1], deploy: {replicas: 3, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}, db: {image: 'db:1', networks: [back], secrets: [key-1], deploy: {replicas: 1, endpoint_mode: dnsrr, update_config: {order: stop-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
until: 240s
