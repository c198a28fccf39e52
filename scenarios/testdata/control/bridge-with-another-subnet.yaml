name: bridge-with-another-subnet
about: Tasks run on the usual subnet of docker_gwbridge from the start, so the bridges of this cluster have another one.
cluster:
  managers: [m1]
  networks: [{ Name: back, Driver: overlay, IPAM: { Config: [{ Subnet: 172.18.0.0/24 }] } }]
  services:
    - spec: { Name: web, TaskTemplate: { ContainerSpec: { Image: nginx }, Networks: [{ Target: back }] } }
      tasks: [m1]
timeline:
  - { at: 0s, id: subnet, docker: network inspect back }
  - { at: 1s, docker: service scale -d web=2 }
expect:
  - { command: subnet, prints: 172.18.0.0/24 }
  - { at: 5s, service: web, running: 2 }
