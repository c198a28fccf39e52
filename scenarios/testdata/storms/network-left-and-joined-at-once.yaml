name: network-left-and-joined-at-once
about: A node leaves a network and joins it again before its peers hear of it. They still drop its old backends.
seed: 27
cluster: { managers: 6, workers: 0, settings: { ties: by-id, snapshot_interval: 10000, slow_follower_entries: 500 } }
images:
  front: { server: { takes: 5ms, calls: [{ to: "shop_mid:80", retries: 1, timeout: 3s }] } }
  mid: { server: { takes: { uniform: [1ms, 900ms] }, calls: [{ to: "shop_db:80", keep_alive: true }] } }
  db: { pull: 4s, health: { after: 3s, interval: 2s }, server: { listens_after: 2s, at_once: 2 } }
timeline:
  - { at: 1s, on: manager-1, docker: "service create --name web --publish 8080:80 app:1" }
  - { at: 2200ms, on: manager-1, docker: "config create key-2 -", input: "content" }
  - { at: 347839ms, on: manager-4, docker: "stack deploy -c - shop --prune", input: "{services: {front: {image: 'front:1', networks: [default], ports: ['8081:80'], deploy: {replicas: 2, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
  - { at: 452540ms, on: manager-1, docker: "stack deploy -c - shop", input: "{services: {front: {image: 'front:2', networks: [default], ports: ['8081:80'], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: start-first, failure_action: rollback}}}, mid: {image: 'mid:1', networks: [default, back], deploy: {replicas: 1, endpoint_mode: vip, update_config: {order: stop-first, failure_action: rollback}}}, db: {image: 'db:2', networks: [default, back], configs: [key-2], deploy: {replicas: 2, endpoint_mode: dnsrr, update_config: {order: stop-first, failure_action: rollback}}}}, networks: {back: {}}, secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}}" }
until: 780000ms
