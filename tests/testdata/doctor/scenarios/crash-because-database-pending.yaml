# Cause: db needs a label that no node has; api exits because it cannot reach db.
# Repair: Add the label: `docker node update --label-add db=true w1`.
name: crash-because-database-pending
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { postgres: { like: postgres }, api: { needs: ["db:5432"] } }
timeline:
  - { at: 0s, docker: "network create -d overlay back" }
  - { at: 1s, docker: "service create -d --name db -e POSTGRES_PASSWORD=example --mount type=volume,src=pgdata,dst=/var/lib/postgresql/data --network back --constraint node.labels.db==true postgres:16" }
  - { at: 2s, docker: "service create -d --name api --network back -e DB_HOST=db api:1" }
until: 150s
