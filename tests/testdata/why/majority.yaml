name: majority
seed: 2
cluster: { managers: 3, workers: 2, settings: { ties: by-id } }
timeline:
  - at: 0s
    id: deploy
    docker:
      - service create --name web --replicas 2 nginx
      - service create --name monitor --mode global --restart-condition on-failure nginx
  - { at: 30s, fault: { crash: manager-1 } }
  - { at: 40s, fault: { crash: manager-2 } }
  - { at: 70s, fault: { restart: manager-2 } }
  - at: 80s
    docker:
      - node update --availability pause worker-1
      - service create --name logger --mode global --detach nginx
  - { at: 81s, fault: { kill_task: monitor.worker-1 } }
until: 85s
