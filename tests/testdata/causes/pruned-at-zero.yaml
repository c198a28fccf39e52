name: pruned-at-zero
about: A volume is pruned while its service is scaled to 0.
cluster: { managers: [w1] }
images: { web: { data: { volumes: [/data] } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --mount source=data,target=/data web" }
  - { at: 30s, docker: service scale -d web=0 }
  - { at: 45s, docker: volume prune -a -f }
until: 120s
