x-swarm-sim:
  managers: 1
  workers: [{ name: w1, cpus: 2, memory: 16g, labels: { zone: a } }, { name: w2, labels: { zone: b } }]
  memory: 4g
  shared_folders: [/mnt/shared]
  resolve_image: changed
services:
  web:
    image: example/web:1
    volumes: ["/mnt/shared/uploads:/uploads"]
    deploy: { replicas: 2, resources: { reservations: { memory: 1g } } }
