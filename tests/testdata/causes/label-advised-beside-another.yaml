name: label-advised-beside-another
about: The advised label does not undo a later command about another one.
cluster: {managers: [m1,m2,m3], workers: [w1,w2]}
images: {"traefik": {"proxy": "traefik"}, "app": {"server": {"ports": [80]}}}
until: 200s
timeline:
  - {at: 0s, docker: ["network create -d overlay px", "network create -d overlay back", "service create --name tr --network px -p 80:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.5 --providers.swarm --providers.swarm.exposedByDefault=false --entrypoints.web.address=:80", "service create --name web --replicas 2 --network px -l traefik.enable=true -l 'traefik.http.routers.web.rule=Host(`a.test`)' -l traefik.http.services.web.loadbalancer.server.port=80 -l traefik.swarm.network=back --network back app"]}
  - {at: 20s, traffic: {name: u, to: "tr:80", host: a.test, through: [w1], rate: 2/s, for: 175s}}
  - {at: 63s, docker: "service update web --label-add traefik.enable=false"}
  - {at: 123s, docker: "service update web --label-add traefik.enable=true --label-add traefik.swarm.network=px"}
