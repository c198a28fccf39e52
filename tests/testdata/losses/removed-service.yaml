name: removed-service
about: A service is updated, scaled and removed.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images: { web: { server: { takes: 3s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: worker-1, rate: 5/s, for: 60s } }
  - { at: 20s, docker: "service update -d --force web" }
  - { at: 40s, docker: "service scale -d web=3" }
  - { at: 55s, docker: "service rm web" }
until: 100s
