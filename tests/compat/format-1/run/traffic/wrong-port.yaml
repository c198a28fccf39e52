name: wrong-port
about: A published port leads to a port of the container. Where the program does not listen, the kernel of the container refuses.
cluster: { managers: [n1], workers: [n2] }
images:
  app: { server: { ports: [3000, 3001], calls: ["db:5433"] } }
  db: { server: { ports: [5432] } }
timeline:
  - { at: 0s, docker: ["network create -d overlay inner", "service create --name db --network inner db"] }
  - { at: 1s, docker: "service create --name web --network inner --publish 8080:80 --publish 8081:3001 app" }
  - { at: 1s, docker: "service create --name alone --publish published=9090,target=80,mode=host --mode global --network inner app" }
  - { at: 10s, traffic: { name: wrong, to: "web:8080", through: all, rate: 5/s, for: 4s } }
  - { at: 10s, traffic: { name: host, to: "alone:9090", through: all, rate: 5/s, for: 4s } }
  - { at: 10s, traffic: { name: right, to: "db:5432", from: web, rate: 5/s, for: 4s } }
  - { at: 10s, traffic: { name: chain, to: "web:8081", through: all, rate: 5/s, for: 4s } }
  - { at: 20s, docker: "service update --publish-rm 80 --publish-add 8080:3000 web" }
  - { at: 30s, traffic: { name: reached, to: "web:8080", through: [n1], check: {}, rate: 5/s, for: 4s } }
expect:
  - { at: 40s, traffic: wrong, refused: 20 }
  - { at: 40s, traffic: host, refused: 20 }
  - { at: 40s, traffic: right, failed: 0 }
  - { at: 40s, traffic: "app->db", refused: 40, because: "The database listens on 5432, so who reaches the program is refused nevertheless." }
