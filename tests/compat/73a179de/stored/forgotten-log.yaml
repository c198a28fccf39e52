name: forgotten-log
about: A manager that the forced swarm has removed joins the old one again as the same member, but without its log.
seed: 43759
cluster: { managers: 7, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 1s, on: manager-7, docker: "service create --detach --name web --publish 8080:80 app:1" }
  - { at: 128228ms, fault: { freeze: manager-1, for: 1947ms } }
  - { at: 138915ms, on: manager-4, docker: "swarm init --force-new-cluster" }
  - { at: 140377ms, fault: { block: [[worker-2, manager-1, manager-3, manager-6, worker-1, manager-5, manager-2], [manager-7, manager-4, worker-3]], port: 2377, one_way: true, for: 148s } }
until: 175s
