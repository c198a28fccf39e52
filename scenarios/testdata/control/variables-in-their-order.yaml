# With ties by id, variables keep their order, and an update that changes nothing replaces nothing (decisions: ties).
name: variables-in-their-order
seed: 1
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name many --env A=1 --env B=1 --env C=1 --env D=1 --env E=1 --env F=1 --env G=1 --env H=1 --env I=1 --env J=1 nginx" }
  - { at: 20s, docker: "service update -d --env-add A=1 many" }
until: 40s
expect:
  - { at: 40s, service: many, tasks: 1 }
