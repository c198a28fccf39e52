name: separate-volumes
about: A second replica gets an empty volume of the same name on another node.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images: { web: { data: { volumes: [/data] }, server: { listens_after: 2s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --mount source=data,target=/data web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 2/s, for: 40s } }
  - { at: 30s, docker: service scale -d web=2 }
until: 100s
