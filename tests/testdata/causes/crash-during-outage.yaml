# A crash that would cost little by itself adds nothing to an outage.
name: crash-during-outage
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {postgres: {like: "postgres"}, web: {needs: ["db:5432"]}}
until: 185s
timeline:
- {at: "0s", docker: ["network create -d overlay n", "service create -d --name db --network n --mount src=pg,dst=/var/lib/postgresql/data --constraint node.hostname==w3 -e POSTGRES_PASSWORD=x postgres:16", "service create -d --name web --network n --replicas 2 -p 80:80 --constraint node.role==worker --restart-max-attempts 3 web:1"]}
- {at: "25s", traffic: {name: "users", to: "web:80", rate: "4/s", for: "145s", through: ["m1"]}}
- {at: "40s", fault: {stop: "w3", for: "70s"}}
- {at: "50s", docker: "service update -d --force web"}
- {at: "60s", fault: {crash: "w2", for: "5s"}}
