name: same-name
about: Tasks share a name with one from the start, with one that was scaled away, and with one of a removed service.
cluster:
  managers: [m1]
  services:
    - spec: { Name: web, TaskTemplate: { ContainerSpec: { Image: "slow:1" } }, Mode: { Replicated: { Replicas: 1 } } }
      tasks: [m1]
images: { slow: { stop: 8s } }
timeline:
  - { at: 1s, docker: "service update -d --force web" }
  - { at: 20s, docker: "service scale -d web=0" }
  - { at: 21s, docker: "service scale -d web=1" }
  - { at: 40s, docker: ["service rm web", "service create -d --name web slow:1"] }
until: 60s
