# Cause: db has left its data behind twice.
name: database-moved-twice
cluster: {managers: ["m1"], workers: [{name: "w1", labels: {db: "1"}}, "w2", "w3"], settings: {ties: by-id}}
images: {postgres: {like: "postgres"}, mysql: {like: "mysql"}, mongo: {like: "mongo"}, redis: {like: "redis"}}
timeline: [{at: "0s", docker: "service create -d --name db -e POSTGRES_PASSWORD=hunter2xyz --mount type=volume,src=pg,dst=/var/lib/postgresql/data --constraint node.role==worker  postgres:16"}, {at: "70s", fault: {crash: "w1", for: "40s"}}, {at: "140s", docker: ["node update --availability pause w1", "node update --availability drain w2"]}, {at: "210s", docker: ["node update --availability active w1", "node update --availability active w2"]}]
until: 400s
