name: volume-on-one-node
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - at: 0s
    docker:
      - volume create --opt type=nfs --opt o=addr=192.168.1.10 --opt device=:/files files
      - service create -d --name web --replicas 3 --mount source=files,target=/files nginx
until: 40s
