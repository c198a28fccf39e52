# Swarm does not order services: it starts them all and keeps retrying until they agree. Programs must survive the absence
# of their neighbours, because that also happens in the middle of the night.
name: stack-voting-app
about: Five services come from one file and start together, whatever depends_on says. A second deployment changes only what differs.
seed: 15
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - at: 0s
    id: first
    docker: "VERSION=before docker stack deploy -c - vote"
    input: &file |
      version: "3.9"
      services:
        vote:
          image: vote:${VERSION}
          ports: [ "5000:80" ]
          networks: [ frontend ]
          depends_on: [ redis ]
          deploy: { replicas: 2 }
        redis: { image: "redis:7", networks: [ frontend ] }
        worker: { image: "worker:1", networks: [ frontend, backend ], depends_on: [ redis, db ] }
        db: { image: "postgres:17", environment: [ POSTGRES_HOST_AUTH_METHOD=trust ], networks: [ backend ] }
        result: { image: "result:1", ports: [ "5001:80" ], networks: [ backend ], depends_on: [ db ] }
      networks: { frontend: {}, backend: {} }
  - { at: 60s, docker: "stack services vote" }
  - { at: 70s, id: same, docker: "VERSION=before docker stack deploy -c - vote", input: *file }
  - { at: 90s, docker: "VERSION=after docker stack deploy -c - vote", input: *file }
  - { at: 150s, id: removal, docker: "stack rm vote" }
until: 170s
expect:
  - { command: first, prints: [ "Creating network vote_backend", "Creating service vote_worker" ] }
  - { by: 1.5s, service: vote_db, running: 1 }
  - { by: 1.5s, service: vote_worker, running: 1, because: "It does not wait for db." }
  - { by: 1.5s, service: vote_vote, running: 2 }
  - { at: 89s, service: vote_vote, tasks: 2, because: "The same file again replaces nothing." }
  - { at: 140s, service: vote_vote, running: 2, tasks: 4 }
  - { at: 140s, service: vote_db, tasks: 1, because: "Only the image of vote is new." }
  - { command: removal, succeeds: true }
