name: subnets-of-the-bridges
about: Tasks are rejected on subnets inside or around those of docker0 and docker_gwbridge (recorded).
cluster: { managers: [m1] }
timeline:
  - at: 0s
    docker:
      - network create -d overlay --subnet 172.18.5.0/24 inside
      - network create -d overlay --subnet 172.16.0.0/15 around
      - network create -d overlay --subnet 172.19.0.0/16 beside
      - service create -d --restart-condition none --name inside --network inside nginx
      - service create -d --restart-condition none --name around --network around nginx
      - service create -d --name beside --network beside nginx
expect:
  - { at: 5s, task: inside.1, state: Rejected, error: Pool overlaps }
  - { at: 5s, task: around.1, state: Rejected, error: Pool overlaps }
  - { at: 5s, service: beside, running: 1 }
