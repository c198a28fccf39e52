# Cause: postgres:17 failed on its data, and then started empty on another node.
name: failed-upgrade-moved-away
cluster: {managers: ["m1"], workers: [{name: "w1", labels: {db: "1"}}, "w2", "w3"], settings: {ties: by-id}}
images: {postgres: {like: "postgres"}, mysql: {like: "mysql"}, mongo: {like: "mongo"}, redis: {like: "redis"}}
timeline: [{at: "0s", docker: "service create -d --name db -e POSTGRES_PASSWORD=hunter2xyz --mount type=volume,src=pg,dst=/var/lib/postgresql/data --constraint node.role==worker  postgres:16"}, {at: "70s", docker: "service update -d --image postgres:17 db"}]
until: 400s
