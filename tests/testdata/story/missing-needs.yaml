# Each reason for which a need is not met at the start.
name: missing-needs
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { ties: by-id } }
images:
  db: { server: { ports: [ 5432 ], listens_after: 8s } }
  typo: { needs: [ { to: "dv:5432", else: wait } ] }
  apart: { needs: [ { to: "db:5432", else: wait } ] }
  port: { needs: [ { to: "db:3306", else: wait, for: 12s } ] }
  migrate: { needs: [ db, { to: "tasks.db:5432", else: wait } ], exit: { code: 0, after: 3s } }
  member: { needs: [ { to: "node2:80", else: wait } ] }
  cut: { needs: [ "db:5432" ] }
timeline:
  - at: 0s
    docker:
      - network create -d overlay back
      - service create -d --name db --network back --constraint node.hostname==m1 db
  - at: 2s
    docker:
      - service create -d --name typo --network back typo
      - service create -d --name apart apart
      - service create -d --name port --network back --restart-condition none port
      - service create -d --name migrate --network back --mode replicated-job migrate
      - service create -d --name member --network back --hostname node{{.Task.Slot}} member
  - { at: 20s, docker: "service scale -d member=2" }
  - { at: 25s, docker: "service create -d --name anchor --network back --constraint node.hostname==w1 db" }
  - { at: 30s, fault: { block: [ m1, w1 ], port: 4789 } }
  - { at: 31s, docker: "service create -d --name cut --network back --constraint node.hostname==w1 --restart-condition none cut" }
until: 45s
expect:
  - { between: [ 11s, 13s ], service: migrate, completed: 1, because: "Its 3 s begin when the database is there." }
