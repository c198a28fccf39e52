# Cause: api exits because db is scaled to 0.
name: database-scaled-to-zero
cluster: {managers: ["m1"], workers: [{name: "w1", labels: {db: "1"}}, "w2", "w3"], settings: {ties: by-id}}
images: {postgres: {like: "postgres"}, mysql: {like: "mysql"}, mongo: {like: "mongo"}, redis: {like: "redis"}, api: {needs: ["db:5432"]}}
timeline: [{at: "0s", docker: ["network create -d overlay n", "service create -d --name db -e POSTGRES_PASSWORD=hunter2xyz --mount type=volume,src=pg,dst=/var/lib/postgresql/data --constraint node.role==worker --network n postgres:16"]}, {at: "70s", docker: "service scale -d db=0"}, {at: "140s", docker: "service create -d --name api --network n -e DATABASE_URL=postgres://u:hunter2xyz@db:5432/x api:1"}]
until: 400s
