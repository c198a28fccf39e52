name: quorum-then-need
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images: { app: { needs: ["db:5432"] } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay back
      - service create --name db --network back --constraint node.role==worker db
      - service create --name app --network back --constraint node.role==manager app
  - { at: 60s, fault: { reboot: manager-1, for: 30s } }
until: 140s
