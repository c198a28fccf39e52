# Old requests still time out while new ones are answered. A later label decides the spelling of the advice.
name: timeouts-after-the-repair
cluster: {managers: 1, workers: [w1, w2]}
images: {traefik: {proxy: "traefik"}, web: {server: {ports: [80]}}}
until: 160s
timeline:
  - {at: "0s", docker: ["network create -d overlay proxy", "network create -d overlay back", "service create --name traefik --network proxy -p 80:80 --constraint node.role==manager --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:3 --providers.swarm --entrypoints.web.address=:80"]}
  - {at: "2s", docker: "service create --name web --network proxy -l 'traefik.http.routers.web.rule=Host(`a.com`)' -l traefik.http.services.web.loadbalancer.server.port=80 --network back web:1"}
  - {at: "20s", traffic: {name: "u", to: "traefik:80", host: "a.com", through: "all", rate: "1/s", for: "130s"}}
  - {at: "100s", docker: "service update --label-add traefik.docker.network=proxy web"}
